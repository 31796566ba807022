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
internal sealed class ServerMaintenance(
    ServerPaths paths, ManagedServer server, ClusterLink cluster, NodeId self, Action wake)
    : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly Stopwatch _sinceRun = Stopwatch.StartNew();
    private readonly WalArchive _walArchive = new(paths);
    private readonly ArchiveOwnership _archiveOwnership = new(paths, server);

    /// <summary>The state of the server at the last call of <see cref="RunIfDue"/>.</summary>
    private ServerState _lastServerState;

    /// <summary>The last measurement. <see cref="Room"/> differs when a primary's disk is first found full.</summary>
    private DiskRoom _lastRoom;

    /// <summary>
    /// The digest of the primary's settings at the last call. This copy's settings are compared to it.
    /// </summary>
    private string _primarySettingsDigest = "";

    /// <summary>The warnings and errors of the last run; empty if there are none.</summary>
    public string Fault { get; private set; } = "";

    /// <summary>The facts about the server; null until a session has read them.</summary>
    public ServerFacts? Facts { get; private set; }

    /// <summary>How much disk space is left, as reported to the cluster.</summary>
    public DiskRoom Room { get; private set; }

    /// <inheritdoc cref="CopyDetails.OwnsArchive"/>
    public bool OwnsArchive => _archiveOwnership.IsOwnershipProven;

    /// <summary>Set by the keeper when the parameters have changed, to run the maintenance at once.</summary>
    public bool IsRunRequested { get; set; }

    /// <summary>
    /// Runs the maintenance every <see cref="Interval"/>, or earlier if something has changed. It runs at once when the
    /// server starts, because a full disk may crash the server within seconds. It also runs at once when the server
    /// begins to accept sessions, because the other copies need their replication slots.
    /// </summary>
    public void RunIfDue(LocalCopy local, CopyContext context, ReplicationLogin? login)
    {
        // The states are ordered Down, Starting, Standby, Primary. Only the last two accept sessions.
        var wasDownOrStarting = _lastServerState < ServerState.Standby;
        var hasStartedOrOpened = wasDownOrStarting && local.Server > _lastServerState;
        var mustRunNow =
            IsRunRequested || _archiveOwnership.HasPendingResult || _primarySettingsDigest != cluster.SettingsDigest
            || hasStartedOrOpened;
        // As a standby, this copy listed the settings in which it differed from its primary. Now that it is the primary
        // itself, that list is void.
        if (local.Server == ServerState.Primary && Facts is { Differing: [_, ..] })
            Facts = Facts with { Differing = [] };

        _lastServerState = local.Server;
        _primarySettingsDigest = cluster.SettingsDigest;
        IsRunRequested = false;
        if (local.Server == ServerState.Down)
        {
            Fault = "";
            Facts = null;
            // This only cancels the background work on the archive. The object stays usable.
            Dispose();
            return;
        }

        if (!mustRunNow && _sinceRun.Elapsed < Interval) return;
        RunRecordingFault(() =>
        {
            new Postmaster(paths).RotateLog();
            server.EnsureHbaRules();
            // A server that is still starting accepts no session.
            Fault = local.Server == ServerState.Starting ? "" : RunInSession(local, context, login);
        });
        RunRecordingFault(() => MeasureDiskSpace(local.Server == ServerState.Primary));
        _sinceRun.Restart();
    }

    /// <summary>
    /// Creates the slots and the role that a new primary needs before standbys can follow it. The periodic maintenance
    /// may not have done so, because the server may have admitted no session until now.
    /// </summary>
    public void AdmitStandbys(CopyContext context, ReplicationLogin? login) => RunRecordingFault(() =>
    {
        new ReplicationSlots(server.Query, self).EnsureSlotsFor(context.GetNodesMatching(_ => true));
        login?.EnsureRole(server.Query);
    });

    /// <summary>Cancels the background work on the archive. A later run starts it again.</summary>
    public void Dispose()
    {
        _walArchive.Dispose();
        _archiveOwnership.Dispose();
    }

    /// <summary>
    /// Measures the free disk space. A primary's disk counts as full only on the second consecutive check: a query
    /// whose temporary files fill the disk fails and frees them, which must not cause a failover.
    /// </summary>
    private void MeasureDiskSpace(bool isPrimary)
    {
        var (room, warning) = Disks.MeasureRoom(paths);
        var isFirstTimeFull = room == DiskRoom.Full && _lastRoom != DiskRoom.Full;
        Room = isPrimary && isFirstTimeFull ? DiskRoom.Low : room;
        _lastRoom = room;
        Fault = ServerWarnings.Join(warning, Fault);
    }

    private void RunRecordingFault(Action action)
    {
        try
        {
            action();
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
        // Runs an SQL statement, and returns its rows.
        Func<string, List<string[]>> query = isPrimary ? server.Query : server.Sessions.QueryWithShortTimeout;

        // Every copy has slots for the others, and keeps the WAL from the position that the primary publishes.
        var slots = new ReplicationSlots(query, self);
        slots.EnsureSlotsFor(context.GetNodesMatching(_ => true));
        if (local.IsStreaming) slots.AdvanceOnStandby(WalText.ParseLsn(cluster.KeepWalFrom));

        // A "repair" rewinds another copy, or clones it from this primary. During a repair the primary may have to make
        // the replication role a superuser, and to hide the lost+found directory from the base backup.
        var members = context.GetNodesMatching(name => cluster.Membership.Members.Any(each => each.Name == name));
        var repairAccess =
            new RepairAccess(paths, [.. cluster.State?.ReportsOf(members).Select(each => each.Copy) ?? []]);
        if (isPrimary) login?.EnsureRole(query, repairAccess.NeedsSuperuser(query));
        repairAccess.HideOrRestoreLostAndFound(isPrimary);

        var archiveFault = AdvanceArchive(query, local, context);
        if (isPrimary)
        {
            // The slots must keep the WAL that is not archived yet. HoldsArchiving means that archiving is suspended,
            // and the archive then needs no WAL.
            var neededByArchive = server.HoldsArchiving ? ulong.MaxValue : _walArchive.RetainFromLsn;
            cluster.PublishKeepWalFrom(slots.AdvanceOnPrimary(neededByArchive));
        }

        ServerLimits.WriteNoteForBackups(paths, query);
        server.OperatorSettings.Refresh(query);
        var settings = new SettingsSurvey(query, paths, server.OperatorSettings.CommonFile);
        Facts = ReadFacts(query, local, settings);
        var serverWarnings = new ServerWarnings(query, context, isPrimary).Find();
        var overrideWarning = settings.OverriddenSetting is { } name
            ? $"ALTER SYSTEM overrides {name} of the cluster file: run ALTER SYSTEM RESET {name} on this copy"
            : null;
        return ServerWarnings.Join(archiveFault, serverWarnings, overrideWarning);
    }

    /// <summary>
    /// Does one round of archiving. Archiving is "held", that is, suspended, while the archive may belong to another
    /// database. The primary then checks who owns the archive instead.
    /// </summary>
    /// <returns>A warning about the archive; null if there is none.</returns>
    private string? AdvanceArchive(Func<string, List<string[]>> query, LocalCopy local, CopyContext context)
    {
        var isPrimary = local.Server == ServerState.Primary;
        if (isPrimary && cluster.State?.Record is { HoldsArchiving: true } record)
            _archiveOwnership.StartOrPollCheck(query, record, wake);
        else _archiveOwnership.Dispose();
        if (server.HoldsArchiving) return isPrimary ? _archiveOwnership.Fault : null;
        var reader = context.Settings.HasArchive ? new ArchiveTool(paths, context.Options) : null;
        _walArchive.Advance(query, local, cluster.Archived, reader);
        if (isPrimary) cluster.PublishArchivedRange($"{_walArchive.Range}");
        return _walArchive.Warning;
    }

    /// <summary>
    /// Collects the facts for this copy's report. A primary also publishes the digest of its settings, and a streaming
    /// standby drops its outdated logical slots.
    /// </summary>
    private ServerFacts ReadFacts(Func<string, List<string[]>> query, LocalCopy local, SettingsSurvey settings)
    {
        var isPrimary = local.Server == ServerState.Primary;
        var slots = new LogicalSlots(query, isPrimary);
        if (isPrimary) cluster.PublishSettingsDigest(settings.Digest);
        if (local.IsStreaming) slots.DropOutdated(cluster.State?.ServingPrimary?.Copy.Slots ?? []);
        return new ServerFacts(
            FitIntoReport(settings.PendingRestart, ServerFacts.MaxSettings),
            FitIntoReport(isPrimary ? [] : settings.FindDifferences(_primarySettingsDigest), ServerFacts.MaxSettings),
            FitIntoReport(slots.Usable, ServerFacts.MaxSlots), server.HasNewPrograms, settings.LowersLimits,
            slots.HasFailoverSlots, _walArchive.UnarchivedCount);

        // The name of an extension's setting may be longer than a report allows.
        static string[] FitIntoReport(IEnumerable<string> names, int count) =>
            [.. names.Where(each => each.Length <= ServerFacts.MaxName && Ascii.IsValid(each)).Take(count)];
    }
}
