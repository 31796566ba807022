using Ocf.Client;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Makes the data of a new major version from that of the last primary, which it copies and leaves in place. It may be
/// killed at any point.
/// </summary>
/// <param name="record">The one that has the procedure.</param>
internal sealed class UpgradeJob(
    ServerPaths paths, ManagedServer server, NewData work, DatabaseRecord record, DatabaseProcedure procedure)
{
    private readonly CopyContext _context = server.Context;

    /// <summary>On each node, under the old version. It changes no data.</summary>
    public void Check(ServerPlace place, bool isPrimary)
    {
        var next = FindPaths(place);
        if (next.Data == paths.Data) throw new IOException("the new version needs its own folder: add pgdata=PATH");
        if (new Postmaster(next).Id is not null)
            throw new IOException($"a server runs in {next.Data}: stop it, and disable its unit");
        if (next.Owner != _context.Resource && (next.HasData ? !new DataFolder(next).IsPristine : HasFiles(next)))
            throw new IOException($"{next.Data} is in use: move it away, or add pgdata=PATH");
        // The data of an undone upgrade is set aside, which needs all its parts.
        if (next.Owner == _context.Resource && new DataFolder(next).Observe().IsIncomplete)
            throw new IOException($"{next.Data} has a part of the data of an earlier upgrade: move it away");
        if (Disks.FindShortage(new DataFolder(paths).Sizes(next.Data)) is { } shortage) throw new IOException(shortage);

        using var session = server.Sessions.Connect(ManagedServer.Timeout);
        var own = CarriedFiles.SettingsOf(session.Query, paths);
        var all = string.Join('\n', own, server.OwnSettings.Common, ServerFiles.Read(paths.AutoConfig));
        if (new SettingsTrial(next, work.Cancellation).Run(all, _context.Options.Rules, namesLine: false) is { } fault)
            throw new IOException(
                $"version {place.Version} refuses a line in 'settings', in this node's files or of ALTER SYSTEM: "
                + fault);
        if (isPrimary) CheckDatabase(next, all);
        if (procedure.IsCheckOnly) return;
        ServerFiles.CreateFolders(next, _context.Options.User);
        new CarriedFiles(next).Collect(
            paths, next.Config == paths.Config ? "" : $"{own}port = {_context.Options.Port}\n",
            session.Query("select current_setting('hba_file'), current_setting('ident_file')")[0]);
    }

    /// <summary>On each node, under the new version.</summary>
    public void CheckWayBack(ServerPlace place, bool wasPrimary)
    {
        if (FindPaths(place) is { HasData: false } old && wasPrimary)
            throw new IOException($"the data of version {place.Version} is gone from {old.Data}");
    }

    /// <summary>Under the new version.</summary>
    public void Run(ServerPlace from)
    {
        var old = FindPaths(from);
        // The servers of an attempt that was killed.
        server.Stop(TimeSpan.Zero);
        if (ServerProcess.KeepersOf(_context.Resource).ContainsValue(old.Data))
            throw new IOException($"the agent still runs in {old.Data}");
        new Postmaster(old).Stop(ManagedServer.Timeout);
        var source = new DataFolder(old);
        if (source.Observe() is var copy
            && (copy.Id != record.Primary?.Id || copy.Position.Timeline != record.Timeline))
            throw new IOException($"{old.Data} does not have the data of the last primary");
        var (sizes, staged) = (source.Sizes(paths.Data), new StagedData(paths, []));
        var spaces = OwnedFiles.TablespacesOf(old.Data).Values;
        var mark = ReplacementMark.Begin(paths, work, procedure.Id);
        work.Mark(RebuildStage.Copying, spaces);
        staged.Check();
        var upgrade = new PgUpgrade(paths, old, paths, _context.Options.User);
        upgrade.Prepare(
            work.Programs, staged.Data, staged.Wal, $"{new CarriedFiles(paths).Settings}\n{server.OwnSettings.Common}");
        new ArchiveQueue(old).TakeReady();
        try
        {
            upgrade.StopOldAsPrimary(work.Cancellation);
            work.RunWatching(
                staged, sizes.Sum(each => each.Bytes),
                programs => upgrade.Run(programs, staged.Data, $"--jobs={Math.Min(Environment.ProcessorCount, 8)}"));
        }
        finally
        {
            new Postmaster(old).Stop(TimeSpan.Zero);
            ServerFiles.Keep(old.InData("standby.signal"), "");
        }

        work.Install(staged, work.Mark(RebuildStage.Repairing, spaces));
        mark.Complete(paths);
    }

    private static bool HasFiles(ServerPaths next) =>
        ServerFiles.EntriesOf(next.Data).Any(it => !OwnedFiles.MayPrecedeData(it));

    private ServerPaths FindPaths(ServerPlace place)
    {
        var context = _context.At(place);
        context.Options.Check();
        if (context.Options.Programs is { } programs) (paths with { Programs = programs }).CheckPrograms(place.Version);
        ServerPaths found;
        try
        {
            found = ServerPaths.Find(context);
        }
        catch (AgentException fault) when (fault.Error == AgentError.NotInstalled)
        {
            throw new IOException(place.Programs == ""
                ? $"PostgreSQL {place.Version} is in no usual place: install it, or add bindir=PATH pgdata=PATH"
                : $"the programs in {place.Programs} have no usual data directory: add pgdata=PATH");
        }

        found.CheckPrograms(place.Version);
        return found;
    }

    private void CheckDatabase(ServerPaths next, string settings)
    {
        const string freePort = "50433";
        var (data, programs) = (paths.InHome("upgrade-check"), new ServerPrograms(next, work.Cancellation));
        var upgrade = new PgUpgrade(paths, paths, next, _context.Options.User);
        if (Directory.Exists(data)) ServerFiles.Remove(data);
        try
        {
            upgrade.Prepare(programs, data, wal: null, settings);
            upgrade.Run(programs, data, "--check", "-p", _context.Options.Port, "-P", freePort);
        }
        finally
        {
            if (Directory.Exists(data)) ServerFiles.Remove(data);
        }
    }
}
