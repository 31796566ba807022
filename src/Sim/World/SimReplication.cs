using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates all copies of a database with the agent <c>ocf:ocf:postgresql</c>. Each node has a server, and a keeper,
/// the process that manages it. MODEL: clients reach every primary, also one that is fenced from shared storage. WAL
/// flows unless a link is cut or a machine is suspended.
/// </summary>
/// <remarks>Writes are not events: <see cref="Refresh"/> accounts for the time since its last call.</remarks>
internal sealed class SimReplication : IDatabaseTruth
{
    /// <summary>The major version of a resource that has no version parameter.</summary>
    public const int FirstVersion = 15;

    private readonly World _world;
    private readonly RandomSource[] _random;
    private readonly List<DatabaseFault>[] _faults;

    // A node has one server for each major version that it has used, because each version has its own data directory.
    private readonly List<SimPostgresServer> _serversOfAllVersions = [];
    private readonly HashSet<ulong> _finishedProcedureIds = [];
    private readonly int _resource;

    // The primaries that have been writing since the last Refresh.
    private NodeSet _writingPrimaries;
    private ulong _lastId;

    // Whether any copy has ever lost data through a fault or a reinstallation.
    private bool _hasLostData;

    public SimReplication(World world, int resource)
    {
        _world = world;
        _resource = resource;
        Writes = new AcknowledgedWrites(world, resource);
        var nodes = NodeSet.FirstNodes(world.Configuration.Nodes.Count);
        _random = nodes.Select(node => new RandomSource(world.Choices, "database", $"{resource}/{node.Index}"));
        _faults = nodes.Select(_ => new List<DatabaseFault>());
        Servers = nodes.Select(node => GetOrAddServer(node, FirstVersion));
        Keepers = nodes.Select(node => new SimKeeper(world, this, node, resource, _random[node.Index]));
        var settings = DatabaseSettings.CreateParameterLookup(world.Configuration.Resources[resource])("settings");
        HasSettings = settings is not null;
        LowersConnectionLimit = settings?.Contains("max_connections") == true;
    }

    /// <summary>
    /// Whether the resource has the parameter <c>settings</c>. MODEL: such a database has rows in unlogged tables.
    /// </summary>
    public bool HasSettings { get; }

    /// <summary>
    /// Whether the parameter <c>settings</c> sets <c>max_connections</c>. MODEL: the database was created with a higher
    /// value, so the setting lowers the limit.
    /// </summary>
    public bool LowersConnectionLimit { get; }

    /// <summary>Whether a primary has started with the lower <c>max_connections</c>.</summary>
    public bool IsConnectionLimitLowered { get; set; }

    public int CompletedProcedureCount => _finishedProcedureIds.Count;

    /// <summary>
    /// The nodes that take part in the unfinished procedure, as the primary knows it. A procedure is an operation in
    /// several stages that an operator has ordered, such as a restore. Empty if there is none, or if it waits for the
    /// operator in the stage <c>Ready</c>.
    /// </summary>
    public NodeSet NodesInOpenProcedure
    {
        get
        {
            var procedure = Keepers.Where(each => each.IsServing).Select(each => each.Procedure).FirstOrDefault();
            return procedure is { IsOpen: true, Stage: not DatabaseStage.Ready } open ? open.Nodes : NodeSet.Empty;
        }
    }

    /// <summary>By node: the server of the version with which the instance last started.</summary>
    public SimPostgresServer[] Servers { get; }

    public SimKeeper[] Keepers { get; }

    public AcknowledgedWrites Writes { get; }

    public SimArchive Archive { get; } = new();

    /// <summary>The time of the last <see cref="Refresh"/>.</summary>
    public long NowMs { get; private set; }

    /// <summary>The primaries that acknowledge commits.</summary>
    public NodeSet Acknowledging { get; private set; }

    /// <summary>The standbys that receive WAL from a primary, and have caught up.</summary>
    public NodeSet Streaming { get; private set; }

    /// <summary>The nodes whose data is being rewound, or copied from the primary.</summary>
    public NodeSet Repairing { get; private set; }

    public NodeSet OnFullDisks => NodeSet.FirstNodes(Servers.Length).Where(node => Servers[node.Index].IsDiskFull);

    /// <summary>Whether some copy has an injected fault other than refused sessions or failed archiving.</summary>
    public bool IsBroken => Array.Exists(Servers, each => each.IsBroken);

    /// <summary>
    /// The nodes of which one must be promoted, according to the invariant L1 (the cluster converges). These are the
    /// nodes that the production code finds eligible. As a check that is independent of that code, the last primary
    /// also counts if all copies are running and none has lost data.
    /// </summary>
    public NodeSet Candidates
    {
        get
        {
            var cluster = _world.Configuration;
            var allowedNodes = DatabaseSettings.FromResource(cluster.Resources[_resource]).GetAllowedNodes(cluster);
            var running = _world.Truth.Resource(_resource).ActiveOn;
            return running.Where(node =>
            {
                var keeper = Keepers[node.Index];
                if (keeper.IsEligible(running)) return true;
                var allCopiesAreRunning = (running & keeper.Members).Contains(allowedNodes);
                var isAllDataAvailable = !_hasLostData && allCopiesAreRunning;
                return isAllDataAvailable && Writes.LastPrimary == node;
            });
        }
    }

    public SimPostgresServer GetOrAddServer(NodeId node, int version)
    {
        if (_serversOfAllVersions.Find(each => each.Name.Node == node && each.Version == version) is { } existing)
            return existing;
        _serversOfAllVersions.Add(new SimPostgresServer(this, node, _random[node.Index], version, _faults[node.Index]));
        return _serversOfAllVersions[^1];
    }

