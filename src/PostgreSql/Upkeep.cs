using System.Diagnostics;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// The keeper's chores and checks on a server that runs. No safety rests on them, so what goes wrong only shows in the
/// status.
/// </summary>
internal sealed class Upkeep(ServerPaths paths, ManagedServer server, ClusterLink cluster, NodeId self) : IDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    private readonly Stopwatch _sinceRun = Stopwatch.StartNew();
    private readonly WalArchive _archive = new(paths);
    private ServerState _last;

    public string Fault { get; private set; } = "";

    /// <summary>
    /// It is due at once when the server starts, which a full disk may end within seconds, and when it opens, because
    /// the other copies need their slots.
    /// </summary>
    public void RunIfDue(LocalCopy local, CopyContext context, ReplicationLogin? login)
    {
        var isNew = _last < ServerState.Standby && local.Server > _last;
        _last = local.Server;
        if (local.Server == ServerState.Down)
        {
            Fault = "";
            Dispose();
            return;
        }

        if (!isNew && _sinceRun.Elapsed < Pause) return;
        Try(() =>
        {
            new Postmaster(paths).RotateLog();
            server.KeepRules();
            Fault = local.Server == ServerState.Starting ? "" : RunInSession(local, context, login);
        });
        Try(() => Fault = ServerWarnings.Join(Disks.FindNearlyFull(paths), Fault));
        _sinceRun.Restart();
    }

    /// <summary>What a new primary needs before it is followed. It may have admitted no session until now.</summary>
    public void AdmitStandbys(CopyContext context, ReplicationLogin? login) => Try(() =>
    {
        new ReplicationSlots(server.Query, self).KeepFor(context.NodesWhere(_ => true));
        login?.KeepRole(server.Query);
    });

    /// <summary>Ends the archiving.</summary>
    public void Dispose() => _archive.Dispose();

    private void Try(Action chores)
    {
        try
        {
            chores();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            Fault = fault.Message;
        }
    }

    private string RunInSession(LocalCopy local, CopyContext context, ReplicationLogin? login)
    {
        var isPrimary = local.Server == ServerState.Primary;
        Func<string, List<string[]>> query = isPrimary ? server.Query : server.Sessions.QueryBriefly;
        var slots = new ReplicationSlots(query, self);
        slots.KeepFor(context.NodesWhere(_ => true));
        if (local.IsStreaming) slots.AdvanceOnStandby(WalText.LsnOf(cluster.KeptFrom));
        var members = context.NodesWhere(name => cluster.Membership.Members.Any(each => each.Name == name));
        var access = new RepairAccess(paths, [.. cluster.State?.ReportsOf(members).Select(each => each.Copy) ?? []]);
        if (isPrimary) login?.KeepRole(query, access.NeedsSuperuser(query));
        access.KeepLostAndFound(isPrimary);
        _archive.Advance(query, local, cluster.Archived);
        if (isPrimary)
        {
            cluster.NoteArchived($"{_archive.Range}");
            cluster.KeepFrom(slots.AdvanceOnPrimary(_archive.KeptFrom));
        }

        ServerLimits.NoteForBackups(paths, query);
        server.OwnSettings.Refresh(query);
        return ServerWarnings.Join(_archive.Fault, new ServerWarnings(query, context, isPrimary).Find());
    }
}
