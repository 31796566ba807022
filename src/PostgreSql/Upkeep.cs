using System.Diagnostics;
using System.Text;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// The keeper's periodic maintenance and health checks on a running server: replication slots, the replication role,
/// archiving, disk space and settings. Safety does not depend on them, so a failure is only shown in the status.
/// </summary>
/// <param name="wake">Called on any thread when a check in the background has ended.</param>
internal sealed class Upkeep(ServerPaths paths, ManagedServer server, ClusterLink cluster, NodeId self, Action wake)
    : IDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    private readonly Stopwatch _sinceRun = Stopwatch.StartNew();
    private readonly WalArchive _archive = new(paths);
    private readonly ArchiveOwnership _ownership = new(paths, server);
    private ServerState _last;
    private DiskRoom _lastRoom;

    /// <summary>The digest of the primary's settings as of the last round, to compare this copy's with.</summary>
    private string _compared = "";

    /// <summary>The warnings and errors of the last run; empty if there are none.</summary>
    public string Fault { get; private set; } = "";

    /// <summary>The facts about the server; null until a session has read them.</summary>
    public ServerFacts? Facts { get; private set; }

    public DiskRoom Room { get; private set; }

    /// <inheritdoc cref="CopyDetails.OwnsArchive"/>
    public bool OwnsArchive => _ownership.IsOwnershipProven;

    /// <summary>Set by the keeper when the parameters have changed, to run the maintenance at once.</summary>
    public bool IsDue { get; set; }

    /// <summary>
    /// Runs the maintenance if it is due. It is due immediately when the server starts, because a full disk may end it
    /// within seconds, and when it begins to accept sessions, because the other copies need their slots.
    /// </summary>
    public void RunIfDue(LocalCopy local, CopyContext context, ReplicationLogin? login)
    {
        var hasStartedOrOpened = _last < ServerState.Standby && local.Server > _last;
        var isNew = IsDue || _ownership.HasPendingResult || _compared != cluster.Settings || hasStartedOrOpened;
        // Drop the differences that this copy found as a standby against the primary that it now replaces.
        if (local.Server == ServerState.Primary && Facts is { Differing: [_, ..] })
            Facts = Facts with { Differing = [] };
        _last = local.Server;
        _compared = cluster.Settings;
        IsDue = false;
        if (local.Server == ServerState.Down)
        {
            Fault = "";
            Facts = null;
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
        Try(() => MeasureRoom(local.Server == ServerState.Primary));
        _sinceRun.Restart();
    }

    /// <summary>
    /// Creates the slots and the role that a new primary needs before standbys can follow it. The periodic maintenance
    /// may not have done so, because the server may have admitted no session until now.
    /// </summary>
    public void AdmitStandbys(CopyContext context, ReplicationLogin? login) => Try(() =>
    {
        new ReplicationSlots(server.Query, self).KeepFor(context.NodesWhere(_ => true));
        login?.KeepRole(server.Query);
    });

    /// <summary>Cancels the background work on the archive. A later run starts it again.</summary>
    public void Dispose()
    {
        _archive.Dispose();
        _ownership.Dispose();
    }

    /// <summary>
    /// Measures the free disk space. A primary's disk counts as full only on the second consecutive check: a query
    /// whose temporary files fill the disk fails and frees them, which must not cause a failover.
    /// </summary>
    private void MeasureRoom(bool isPrimary)
    {
        var (room, warning) = Disks.MeasureRoom(paths);
        var isFirstTimeFull = room == DiskRoom.Full && _lastRoom != DiskRoom.Full;
        Room = isPrimary && isFirstTimeFull ? DiskRoom.Low : room;
        _lastRoom = room;
        Fault = ServerWarnings.Join(warning, Fault);
    }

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

    /// <summary>Runs the maintenance that needs SQL, and returns its warnings; empty if there are none.</summary>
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
        var archiveFault = AdvanceArchive(query, local, context);
        if (isPrimary)
        {
            var neededByArchive = server.HoldsArchiving ? ulong.MaxValue : _archive.KeptFrom;
            cluster.KeepFrom(slots.AdvanceOnPrimary(neededByArchive));
        }

        ServerLimits.NoteForBackups(paths, query);
        server.OwnSettings.Refresh(query);
        var settings = new SettingsSurvey(query, paths, server.OwnSettings.CommonFile);
        Facts = ReadFacts(query, local, settings);
        var serverWarnings = new ServerWarnings(query, context, isPrimary).Find();
        var overrideWarning = settings.Overridden is { } name
            ? $"ALTER SYSTEM overrides {name} of the cluster file: run ALTER SYSTEM RESET {name} on this copy"
            : null;
        return ServerWarnings.Join(archiveFault, serverWarnings, overrideWarning);
    }

    /// <summary>Does one round of archiving, or of checking who owns the archive while archiving is held.</summary>
    /// <returns>A warning about the archive; null if there is none.</returns>
    private string? AdvanceArchive(Func<string, List<string[]>> query, LocalCopy local, CopyContext context)
    {
        var isPrimary = local.Server == ServerState.Primary;
        if (isPrimary && cluster.State?.Record is { HoldsArchiving: true } record)
            _ownership.Advance(query, record, wake);
        else _ownership.Dispose();
        if (server.HoldsArchiving) return isPrimary ? _ownership.Fault : null;
        var reader = context.Settings.HasArchive ? new ArchiveTool(paths, context.Options) : null;
        _archive.Advance(query, local, cluster.Archived, reader);
        if (isPrimary) cluster.NoteArchived($"{_archive.Range}");
        return _archive.Fault;
    }

    private ServerFacts ReadFacts(Func<string, List<string[]>> query, LocalCopy local, SettingsSurvey settings)
    {
        var isPrimary = local.Server == ServerState.Primary;
        var slots = new LogicalSlots(query, isPrimary);
        if (isPrimary) cluster.NoteSettings(settings.Digest);
        if (local.IsStreaming) slots.DropOutdated(cluster.State?.Serving?.Copy.Slots ?? []);
        return new ServerFacts(
            First(settings.Pending, ServerFacts.MaxSettings),
            First(isPrimary ? [] : settings.DifferFrom(_compared), ServerFacts.MaxSettings),
            First(slots.Usable, ServerFacts.MaxSlots), server.HasNewPrograms, settings.LowersLimits,
            slots.HasFailoverSlots, _archive.Unarchived);

        // The name of an extension's setting may be longer than a report allows.
        static string[] First(IEnumerable<string> names, int count) =>
            [.. names.Where(each => each.Length <= ServerFacts.MaxName && Ascii.IsValid(each)).Take(count)];
    }
}
