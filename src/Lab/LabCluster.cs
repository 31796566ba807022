using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// A whole cluster of real processes on one machine: its network, nodes and power switches, and the operations that a
/// scenario performs on them. It must be created inside the namespaces that <see cref="LabLauncher"/> sets up. All
/// methods run on the thread of <see cref="Loop"/> unless stated otherwise.
/// </summary>
/// <remarks>
/// A stack is the cluster software that the machines run: Ocf or Pacemaker. A comparison runs one scenario on both, and
/// records their agent calls (<see cref="IsRecording"/>). <see cref="Truth"/> is what the lab has observed, against
/// which the run is judged.
/// </remarks>
internal sealed class LabCluster : IDisposable
{
    private static readonly TimeSpan JoinTimeout = TimeSpan.FromMinutes(3);

    private readonly ChildRunner _children = new(adoptsOrphans: true);
    private readonly CancellationTokenSource _shutdown = new();
    private readonly LabSwitchServer _switchServer;
    private readonly string _folder;
    private readonly Action<NodeId?, Happening> _report;

    public LabCluster(
        Scenario scenario, string folder, ulong seed, Func<int, bool> isStepDone, Action<NodeId?, Happening> report,
        LabStack stack, bool isRecording = false)
    {
        IsRecording = isRecording;
        // Comparisons poll every 50 ms instead of every 4, because many run at once. They lose nothing by that, as the
        // order of the agent calls comes from a log and not from polling.
        Loop = new LabLoop(TimeSpan.FromMilliseconds(isRecording ? 50 : 4));
        Cluster = scenario.Cluster;
        _folder = folder;
        _report = report;
        Choices = new SeededChoices(seed);
        RandomSource = new RandomSource(Choices, "lab", owner: "");
        var shell = new LabShell(_children);
        Agents = new LabAgents(this, folder, stack);
        Calls = new CallLog(this);
        Rest = new LabRestTracker(this);
        Network = new LabNetwork(shell, Cluster, scenario.Network, OnCablesChanged);
        var installed = LabProgram.InitialFor(scenario);
        UpgradeTarget = LabProgram.Current with { NewestLevel = Upgrade.GetProtocolLevels(scenario).Newest };
        Nodes = [.. Cluster.Nodes.Select((node, i) => new LabNode(
            new NodeId((byte)i), node.Name, shell, Network.Plug, Path.Combine(folder, "nodes", node.Name), installed)
        {
            // How many levels of child processes count as part of the daemon. With Pacemaker, a script starts corosync
            // and pacemakerd, and pacemakerd starts the other daemons.
            DaemonDepth = stack == LabStack.Pacemaker ? 2 : 0,
        })];
        Truth = new LabTruth(this, Agents.ActionLog, isStepDone);
        Operator = new LabOperator(this, _shutdown.Token);
        Changes = new LabChanges(this, shell, folder);
        Recovery = new LabRecovery(this, shell, folder);
        Clients = new LabClients(this);
        Switches = new LabSwitches(this, scenario);
        _switchServer = new LabSwitchServer(Agents.SwitchSocket, Switches.HandleAsync);
        var keyFile = Path.Combine(folder, "key");
        ClusterKey.Create(keyFile);
        Witnesses = new LabWitnesses(shell, Nodes, folder, ClusterKey.Load(keyFile, LabClusterFile.NameOf(Cluster)));
        Deployed = Deploy(Cluster, new ClusterChange());
        // In a comparison, start Ocf with all resources stopped, until Boot applies the real configuration. Otherwise a
        // node that boots a moment late would get no resources under Ocf, and the stacks would differ.
        if (isRecording && stack == LabStack.Ocf)
            Deployed = Deployed with { Properties = Deployed.Properties with { StopAllResources = true } };
        Pacemaker = stack == LabStack.Pacemaker ? new PacemakerStack(this, shell, folder) : null;
        File.WriteAllText(Path.Combine(folder, "cluster.yaml"), LabClusterFile.Write(Deployed));
        foreach (var node in Nodes)
            File.Copy(Path.Combine(folder, "cluster.yaml"), ClusterFileOf(node), overwrite: true);
        foreach (var node in Nodes) node.DaemonEnded += ended => Loop.Post(() => OnDaemonEnded(ended));
    }

