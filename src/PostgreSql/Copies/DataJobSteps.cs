using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>
/// The steps shared by all jobs that fill a data directory: writing the rebuild mark, running a program while tracking
/// its progress, installing its output, and waiting for WAL replay.
/// </summary>
/// <remarks>
/// The rebuild mark is a file that exists from the first change of the data until the new data is consistent, so that
/// an interrupted job is recognised. A program writes its output to staging folders, from which it is then moved into
/// place.
/// </remarks>
internal sealed partial class DataJobSteps(ServerPaths paths, ManagedServer server, CancellationToken cancellation)
{
    /// <summary>
    /// How long a program may show no progress. It shows none during a checkpoint, while it reads WAL, or during its
    /// final sync.
    /// </summary>
    public static readonly TimeSpan SilenceTimeout = TimeSpan.FromMinutes(15);

    private static readonly TimeSpan ReplayTimeout = TimeSpan.FromMinutes(1), PollInterval = TimeSpan.FromSeconds(1);

    public ServerPrograms Programs { get; } = new(paths, cancellation);

    public CancellationToken Cancellation => cancellation;

    /// <summary>Handles the data that the job replaces.</summary>
    public PreviousDataMover PreviousData => new(paths, Programs);

    /// <summary>The server's startup process, which replays WAL; null if there is none.</summary>
    public ServerProcess? StartupProcess => server.Processes[ServerProcess.Startup].FirstOrDefault();

    /// <summary>The progress of the program that fills the data directory.</summary>
    public int Percent { get; private set; }

    /// <summary>Whether a PostgreSQL program has printed a progress line.</summary>
    public bool HasProgress { get; private set; }

    /// <summary>Writes the rebuild mark for that stage, and returns it.</summary>
    /// <param name="tablespaces">The folders of the tablespaces that the new data has.</param>
    public RebuildMark WriteMark(RebuildStage stage, IEnumerable<string> tablespaces)
    {
        // Aside is the folder to which the old data is moved; empty means none. The mark also records the target of
        // the old pg_wal link, and the tablespace folders of both the old and the new data.
        var mark =
            new RebuildMark(stage, Aside: "", PreviousData.WalLink, [.. PreviousData.Tablespaces.Union(tablespaces)]);
        mark.Write(paths);
        return mark;
    }

    /// <summary>Moves the staged data into the data directory, together with its configuration.</summary>
    public void Install(StagedData staged, RebuildMark mark)
    {
        // Install the configuration before the data. CarriedFiles are this node's own configuration files, which an
        // upgrade has carried over from the previous major version.
        staged.InstallOtherFiles();
        new CarriedFiles(paths).Install();
        staged.Install(mark);
        CreateMissingConfig();
        // The server refuses a directory that others can read, such as one created by mkdir.
        Programs.Run("chmod", "g-w,o=", paths.Data);
    }

    /// <summary>
    /// Creates an empty configuration file if the server needs one. A copy from a server with Debian's layout brings
    /// no configuration, and this node may have none.
    /// </summary>
    public void CreateMissingConfig()
    {
        // If the configuration lives outside the data directory and the agent has saved a copy of it, that copy serves.
        if (!File.Exists(paths.Config) && (paths.ConfigFolder == paths.Data || !server.OperatorSettings.IsSaved))
            ServerFiles.WriteIfChanged(paths.Config, text: "");
    }

