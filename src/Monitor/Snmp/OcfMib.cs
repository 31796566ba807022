using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>
/// Provides the current values of OCF-MIB, the variables that the monitor serves over SNMP. The cluster's tables are
/// built on demand, once for each snapshot of the node's status.
/// </summary>
/// <remarks>
/// An SNMP client reads the variables one by one, in order, which is called a walk. The cluster may change during a
/// walk. So the first and the last variable hold the same counter (the generation), which changes with the tables. If
/// the client reads two different values, it knows that its walk is inconsistent.
/// </remarks>
internal sealed class OcfMib(IClusterObserver observer, NotificationQueue queue, TimeProvider time)
{
    private static readonly TimeSpan MaxReuseDuration = TimeSpan.FromSeconds(1);

    private readonly int _runId = Random.Shared.Next(1, int.MaxValue);
    private volatile StatusDetails _identity = StatusDetails.Empty;
    private Snapshot? _snapshot;
    private MibTable[] _tables = [];

    /// <summary>How often the hash of the tables has changed, which advances <c>ocfGeneration</c>.</summary>
    private long _changeCount;

    // When the snapshot was read, and how long it may be reused before the node is asked again.
    private long _readAt;
    private TimeSpan _reuseDuration;
    private int _tablesHash;

    /// <summary>Returns the current variables. Must not be called concurrently.</summary>
    public async Task<IMibView> ReadAsync(CancellationToken cancellation)
    {
        var snapshot = _snapshot;
        if (snapshot is null || time.GetElapsedTime(_readAt) >= _reuseDuration)
            snapshot = await RefreshAsync(cancellation);

        // Start from this run's random number, so that a restart during a walk changes the generation too.
        var generation = (_runId + _changeCount) & uint.MaxValue;
        var monitorTable = MibTable.CreateBuilder(
            number: 1, "Monitor", [queue.Counters], "The monitor, whether or not its node answers.")
            .Number("Generation", _ => generation,
                "The first object of a walk. It changes with any row or value of the cluster but gauges and counters.")
            .Truth("Answering", _ => snapshot.IsAnswering,
                "Whether the local node answers. If not, all objects that describe the cluster are absent.")
            .Text("Problem", _ => snapshot.Problem, "Why the local node does not answer; else empty.")
            .Number("LastSequence", row => row.LastSequence, "The ocfLogSequence of the newest notification.")
            .Gauge("QueuedNotifications", row => row.Waiting, "The notifications that wait for the master agent.")
            .Counter("SentNotifications", row => row.Sent, "The notifications that it has taken in this run.")
            .Counter("DroppedNotifications", row => row.Dropped, "Those that it refused, or that a full queue dropped.")
            .Build();
        var endTable = MibTable.CreateBuilder(number: 99, "End", [snapshot], "The end of a walk.")
            .Text("EndView", row => row.IsAnswering ? row.Status.ViewName : null, "The same as ocfView.")
            .Number("EndGeneration", _ => generation,
                "The same as ocfGeneration. A walk in which the two differ has spanned a change.")
            .Build();
        return new MibView([monitorTable, BuildIdentityTable(), .. _tables, queue.Log, endTable]);
    }

    /// <summary>
    /// Returns whether the names of the node and its cluster are known, asking the node if they are not.
    /// </summary>
    public async Task<bool> IdentifyAsync(CancellationToken cancellation)
    {
        if (_identity.Node == "") _identity = (await observer.GetAsync(cancellation)).Status.Details;
        return _identity.Node != "";
    }

    /// <summary>Returns the variables that are sent with a notification: the sender, and its row of the log.</summary>
    public VarBind[] GetVariables(Notification notification) =>
        [.. BuildIdentityTable().GetVariablesAfter([]),
            .. Notification.BuildLogTable([notification]).GetVariablesAfter([])];

    private MibTable BuildIdentityTable() =>
        MibTable.CreateBuilder(number: 2, "Identity", [_identity], "The sender of a notification.")
            .Text("ClusterName", row => row.Cluster, "The name of the cluster; empty until the node has answered once.")
            .Text("LocalNode", row => row.Node, "The name of this node; empty until it has answered once.")
            .Number("MonitorRun", _ => _runId, "A random number that changes when the monitor restarts.")
            .Build();

    private async Task<Snapshot> RefreshAsync(CancellationToken cancellation)
    {
        var began = time.GetTimestamp();
        var reading = observer.GetAsync(cancellation);
        var hasWaited = !reading.IsCompleted;
        // Clear the fields that no table shows, so that they do not cause a rebuild.
        var snapshot = (await reading) with { Age = TimeSpan.Zero, Sequence = 0 };
        if (snapshot != _snapshot) Rebuild(snapshot);

        // The SNMP master agent asks for each variable separately. While the cluster changes, each request would have
        // to wait for a new snapshot. So reuse a snapshot for as long as it took to read: a walk then spends only half
        // of its time waiting.
        _readAt = time.GetTimestamp();
        var readDuration = hasWaited ? time.GetElapsedTime(began, _readAt) : TimeSpan.Zero;
        _reuseDuration = readDuration < MaxReuseDuration ? readDuration : MaxReuseDuration;
        _snapshot = snapshot;
        return snapshot;
    }

    private void Rebuild(Snapshot snapshot)
    {
        _identity = snapshot.Status.Details;
        var current = snapshot.IsAnswering ? snapshot : Snapshot.None;
        _tables =
            [.. MembershipTables.Build(current), .. ResourceTables.Build(current), .. ServiceTables.Build(current)];
        var hash = new HashCode();
        foreach (var table in _tables) table.AddStateTo(ref hash);
        var stateHash = hash.ToHashCode();
        if (stateHash != _tablesHash) _changeCount++;
        _tablesHash = stateHash;
    }
}
