using System.Text.RegularExpressions;
using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>Inspects one server process through <c>/proc</c>, which works without a SQL session.</summary>
internal sealed partial record ServerProcess(int Id)
{
    /// <summary>The values of <see cref="Kind"/> that the agent looks for.</summary>
    public const string Startup = "startup", Receiver = "walreceiver", Sender = "walsender", Archiver = "archiver";

    /// <summary>The command-line argument that marks a <see cref="Keeper"/> process.</summary>
    public const string KeeperArgument = "--postgresql-keeper";

    private static readonly TimeSpan WakeTimeout = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// The kind of process, such as <c>walreceiver</c>: the first word of its title. Empty for a client's session,
    /// whose title begins with the name of a role instead.
    /// </summary>
    public string Kind
    {
        get
        {
            var parts = TitlePattern().Match(ReadProcFile("cmdline")).Groups;
            // Only the titles of sessions and WAL senders name a client.
            var isSession = parts["client"].Success && parts["kind"].Value != Sender;
            return isSession ? "" : parts["kind"].Value;
        }
    }

    public string[] Arguments => ReadProcFile("cmdline").TrimEnd('\0').Split('\0');

    /// <summary>Whether the process is running or waiting for a disk.</summary>
    public bool IsBusy => ReadStatusField("State") is ['R' or 'D', ..];

    /// <summary>The I/O counters of the process, which change whenever it reads or writes.</summary>
    public string IoCounters => ReadProcFile("io");

    /// <summary>Whether the process is stopped by a signal or a debugger.</summary>
    public bool IsStopped => ReadStatusField("State") is ['T' or 't', ..];

    /// <summary>Whether SIGKILL is pending, so that the process ends as soon as its system call returns.</summary>
    public bool IsKilled
    {
        get
        {
            // ShdPnd is a hexadecimal mask of the pending signals, in which signal n has bit n - 1.
            var pendingSignals = WalText.ParseHex(ReadStatusField("ShdPnd"));
            var killBit = 1UL << (ProcessEntry.Kill - 1);
            return (pendingSignals & killBit) != 0;
        }
    }

    /// <summary>
    /// For the startup process: whether it has replayed all available WAL. It closes its segment when it finds no
    /// further record. The state is read again after the open files, because the process may wake up meanwhile.
    /// </summary>
    public bool IsOutOfWal => IsAsleep && FindOpenSegment() is null && IsAsleep;

    private bool IsAsleep => ReadStatusField("State") is ['S', ..];

    /// <summary>How often the process has gone to sleep since it started.</summary>
    private long SleepCount => long.TryParse(ReadStatusField("voluntary_ctxt_switches"), out var count) ? count : 0;

    /// <summary>The children of a postmaster, by their <see cref="Kind"/>.</summary>
    public static ILookup<string, ServerProcess> GetChildren(int postmaster) => ProcessEntry.ListAll()
        .Where(each => each.Parent == postmaster).Select(each => new ServerProcess(each.Id))
        .ToLookup(each => each.Kind);

    /// <summary>
    /// Returns the data directory of each keeper process of that resource on this machine, by process id.
    /// </summary>
    public static Dictionary<int, string> FindKeepers(string resource)
    {
        Dictionary<int, string> keepers = [];
        foreach (var process in ProcessEntry.ListAll())
            if (new ServerProcess(process.Id).Arguments is [_, KeeperArgument, var owner, var data]
                && owner == resource)
                keepers[process.Id] = data;
        return keepers;
    }

    public bool Signal(int signal) => Libc.Signal(Id, signal) == 0;

    /// <summary>
    /// Signals the process until it has provably run once through its main loop, and so has left the wait event that it
    /// was reporting in <c>pg_stat_activity</c>. Sending a signal alone is no proof, since the process may not have
    /// been scheduled yet. It must go to sleep twice: it reports the event before it sleeps, so the first sleep may
    /// still belong to that event.
    /// </summary>
    /// <returns>False if the process could not be signalled, or did not go to sleep again in time.</returns>
    public bool TryForceMainLoopPass()
    {
        var before = SleepCount;
        return WakeUntil(before + 1) && WakeUntil(before + 2);

        bool WakeUntil(long targetSleepCount) =>
            Signal(Postmaster.ReloadSignal) && Postmaster.WaitFor(() => SleepCount >= targetSleepCount, WakeTimeout);
    }

    /// <summary>
    /// Returns the name of the WAL segment that the process has open; null if there is none, and empty if that is
    /// unknown.
    /// </summary>
    public string? FindOpenSegment() => ReadDescriptors() is { } open
        ? open.Select(each => Path.GetFileName(each.Target)).FirstOrDefault(WalFolder.IsSegment)
        : "";

    /// <summary>Returns the file descriptors of the process that are sockets.</summary>
    public IEnumerable<int> FindSockets() =>
        from each in ReadDescriptors() ?? []
        where each.Target.StartsWith("socket:", StringComparison.Ordinal)
        select each.Number;

    /// <summary>Returns the open file descriptors and what they refer to; null if they cannot be read.</summary>
    private List<(int Number, string Target)>? ReadDescriptors()
    {
        try
        {
            return [.. new DirectoryInfo($"/proc/{Id}/fd").EnumerateFileSystemInfos()
                .Select(each => (ServerOptions.ParseNumber(each.Name) ?? 0, each.LinkTarget ?? ""))];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Returns the value of a field of <c>/proc/PID/status</c>; empty if it is missing.</summary>
    private string ReadStatusField(string name) =>
        ReadProcFile("status").Split($"\n{name}:") is [_, var rest] ? rest.Split('\n', 2)[0].Trim() : "";

    private string ReadProcFile(string file)
    {
        try
        {
            return File.ReadAllText($"/proc/{Id}/{file}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    /// <summary>
    /// Matches a process title such as <c>postgres: 15/main: walreceiver streaming 0/3000148</c>. The group
    /// <c>client</c> matches if the title names a client, as <c>[local]</c> or as an address with a <c>(port)</c>.
    /// </summary>
    [GeneratedRegex(@"^postgres: (.*: )?(?<kind>\w+)(?<client>.*(\[local\]|\(\d+\)))?")]
    private static partial Regex TitlePattern();
}
