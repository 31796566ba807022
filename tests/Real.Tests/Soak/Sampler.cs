using System.Diagnostics;
using System.Globalization;

namespace Ocf.Tests.Soak;

/// <summary>Reads what the processes and folders of a lab use, and appends each reading to a CSV file.</summary>
internal sealed class Sampler(SoakLab lab, string csvPath)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly List<Reading> _readings = [];
    private readonly Stopwatch _clock = new();

    public TimeSpan Elapsed => _clock.Elapsed;

    /// <summary>Call this only after <see cref="RunAsync"/> has ended.</summary>
    public Series[] ToSeries() =>
    [
        .. from reading in _readings
           group reading by (reading.Subject, reading.Measure) into same
           orderby same.Key.Measure.Name, same.Key.Subject
           select new Series([.. same], Elapsed),
    ];

    public async Task RunAsync(CancellationToken stop)
    {
        _clock.Start();
        await File.WriteAllTextAsync(csvPath, "seconds,subject,measure,value,pid\n", CancellationToken.None);
        while (!stop.IsCancellationRequested)
        {
            Reading[] readings =
                [.. ReadTree(lab.ProcessId, "").DistinctBy(each => (each.Subject, each.Measure)), .. ReadFolders()];
            _readings.AddRange(readings);
            await File.AppendAllLinesAsync(csvPath, readings.Select(Format), CancellationToken.None);
            await Task.Delay(Interval, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        _clock.Stop();
    }

    private static string Format(Reading it) => string.Create(
        CultureInfo.InvariantCulture,
        $"{it.Time.TotalSeconds:0},{it.Subject},\"{it.Measure.Name}\",{it.Value:0.##},{it.ProcessId}");

    private static string? NameOf(string[] command, string machine) => (Path.GetFileName(command[0]), command) switch
    {
        ("ocf", [_, "node", "run", ..]) => $"daemon {machine}",
        ("ocf-priority", _) => $"priority guard {machine}",
        (_, [_, "--postgresql-keeper", ..]) => $"keeper {machine}",
        ("ocf-monitor", _) => "monitor",
        ("ocf-grpc", _) => "gateway",
        ("dotnet", [_, _, "Soak.RunAsync", ..]) => ".NET client",
        ("python3", [_, var script, ..]) when Path.GetFileName(script) == "client.py" => "Python client",
        _ => null,
    };

    /// <summary>A parent comes before its children, which look like it between their fork and their exec.</summary>
    private List<Reading> ReadTree(int id, string machine)
    {
        List<Reading> readings = [];
        try
        {
            var command = File.ReadAllText($"/proc/{id}/cmdline").Split('\0');
            if (command is [.., "machine", var name, _, ""]) machine = name;
            if (NameOf(command, machine) is { } subject) readings.AddRange(ReadProcess(id, subject));
            foreach (var thread in Directory.GetDirectories($"/proc/{id}/task"))
            {
                var children = File.ReadAllText($"{thread}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries);
                foreach (var child in children)
                    readings.AddRange(ReadTree(int.Parse(child, CultureInfo.InvariantCulture), machine));
            }
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // The process or one of its threads has just ended, so this round has fewer readings.
        }

        return readings;
    }

    private Reading[] ReadProcess(int id, string subject)
    {
        var status = File.ReadAllLines($"/proc/{id}/status").Select(line => line.Split(':', 2))
            .ToDictionary(parts => parts[0], parts => parts[1]);
        // A process that is exiting has no memory any more.
        if (!status.ContainsKey("VmRSS")) return [];
        var isRarelyCollected = subject == "gateway" || subject.StartsWith("daemon ", StringComparison.Ordinal);
        var memory = isRarelyCollected ? Measure.RarelyCollectedMemory : Measure.Memory;
        return
        [
            new(Elapsed, subject, memory, (Number("RssAnon") + Number("VmSwap")) / 1024, id),
            new(Elapsed, subject, Measure.Resident, Number("VmRSS") / 1024, id),
            new(Elapsed, subject, Measure.Descriptors, Directory.GetFileSystemEntries($"/proc/{id}/fd").Length, id),
            new(Elapsed, subject, Measure.Threads, Number("Threads"), id),
        ];

        double Number(string key) => double.Parse(status[key].Replace("kB", ""), CultureInfo.InvariantCulture);
    }

    /// <summary>Counts allocated blocks, because the reserve of a store does not show in its files' lengths.</summary>
    private IEnumerable<Reading> ReadFolders()
    {
        // du fails, but still prints the totals, if a file goes away meanwhile.
        var totals = Installed.Run($"""
            cd {lab.Folder}
            du -sk n?/data n?/etc/ocf n1/monitor n?/var/lib/postgresql/*/main/pg_wal 2> /dev/null || :
            """);
        return
            from line in totals.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            let parts = line.Split('\t')
            let isWal = parts[1].EndsWith("pg_wal", StringComparison.Ordinal)
            let size = double.Parse(parts[0], CultureInfo.InvariantCulture) / 1024
            select new Reading(
                Elapsed, isWal ? $"{parts[1][..2]}/pg_wal" : parts[1], isWal ? Measure.Wal : Measure.Disk, size, 0);
    }
}