    /// <summary>
    /// Waits for WAL replay until the condition holds, and returns false if replay stalls. Replay may take hours, so
    /// the timeout restarts with each segment.
    /// </summary>
    /// <param name="onOutOfWal">Called when replay has run out of WAL. It may fetch more.</param>
    public bool TryReplayUntil(Func<bool> isDone, Action? onOutOfWal = null)
    {
        var segments = new HashSet<string>();
        var sinceLastSegment = Stopwatch.StartNew();
        while (!Postmaster.WaitFor(isDone, PollInterval))
        {
            cancellation.ThrowIfCancellationRequested();
            var startup = StartupProcess;
            var isNewSegment = segments.Add(startup?.FindOpenSegment() ?? "");
            if (isNewSegment) sinceLastSegment.Restart();
            if (startup is { IsOutOfWal: true }) onOutOfWal?.Invoke();
            var hasNoWalSource = startup is { IsOutOfWal: true } && !server.Processes.Contains(ServerProcess.Receiver);
            // Give up sooner if neither a WAL receiver nor the caller can supply more WAL.
            var timeout = hasNoWalSource && onOutOfWal is null ? ReplayTimeout : SilenceTimeout;
            if (sinceLastSegment.Elapsed > timeout) return false;
        }

        return true;
    }

    /// <summary>
    /// Runs <c>pg_basebackup</c> or <c>pg_rewind</c>, and tracks the progress that it prints. Fails if the progress
    /// lines stop.
    /// </summary>
    public List<string> RunWithProgress(params string[] command)
    {
        using var watchdog = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        watchdog.CancelAfter(SilenceTimeout);
        try
        {
            return new ServerPrograms(paths, watchdog.Token).Run(TryParseProgress, command);
        }
        catch (IOException) when (watchdog.IsCancellationRequested && !cancellation.IsCancellationRequested)
        {
            throw new IOException($"{command[0]} makes no progress: check the disks here and on the primary");
        }
        // The prefix "ERROR: " shows that it was the source server that could not read a file, and not this program.
        catch (IOException fault)
            when (fault.Message.Contains("ERROR: ") && fault.Message.Contains("Permission denied"))
        {
            throw new IOException($"{ServerPrograms.StripLogPrefix(fault.Message)}: "
                + "on the primary, let the server's user read that, or move it out of the data directory");
        }

        bool TryParseProgress(string line)
        {
            if (ProgressPattern().Match(line) is not { Success: true } match) return false;
            watchdog.CancelAfter(SilenceTimeout);
            Percent = Math.Min(100, ServerOptions.ParseNumber(match.Groups[1].Value) ?? 0);
            HasProgress = true;
            return true;
        }
    }

    /// <summary>
    /// Runs a program that prints no progress, and measures its progress by the size of the data that it has written.
    /// </summary>
    /// <param name="expectedBytes">Approximately how many bytes the program will write.</param>
    /// <param name="isTooLarge">Gets the bytes written so far, and ends the program by returning true.</param>
    public void RunWithSizeProgress(
        StagedData staged, long expectedBytes, Action<ServerPrograms> run, Predicate<long>? isTooLarge = null)
    {
        using var watchdog = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        watchdog.CancelAfter(SilenceTimeout);
        var work = Background.Run(() => run(new ServerPrograms(paths, watchdog.Token)));
        var previousBytes = 0L;
        var measuringTime = new Stopwatch();
        // WaitAny returns -1 until the program has ended. Summing the file sizes of a large database is slow, so pause
        // for ten times as long as the last measurement took, to leave the disk to the program.
        while (Task.WaitAny([work], PollInterval + measuringTime.Elapsed * 10) < 0)
        {
            measuringTime.Restart();
            var currentBytes = SizeOf(staged.Data);
            measuringTime.Stop();
            if (isTooLarge?.Invoke(currentBytes) == true) watchdog.Cancel();
            else if (currentBytes != previousBytes) watchdog.CancelAfter(SilenceTimeout);
            previousBytes = currentBytes;
            var estimatedPercent = (int)Math.Min(99, currentBytes * 100 / Math.Max(1, expectedBytes));
            Percent = Math.Max(Percent, estimatedPercent);
        }

        cancellation.ThrowIfCancellationRequested();
        if (watchdog.IsCancellationRequested) throw new IOException($"nothing is written to {staged.Data} any more");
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

    /// <summary>Matches a progress line with its percentage, or the line that precedes a rewind's copying.</summary>
    [GeneratedRegex(@" kB \((\d+)%\)|^pg_rewind: need to copy ")]
    private static partial Regex ProgressPattern();
}
