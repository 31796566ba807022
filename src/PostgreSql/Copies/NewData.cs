using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>
/// What all jobs do that fill a data directory: mark it, run a program, install its result, and replay.
/// </summary>
internal sealed partial class NewData(ServerPaths paths, ManagedServer server, CancellationToken cancellation)
{
    /// <summary>A program shows no progress during a checkpoint, while it reads WAL, or in its last sync.</summary>
    public static readonly TimeSpan SilenceTimeout = TimeSpan.FromMinutes(15);

    private static readonly TimeSpan ReplayTimeout = TimeSpan.FromMinutes(1), Pause = TimeSpan.FromSeconds(1);

    public ServerPrograms Programs { get; } = new(paths, cancellation);

    public CancellationToken Cancellation => cancellation;

    public FormerData Former => new(paths, Programs);

    public ServerProcess? Startup => server.Processes[ServerProcess.Startup].FirstOrDefault();

    public int Percent { get; private set; }

    /// <summary>A program of PostgreSQL has printed how far it is.</summary>
    public bool HasProgress { get; private set; }

    /// <param name="spaces">The folders of the tablespaces that the new data has.</param>
    public RebuildMark Mark(RebuildStage stage, IEnumerable<string> spaces)
    {
        var mark = new RebuildMark(stage, "", Former.WalLink, [.. Former.Tablespaces.Union(spaces)]);
        mark.Write(paths);
        return mark;
    }

    public void Install(StagedData staged, RebuildMark mark)
    {
        staged.InstallOtherFiles();
        new CarriedFiles(paths).Install();
        staged.Install(mark);
        CreateMissingConfig();
        // The server refuses a directory that others can read, as one from mkdir.
        Programs.Run("chmod", "g-w,o=", paths.Data);
    }

    /// <summary>
    /// A copy from a server with Debian's layout brings no configuration, and this node may have none.
    /// </summary>
    public void CreateMissingConfig()
    {
        if (!File.Exists(paths.Config) && (paths.ConfigFolder == paths.Data || !server.OwnSettings.IsSaved))
            ServerFiles.Keep(paths.Config, "");
    }

    /// <summary>A replay may take hours, so the limit is for each segment.</summary>
    /// <param name="onOutOfWal">May add WAL.</param>
    public bool TryReplayUntil(Func<bool> isDone, Action? onOutOfWal = null)
    {
        var (segments, stall) = (new HashSet<string>(), Stopwatch.StartNew());
        while (!Postmaster.WaitFor(isDone, Pause))
        {
            cancellation.ThrowIfCancellationRequested();
            var startup = Startup;
            if (segments.Add(startup?.FindOpenSegment() ?? "")) stall.Restart();
            if (startup is { IsOutOfWal: true }) onOutOfWal?.Invoke();
            var isCutOff = startup is { IsOutOfWal: true } && !server.Processes.Contains(ServerProcess.Receiver);
            if (stall.Elapsed > (isCutOff && onOutOfWal is null ? ReplayTimeout : SilenceTimeout)) return false;
        }

        return true;
    }

    /// <summary>For <c>pg_basebackup</c> and <c>pg_rewind</c>.</summary>
    public List<string> RunWithProgress(params string[] command)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(SilenceTimeout);
        try
        {
            return new ServerPrograms(paths, limit.Token).Run(TakesProgress, command);
        }
        catch (IOException) when (limit.IsCancellationRequested && !cancellation.IsCancellationRequested)
        {
            throw new IOException($"{command[0]} makes no progress: check the disks here and on the primary");
        }
        catch (IOException fault)
            when (fault.Message.Contains("ERROR: ") && fault.Message.Contains("Permission denied"))
        {
            throw new IOException($"{ServerPrograms.MessageOf(fault.Message)}: "
                + "on the primary, let the server's user read that, or move it out of the data directory");
        }

        bool TakesProgress(string line)
        {
            if (Progress().Match(line) is not { Success: true } match) return false;
            limit.CancelAfter(SilenceTimeout);
            Percent = Math.Min(100, ServerOptions.NumberOf(match.Groups[1].Value) ?? 0);
            return HasProgress = true;
        }
    }

    /// <summary>For a program that prints no progress. The size of what it has written shows that.</summary>
    /// <param name="expected">About as many bytes as it will write.</param>
    /// <param name="isTooLarge">Gets the bytes written so far, and ends the program by returning true.</param>
    public void RunWatching(
        StagedData staged, long expected, Action<ServerPrograms> run, Predicate<long>? isTooLarge = null)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(SilenceTimeout);
        var work = Background.Run(() => run(new ServerPrograms(paths, limit.Token)));
        // To add up the files of a large database takes long, and must leave the disk to the program.
        for (var (written, watch) = (0L, new Stopwatch()); Task.WaitAny([work], Pause + watch.Elapsed * 10) < 0;)
        {
            watch.Restart();
            var now = SizeOf(staged.Data);
            watch.Stop();
            if (isTooLarge?.Invoke(now) == true) limit.Cancel();
            else if (now != written) limit.CancelAfter(SilenceTimeout);
            (written, Percent) = (now, Math.Max(Percent, (int)Math.Min(99, now * 100 / Math.Max(1, expected))));
        }

        cancellation.ThrowIfCancellationRequested();
        if (limit.IsCancellationRequested) throw new IOException($"nothing is written to {staged.Data} any more");
        work.GetAwaiter().GetResult();
        Percent = 100;
    }

    private long SizeOf(string data)
    {
        try
        {
            return OwnedFiles.Data(data).Bytes
                + OwnedFiles.TablespacesOf(data).Values.Sum(folder => OwnedFiles.Tablespace(folder, paths).Bytes);
        }
        catch (IOException)
        {
            // The program has removed a folder meanwhile.
            return 0;
        }
    }

    [GeneratedRegex(@" kB \((\d+)%\)|^pg_rewind: need to copy ")]
    private static partial Regex Progress();
}
