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
    private static readonly TimeSpan CheckpointTimeout = TimeSpan.FromMinutes(10);

    private readonly ServerPrograms _programs = new(paths, cancellation);
    private readonly DataFolder _data = new(paths);

    public int Percent { get; private set; }

    /// <summary>The source was there, and the rewind has failed all the same.</summary>
    public bool IsHopeless { get; private set; }

    private FormerData Former => new(paths, _programs);

    /// <summary>A database that the package has made is kept, because its configuration names its locale.</summary>
    public void Create()
    {
        if (RebuildMark.Read(paths) is not null || !_data.IsPristine)
        {
            var mark = ServerFiles.EntriesOf(paths.Data) is [] ? Repairing : Former.Clear(isOnlyBehind: false);
            (mark with { Stage = RebuildStage.Creating }).Write(paths);
            _programs.Run(
                "initdb", "--data-checksums", "--auth-local=peer", "--auth-host=scram-sha-256", "-D", paths.Data);
        }

        _data.RenewId();
        RebuildMark.Remove(paths);
    }

    public void Rewind(UpstreamServer source, WalPosition end, ulong fork)
    {
        // Before version 16 pg_rewind takes the source's timeline from its last checkpoint.
        source.CheckIsPrimary(_programs);
        source.Query(_programs, "checkpoint");
        if (new WalFolder(paths.Wal).FilesBetween(fork, end.Lsn, _data.SegmentSize) is not { } diverged)
            throw GiveUp(source, "the diverged WAL is not complete");
        Former.SetWalAside(diverged, end.Timeline, fork);
        // Only a stop that finds no new checkpoint notes the very end of the WAL, by which pg_rewind judges.
        if (server.IsStarted && server.Sessions.IsOpen)
            using (var session = server.Sessions.Connect(CheckpointTimeout))
                session.Query("checkpoint");
        server.Stop(CheckpointTimeout);
        Former.SaveOwnFiles();
        Repairing.Write(paths);
        if (RunRewind(source) is { } why)
        {
            RebuildMark.Remove(paths);
            throw GiveUp(source, why);
        }

        Finish(source);
    }

    /// <param name="isOnlyBehind">The source has everything that the present data has.</param>
    public void Copy(UpstreamServer source, bool isOnlyBehind)
    {
        source.CheckIsPrimary(_programs);
        // A copy on which the server cannot start would be fetched again and again.
        if (source.Query(_programs, "select current_setting('server_version_num')::int / 10000")[^1] is var version
            && version != $"{ServerPaths.VersionIn(paths.Home)}")
            throw new IOException($"the primary runs PostgreSQL {version}: install that here, and set 'version'");
        DurableFile.CreateDirectory(paths.Data);
        if (paths.ConfigFolder != paths.Data) _programs.ReadSetting("port", paths.Config);
        var spaces = source.Query(_programs, "select pg_tablespace_location(oid) from pg_tablespace")
            .FindAll(each => each.StartsWith('/'));
        server.Stop(ManagedServer.Timeout);
        if (RebuildMark.Read(paths) is null && paths.HasData && !_data.IsPristine) Former.SaveOwnFiles();
        var mark = Former.Clear(isOnlyBehind);
        if (spaces.Find(each => ServerFiles.EntriesOf(each) is not []) is { } used)
            throw new IOException($"the primary has a tablespace in {used}, which is not empty here: move that away");
        (mark with { Stage = RebuildStage.Copying, Tablespaces = [.. spaces] }).Write(paths);
        _programs.Run(TakesProgress,
        [
            "pg_basebackup", "--progress", "--checkpoint=fast", "--no-manifest", "--no-password",
            $"--slot={ServerSettings.SlotOf(self)}", "-D", paths.Data, "-d", source.Connection,
            .. mark.WalLink == "" ? [] : new[] { $"--waldir={mark.WalLink}" },
        ]);
        Repairing.Write(paths);
        // The server refuses a directory that others can read, as one from mkdir.
        _programs.Run("chmod", "g-w,o=", paths.Data);
        Finish(source);
    }

    private RebuildMark Repairing => new(RebuildStage.Repairing, "", Former.WalLink, []);

    /// <returns>Why it has left the data untouched; null if it has rewound it.</returns>
    private string? RunRewind(UpstreamServer source)
    {
        // It prints its progress once before it changes the first file.
        var hasBegun = false;
        try
        {
            var lines = _programs.Run(
                line => TakesProgress(line) && (hasBegun = true), "pg_rewind", "--progress", "--no-ensure-shutdown",
                "-D", paths.Data, $"--source-server={source.Connection}");
            return lines.Find(each => each.EndsWith("no rewind required", StringComparison.Ordinal));
        }
        catch (IOException fault) when (!hasBegun)
        {
            return fault.Message;
        }
    }

    private IOException GiveUp(UpstreamServer source, string why)
    {
        source.CheckIsPrimary(_programs);
        IsHopeless = true;
        return new IOException(why);
    }

    /// <summary>The data is consistent only once the server has replayed what the source wrote meanwhile.</summary>
    private void Finish(UpstreamServer source)
    {
        Former.RestoreOwnFiles();
        _data.RenewId();
        // That point may lie just after the last record of an idle source, so it writes another.
        source.Query(_programs, "select pg_current_xact_id()");
        server.Start(source.StreamFor(new(self, _data.Id)));
        while (!Postmaster.WaitFor(
            () => cancellation.IsCancellationRequested || server.IsConsistent(), ManagedServer.Timeout))
            if (new Postmaster(paths).LastWords is var words && words.Contains("has already been removed"))
                throw new IOException(words);
        if (!server.IsConsistent()) cancellation.ThrowIfCancellationRequested();
        Former.Release();
    }

    private bool TakesProgress(string line)
    {
        if (Progress().Match(line) is not { Success: true } match) return false;
        Percent = Math.Min(100, ServerOptions.NumberOf(match.Groups[1].Value) ?? 0);
        return true;
    }

    [GeneratedRegex(@" kB \((\d+)%\)|^pg_rewind: need to copy ")]
    private static partial Regex Progress();
}