    /// <summary>The scenario's configuration, with the changes that are in force.</summary>
    public ClusterConfiguration Cluster { get; set; }

    /// <summary>The configuration as the nodes have it, with the addresses and agents of the lab.</summary>
    public ClusterConfiguration Deployed { get; set; }

    /// <summary>The Pacemaker stack that the nodes run, or null if they run Ocf.</summary>
    public PacemakerStack? Pacemaker { get; }

    /// <summary>Whether the agents record their calls, for a comparison of stacks.</summary>
    public bool IsRecording { get; }

    /// <summary>The agent calls that were recorded for a comparison.</summary>
    public CallLog Calls { get; }

    /// <summary>Tracks whether the cluster is at rest, which means that it has finished reacting.</summary>
    public LabRestTracker Rest { get; }

    public LogFormat LogFormat { get; init; }

    public LabLoop Loop { get; }

    /// <summary>
    /// The source of the scenario's random choices. The lab's own timing is real, and does not come from it.
    /// </summary>
    public IChoices Choices { get; }

    public RandomSource RandomSource { get; }

    /// <summary>What the verb <c>upgrade</c> installs.</summary>
    public LabProgram UpgradeTarget { get; }

    public LabAgents Agents { get; }

    public LabOperator Operator { get; }

    public LabChanges Changes { get; }

    public LabRecovery Recovery { get; }

    public LabClients Clients { get; }

    public LabNetwork Network { get; }

    public LabNode[] Nodes { get; }

    public LabTruth Truth { get; }

    public LabSwitches Switches { get; }

    public LabWitnesses Witnesses { get; }

    public LabNode this[NodeId node] => Nodes[node.Index];

    /// <summary>Reports an event of the run, about a node or, if that is null, about the cluster.</summary>
    public void Report(NodeId? node, Happening labEvent)
    {
        Rest.RestartRestPeriod();
        _report(node, labEvent);
    }

    /// <summary>Returns the configuration for the nodes after a change, with the lab's addresses and agents.</summary>
    public ClusterConfiguration Deploy(ClusterConfiguration edited, ClusterChange change)
    {
        var deployed = LabClusterFile.Deploy(edited, change, IsRecording);
        return deployed with { Quorum = Witnesses.SubstituteWitnesses(deployed.Quorum) };
    }

    public string StateFileOf(int resource) => LabAgents.GetStateFilePath(Cluster.Resources[resource], IsRecording);

    /// <summary>Powers all machines on. Under Pacemaker and in a comparison, waits until all have joined.</summary>
    public void Boot()
    {
        Loop.RestartClock();
        foreach (var node in Nodes) PowerOn(node.Id);
        if (IsRecording || Pacemaker is not null)
        {
            Loop.Run(() => Rest.IsAtRest || IsAnyDaemonDown() || Loop.Now > JoinTimeout, Check, Truth.Observed);
            if (!Rest.IsAtRest || IsAnyDaemonDown())
                throw new IOException("the nodes have formed no cluster; --logs DIR keeps their logs");
            // All nodes have joined, so give the cluster its resources. For Ocf, an empty change applies the scenario's
            // configuration, which ends StopAllResources.
            if (Pacemaker is not null) Pacemaker.Configure();
            else Changes.Apply(Cluster, new ClusterChange());
            Rest.RestartRestPeriod();
        }

        // The scenario's time begins now, after the boot.
        Loop.RestartClock();

        bool IsAnyDaemonDown() => Nodes.Any(node => node.DaemonProcessId == 0);
    }

    /// <summary>Polls the machines and the agents' calls. Returns true if anything has changed.</summary>
    public bool Check()
    {
        if (!IsRecording && Pacemaker is null) return Truth.Check();
        Calls.Refresh();
        // Use | and not ||, because every check must run.
        var hasPacemakerChanged = Pacemaker?.UpdateObservedState() ?? false;
        return hasPacemakerChanged | Truth.Check() | Rest.Update();
    }

    public bool IsPowered(string name) => Cluster.FindNode(name) is { } node && Nodes[node.Index].HasPower;

