using System.Diagnostics;
using System.Text.RegularExpressions;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Creates, rewinds or copies the data. It has the server to itself meanwhile, and may be killed at any point.
/// </summary>
internal sealed partial class RebuildJob(
    ServerPaths paths, ManagedServer server, NodeId self, CancellationToken cancellation)
{
    /// <summary>A program shows no progress during a checkpoint, while it reads WAL, or in its last sync.</summary>
    private static readonly TimeSpan SilenceTimeout = TimeSpan.FromMinutes(15);

    private static readonly TimeSpan ConnectionTimeout = TimeSpan.FromSeconds(20), Pause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ReplayTimeout = TimeSpan.FromMinutes(1);

    private readonly ServerPrograms _programs = new(paths, cancellation);
    private readonly DataFolder _data = new(paths);
    private readonly ArchiveQueue _unarchived = new(paths);
    private bool _hasProgress;

    public int Percent { get; private set; }

    /// <summary>The source was there, and the rewind has failed all the same.</summary>
    public bool IsHopeless { get; private set; }

    private FormerData Former => new(paths, _programs);

    /// <summary>A database that the package has made is kept, because its configuration names its locale.</summary>
    public void Create()
    {
        Former.RestoreOwnFiles();
        if (RebuildMark.Read(paths) is not null || !_data.IsPristine)
        {
            var staged = new StagedData(paths, []);
            staged.Check();
            // A mark of any other stage would pass for a part of a database, and prevent the next attempt.
            var isEmpty = !OwnedFiles.Data(paths.Data).HasFiles && !OwnedFiles.Wal(paths.Wal).HasFiles;
            if (!isEmpty) Former.Clear(isOnlyBehind: false);
            var mark = Mark(RebuildStage.Creating, []);
            _programs.Run(
                "initdb", "--data-checksums", "--auth-local=peer", "--auth-host=scram-sha-256", "-D", staged.Data,
                $"--waldir={staged.Wal}");
            InstallNew(staged, mark);
        }

        _data.RenewId();
        RebuildMark.Remove(paths);
    }

    public void Rewind(UpstreamServer upstream, WalPosition end, ulong fork)
    {
        var source = new RepairSource(paths, upstream, cancellation);
        source.CheckIsPrimary();
        // Before version 16 pg_rewind takes the source's timeline from its last checkpoint.
        source.Checkpoint();
        Former.RestoreOwnFiles();
        var spaces = OwnedFiles.TablespacesOf(paths.Data).UnionBy(source.Tablespaces, each => each.Key).ToDictionary();
        var staged = CheckFolders(spaces);
        if (FindRewindObstacle(source, spaces) is { } obstacle) throw GiveUp(source, obstacle);
        if (new WalFolder(paths.Wal).FilesBetween(fork, end.Lsn, _data.SegmentSize) is not { } diverged)
            throw GiveUp(source, "the diverged WAL is not complete");
        Former.SetWalAside(diverged, end.Timeline, fork);
        if (!TryStopPast(fork)) throw GiveUp(source, $"the server does not stop cleanly; see {paths.Log}");
        _unarchived.TakeReady();
        if (!_unarchived.IsEmpty) _unarchived.Unshare(source.WalNames());
        for (var waiting = Stopwatch.StartNew(); ; cancellation.WaitHandle.WaitOne(Pause))
        {
            if ((source.FindRefusal() ?? RunRewind(upstream, staged, spaces)) is not { } why) break;
            if (!why.Contains("connection to server") || waiting.Elapsed > ConnectionTimeout) throw GiveUp(source, why);
        }

        Finish(upstream, source);
    }

    /// <param name="isOnlyBehind">The source has everything that the present data has.</param>
    public void Copy(UpstreamServer upstream, bool isOnlyBehind)
    {
        var source = new RepairSource(paths, upstream, cancellation);
        source.CheckIsPrimary();
        source.CheckVersion();
        if (new DataParts(paths).FindUnmounted() is { } unmounted) throw new IOException(unmounted);
        DurableFile.CreateDirectory(paths.Data);
        if (paths.ConfigFolder != paths.Data && !server.OwnSettings.IsSaved)
            _programs.ReadSetting("port", paths.Config);
        Former.RestoreOwnFiles();
        // What an earlier attempt has left takes the room of this one.
        var isResumed = RebuildMark.Read(paths) is not null;
        if (isResumed) Former.Clear(isOnlyBehind);
        var staged = CheckFolders(source.Tablespaces);
        CheckRoomForCopy(source);
        server.Stop(ManagedServer.Timeout);
        if (!isResumed)
        {
            // An unused database has another system identifier, so its WAL would spoil the archive.
            if (_data.IsPristine) Former.SetConfigurationAside();
            else _unarchived.TakeReady();
            Former.Clear(isOnlyBehind);
        }

        Mark(RebuildStage.Copying, source.Tablespaces);
        RunWithProgress(
        [
            "pg_basebackup", "--progress", "--checkpoint=fast", "--no-manifest", "--no-password",
            $"--slot={ServerSettings.SlotOf(self)}", "-D", staged.Data, $"--waldir={staged.Wal}", .. staged.Mappings,
            "-d", upstream.Connection,
        ]);
        InstallNew(staged, Mark(RebuildStage.Repairing, source.Tablespaces));
        Finish(upstream, source);
    }

    private RebuildMark Mark(RebuildStage stage, Dictionary<string, string> spaces)
    {
        var mark = new RebuildMark(stage, "", Former.WalLink, [.. Former.Tablespaces.Union(spaces.Values)]);
        mark.Write(paths);
        return mark;
    }

    /// <summary>Another server of this version may have its tablespace where the primary has ours.</summary>
    private StagedData CheckFolders(Dictionary<string, string> spaces)
    {
        var own = Array.ConvertAll(Former.Tablespaces, Libc.IdentityOf);
        foreach (var folder in spaces.Values)
            if (!own.Contains(Libc.IdentityOf(folder)) && OwnedFiles.Tablespace(folder, paths).HasFiles)
                throw new IOException($"the primary has a tablespace in {folder}, which has other data here: "
                    + $"move its PG_{ServerPaths.VersionIn(paths.Home)}_* away");
        var staged = new StagedData(paths, spaces);
        staged.Check();
        return staged;
    }

    private void CheckRoomForCopy(RepairSource source)
    {
        var needs = source.Sizes(isForRewind: false)
            .Select(each => (PartOf(each.Key, source.Tablespaces).Folder, each.Value));
        if (Disks.FindShortage(needs) is { } shortage) throw new IOException(shortage);
    }

    private string? FindRewindObstacle(RepairSource source, Dictionary<string, string> spaces)
    {
        try
        {
            return Disks.FindShortage(
                from size in source.Sizes(isForRewind: true)
                let part = PartOf(size.Key, spaces)
                select (part.Folder, size.Value - part.Bytes));
        }
        catch (IOException fault)
        {
            return $"the primary cannot read all its files: {fault.Message}";
        }
    }

    private OwnedFiles PartOf(string name, Dictionary<string, string> spaces) =>
        spaces.TryGetValue(name, out var folder) ? OwnedFiles.Tablespace(folder, paths)
        : name == "pg_wal" ? OwnedFiles.Wal(paths.Wal)
        : OwnedFiles.Data(paths.Data);

    /// <summary>
    /// <c>pg_rewind</c> needs a clean stop, and takes the end of the WAL from the control file. Only a stop that finds
    /// no new checkpoint is sure to note it there, so that may take a second one.
    /// </summary>
    private bool TryStopPast(ulong fork)
    {
        for (var starts = 0; ; starts++)
        {
            server.Stop(SilenceTimeout);
            var control = ControlFile.Read(paths);
            if (control.State.StartsWith("shut down", StringComparison.Ordinal)
                && (control.ConsistentFrom > fork || control.Checkpoint.Lsn >= fork))
                return true;
            if (starts == 2) return false;
            server.Start();
            TryReplayUntil(() => server.IsConsistent() && Startup is { IsOutOfWal: true });
        }
    }

    private ServerProcess? Startup => server.Processes[ServerProcess.Startup].FirstOrDefault();

    /// <returns>Why it has left the data untouched; null if it has rewound it.</returns>
    private string? RunRewind(UpstreamServer upstream, StagedData staged, Dictionary<string, string> spaces)
    {
        var mark = Mark(RebuildStage.Repairing, spaces);
        staged.Take();
        string? why;
        try
        {
            // It lets the group read new files if that may read the directory.
            _programs.Run("chmod", $"--reference={paths.Data}", staged.Data);
            why = RunWithProgress(
                    "pg_rewind", "--progress", "--no-ensure-shutdown", "-D", staged.Data,
                    $"--source-server={upstream.Connection}")
                .Find(each => each.EndsWith("no rewind required", StringComparison.Ordinal));
        }
        catch (Exception fault) when (fault is IOException or OperationCanceledException && !_hasProgress)
        {
            // It prints its progress once before it changes the first file.
            why = fault.Message;
        }

        staged.Install(mark);
        if (why is not null) RebuildMark.Remove(paths);
        return why;
    }

    /// <summary>A new copy is the next step, unless that has no room. The rewind is then tried again.</summary>
    private IOException GiveUp(RepairSource source, string why)
    {
        source.CheckIsPrimary();
        ServerLog.Write($"it cannot be rewound: {why}");
        CheckRoomForCopy(source);
        IsHopeless = true;
        return new IOException(why);
    }

    private void InstallNew(StagedData staged, RebuildMark mark)
    {
        staged.InstallOtherFiles();
        staged.Install(mark);
        // The server refuses a directory that others can read, as one from mkdir.
        _programs.Run("chmod", "g-w,o=", paths.Data);
    }

    /// <summary>The data is consistent only once the server has replayed what the source wrote meanwhile.</summary>
    private void Finish(UpstreamServer upstream, RepairSource source)
    {
        // These statuses came from the source, which archives its files itself.
        _unarchived.MarkDone(_unarchived.Ready);
        _data.RenewId();
        // That point may lie just after the last record of an idle source, so it writes another.
        source.WriteRecord();
        server.Start(upstream.StreamFor(new(self, _data.Id)));
        if (!TryReplayUntil(server.IsConsistent))
            throw new IOException($"its replay stands still: {new Postmaster(paths).LastWords}; see {paths.Log}");
        Former.Release();
    }

    /// <summary>A replay may take hours, so the limit is for each segment.</summary>
    private bool TryReplayUntil(Func<bool> isDone)
    {
        var (segments, stall) = (new HashSet<string>(), Stopwatch.StartNew());
        while (!Postmaster.WaitFor(isDone, Pause))
        {
            cancellation.ThrowIfCancellationRequested();
            var startup = Startup;
            if (segments.Add(startup?.FindOpenSegment() ?? "")) stall.Restart();
            var isCutOff = startup is { IsOutOfWal: true } && !server.Processes.Contains(ServerProcess.Receiver);
            if (stall.Elapsed > (isCutOff ? ReplayTimeout : SilenceTimeout)) return false;
        }

        return true;
    }

    private List<string> RunWithProgress(params string[] command)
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
            return _hasProgress = true;
        }
    }

    [GeneratedRegex(@" kB \((\d+)%\)|^pg_rewind: need to copy ")]
    private static partial Regex Progress();
}