    /// <summary>
    /// Selects the server of the version that the resource's parameters name, unless the instance runs.
    /// </summary>
    public void OnStarting(NodeId node, Resource definition)
    {
        // A keeper has settings only while its instance runs.
        if (Keepers[node.Index].Settings is not null) return;
        var versionText = DatabaseSettings.CreateParameterLookup(definition)(ServerPlace.VersionKey);
        Servers[node.Index] = GetOrAddServer(node, int.TryParse(versionText, out var version) ? version : FirstVersion);
    }

    /// <summary>Called when a keeper sees a new stage of the procedure. Counts the procedure once it is done.</summary>
    public void OnProcedureStageSeen(DatabaseProcedure procedure)
    {
        var isNewlyFinished = procedure.Stage == DatabaseStage.Done && _finishedProcedureIds.Add(procedure.Id);
        if (isNewlyFinished) _world.Truth.OnDataChanged(_resource);
        OnProcedureAdvancing();
    }

    /// <summary>
    /// Records a restart command for the checkers. A procedure may stop instances long after the operator ordered it,
    /// and each such stop is still justified by that order.
    /// </summary>
    public void OnProcedureAdvancing() =>
        _world.Truth.CommandRecorder.Record(OperatorAction.Restart, node: default, _resource);

    /// <summary>
    /// Reports that two copies have different WAL at the same positions of one timeline, which nothing else would
    /// detect.
    /// </summary>
    public void ReportFork(NodeId node) =>
        _world.ReportWrongAnswer(
            $"{_world.Configuration.NameOf(node)} resumes a timeline that another copy has continued");

    /// <summary>Returns a unique id, where the real system would use a random 64-bit number.</summary>
    public ulong NextId() => ++_lastId << 32;

    public bool AreConnected(NodeId first, NodeId second) =>
        IsAwake(first) && IsAwake(second) && _world.Network.AreConnected(first, second);

    /// <summary>Erases a node's copies when its machine is reinstalled.</summary>
    public void Erase(NodeId node)
    {
        _world.Nodes[node.Index].Agents.CrashResource(_resource);
        foreach (var server in _serversOfAllVersions.Where(each => each.Name.Node == node))
        {
            server.Erase();
            server.Archiver.OnMachineErased();
        }

        OnDataLost();
    }

    /// <summary>Records a loss of data, and stops expecting the writes that survive in no copy's WAL.</summary>
    public void OnDataLost()
    {
        Writes.OnErased([.. _serversOfAllVersions.SelectMany(each => each.Worker.SetAsideWals.Append(each.Wal))]);
        _hasLostData = true;
    }

    /// <summary>Injects a fault, and returns a callback that ends it.</summary>
    public Action InjectFault(NodeSet nodes, DatabaseFault fault)
    {
        Refresh();
        foreach (var node in nodes)
        {
            if (fault == DatabaseFault.RolledBack) _world.Nodes[node.Index].Agents.CrashResource(_resource);
            Servers[node.Index].InjectFault(fault);
            if (Servers[node.Index].IsIncomplete) Keepers[node.Index].DropPendingStep();
        }

        Refresh();
        return () =>
        {
            Refresh();
            foreach (var node in nodes) Servers[node.Index].RemoveFault(fault);
            Refresh();
        };
    }

    /// <summary>
    /// Brings all servers up to the present. Call it before and after a server changes, and after a machine or a link
    /// has changed.
    /// </summary>
    public void Refresh()
    {
        var elapsedMs = _world.Simulation.Now / TimeSpan.TicksPerMillisecond - NowMs;
        NowMs += elapsedMs;
        if (elapsedMs > 0)
        {
            foreach (var node in _writingPrimaries) Servers[node.Index].AppendWrites(elapsedMs);
            foreach (var server in Servers) server.ReceiveWal(elapsedMs);
            foreach (var node in _writingPrimaries) RecordAcknowledgedWrites(Servers[node.Index], Keepers[node.Index]);
        }

        foreach (var server in Servers)
        {
            server.Advance();
            if (server.IsArchiving) server.Archiver.Archive(server.IsPrimary ? server.Wal : null);
        }

        var nodes = NodeSet.FirstNodes(Servers.Length);
        var before = (Acknowledging, Streaming, Repairing);
        _writingPrimaries = nodes.Where(node => Servers[node.Index].IsWriting && IsAwake(node));
        Acknowledging = _writingPrimaries.Where(node => Servers[node.Index].IsAcknowledging);
        Streaming = nodes.Where(node => Servers[node.Index].IsStreaming);
        Repairing = nodes.Where(node => Servers[node.Index].IsRepairing);
        if (before != (Acknowledging, Streaming, Repairing)) _world.Truth.OnDataChanged(_resource);
    }

    /// <summary>
    /// Records the writes that the primary has acknowledged on its own timeline. With asynchronous replication, none of
    /// them is protected from a failover yet.
    /// </summary>
    private void RecordAcknowledgedWrites(SimPostgresServer primary, SimKeeper keeper)
    {
        var acknowledgedWal = primary.Wal?.UpTo(primary.LastAcknowledgedWrite);
        if (acknowledgedWal is not { } wal || wal.Timeline != primary.Wal?.Timeline) return;
        var isAsynchronous = keeper.Settings?.Mode == ReplicationMode.Async;
        Writes.RecordAcknowledged(wal, protectedEnd: isAsynchronous ? 0 : wal.End);
    }

    private bool IsAwake(NodeId node) => !_world.Nodes[node.Index].IsSuspended;
}