    /// <summary>Powers a machine on, boots it, and starts its daemon.</summary>
    public void PowerOn(NodeId id)
    {
        var node = this[id];
        if (node.HasPower) return;
        node.PowerOn();
        Truth.RecordPower(id, isOn: true);
        Report(id, new PowerChanged(IsOn: true, "is powered on"));
        StartDaemon(node);
    }

    public void CutPower(NodeId id, string reason)
    {
        var node = this[id];
        if (!node.HasPower) return;
        node.PowerOff();
        Truth.RecordPower(id, isOn: false);
        Report(node.Id, new PowerChanged(IsOn: false, reason));
    }

    public void Dispose()
    {
        _shutdown.Cancel();
        _switchServer.Dispose();
        Clients.Dispose();
        foreach (var node in Nodes) node.PowerOff();
        _children.Dispose();
    }

    public void StartDaemon(LabNode node)
    {
        if (!node.HasPower || node.DaemonProcessId != 0) return;
        File.Delete(node.ControlSocket);
        if (Pacemaker is not null)
        {
            Pacemaker.Start(node);
        }
        else
        {
            var arguments = $"node run --config {ClusterFileOf(node)} --node {node.Name} " +
                $"--data {node.DataDirectory} --socket {node.ControlSocket} " +
                $"--agents {Agents.Root} --fence-agents {Agents.FenceFolder} --log-format {LogFormat}";
            node.StartDaemon(node.Installed.NodeCommand(arguments));
        }

        Truth.MarkHealthy(node.Id);
        Report(node.Id, new DaemonChanged(IsRunning: true, $"starts its cluster process{node.RunningProgram.Remark}"));
        if (Pacemaker is null) _ = WatchAsync(node, node.Incarnation);
    }

    /// <summary>Returns a node's cluster file. Each has its own, because a node rewrites it after a change.</summary>
    public string ClusterFileOf(LabNode node) => Path.Combine(_folder, $"cluster-{node.Name}.yaml");

    /// <summary>
    /// Marks each node that is cut off from any other as troubled, and a fully connected node as healthy again if its
    /// daemon is running and not paused.
    /// </summary>
    private void OnCablesChanged()
    {
        foreach (var node in Nodes)
        {
            var isConnected = true;
            foreach (var other in Cluster.AllNodes) isConnected &= Network.Cables.AreConnected(node.Id, other);
            if (!isConnected) Truth.MarkTroubled(node.Id);
            else if (node.DaemonProcessId != 0 && !node.IsPaused) Truth.MarkHealthy(node.Id);
        }
    }

    private void OnDaemonEnded(LabNode node)
    {
        if (!node.HasPower || node.DaemonProcessId != 0) return;
        Truth.RecordDaemonEnded(node.Id);
        // A negative code means that the daemon has been started again since, and that the exit code of that new
        // incarnation is not recorded yet.
        if (node.LastExitCode < 0) return;
        var reason = $"has its cluster process end with exit code {node.LastExitCode}";
        Report(node.Id, new DaemonChanged(IsRunning: false, reason));
    }

    /// <summary>
    /// Watches the status that the node reports, from when its socket accepts connections until this incarnation ends.
    /// </summary>
    private async Task WatchAsync(LabNode node, int incarnation)
    {
        try
        {
            while (IsSameIncarnation())
            {
                using var client = await ControlClient.ConnectAsync(node.ControlSocket, _shutdown.Token)
                    .ConfigureAwait(false);
                if (client is null)
                {
                    await Task.Delay(10, _shutdown.Token).ConfigureAwait(false);
                    continue;
                }

                await foreach (var status in client.WatchAsync(_shutdown.Token).ConfigureAwait(false))
                    Loop.Post(() =>
                    {
                        if (IsSameIncarnation()) Truth.RecordReport(node.Id, status);
                    });
            }
        }
        catch (Exception end) when (end is IOException or OperationCanceledException)
        {
            // The connection has ended. Reconnect, unless the node or the lab has ended too.
            if (!_shutdown.IsCancellationRequested && IsSameIncarnation())
                await WatchAsync(node, incarnation).ConfigureAwait(false);
        }

        bool IsSameIncarnation() => node.Incarnation == incarnation && node.DaemonProcessId != 0;
    }
}
