using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// A verb that stops a node cleanly (its resources move away and it leaves), and starts it after
/// <paramref name="DownFor"/>. A node that is already down is only started. The step is done when the node is a member
/// again.
/// </summary>
public sealed record Restart(NodeSelector Nodes, SpanDistribution DownFor) : Verb
{
    private static readonly SpanDistribution DefaultDownFor = SpanDistribution.Fixed(TimeSpan.FromSeconds(1));

    /// <summary>
    /// The time after which a service manager kills a daemon that was asked to stop (TimeoutStopSec).
    /// </summary>
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(90);

    /// <summary>
    /// How long a fenced node is left off. Fencing counts only if the device still finds the node off when it is
    /// queried afterwards.
    /// </summary>
    private static readonly TimeSpan OffAfterFencing = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Declares the verb: its name, its schema in YAML, its parser, and how a swarm draws it as a random fault.
    /// </summary>
    internal static VerbKind Definition { get; } = new(
        "restart", VerbFamily.Machines,
        """
        description: >-
          A clean stop and a start, as for an update: the resources move away, the node leaves and starts
          again. A node that is down is only started. One that is fenced before it has joined is powered on again.
        $ref: "#/definitions/target"
        examples:
          - {node: n1, down-for: 20s}
        """,
        (reading, value) => reading.ReadNodesOrMapping(
            value, (nodes, restart) => new Restart(nodes, reading.ReadDownFor(restart) ?? DefaultDownFor)
            {
                JoinTimeout = reading.Values.Time(restart?.Get("join-timeout"), "'join-timeout'", TimeSpan.Zero),
            }))
    {
        For = UseOfFor.DownFor,
        Faults =
        [
            new(
                "restart",
                "A clean stop and a start.",
                Weight: 3,
                ChaosNeeds.Nodes,
                IsSafe: true,
                verb => verb is Restart,
                draw => new(new Restart(draw.Node, draw.DownFor(leastMs: 100, mostMs: 10_000)), For: null)),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilBoot;

    /// <summary>
    /// The time after the start at which the step is done, even if the node is not a member. Zero means no limit.
    /// </summary>
    internal TimeSpan JoinTimeout { get; init; }

    internal override IReadOnlyList<Act> RequiredOperations => [Act.KillProcess, Act.SwitchPower, Act.Command];

    internal override YamlNode Write(StepWriter steps) =>
        steps.CreateNodeMapping(Nodes).AddSpan("down-for", DownFor).AddTime("join-timeout", JoinTimeout).Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) => resolver.CreateVerbsWithDowntime(
        resolver.ResolveRunning(Nodes), DownFor,
        (nodes, down) => this with { Nodes = nodes, DownFor = down ?? SpanDistribution.Zero });

    internal override void Run(StepExecution run, Action onDone)
    {
        // Resolve makes the random choices. Each resulting verb names its nodes, and has the downtime DownFor.First.
        var restarts = run.Resolve(this).Actions.OfType<Restart>().ToList();
        var pendingNodeCount = restarts.Sum(restart => restart.Nodes.Named.Count);
        if (pendingNodeCount == 0) onDone();
        foreach (var restart in restarts)
            foreach (var node in restart.Nodes.Named)
                RestartNode(run.Host, node, restart.DownFor.First, () =>
                {
                    pendingNodeCount--;
                    if (pendingNodeCount == 0) onDone();
                });
    }

    /// <summary>
    /// Brings a node back, for example after fencing: powers it on, or starts its daemon if it has power.
    /// </summary>
    internal static void PowerOnOrStart(IScenarioHost host, NodeId node)
    {
        if (host.Facts.HasPower(node)) host.Injector.Start(node);
        else host.Injector.PowerOn(node);
    }

    private void RestartNode(IScenarioHost host, NodeId node, TimeSpan downFor, Action done)
    {
        if (!host.Facts.IsUp(node))
        {
            StartAgain(host, node, TimeSpan.Zero, done);
            return;
        }

        var incarnation = host.Injector.GetIncarnation(node);
        host.Report(node, new LeaveWanted());
        host.Injector.SendCommand(OperatorAction.Leave, node, subject: 0);
        // The incarnation number changes as soon as the daemon ends.
        host.RunWhen(
            () => host.Injector.GetIncarnation(node) != incarnation, () => StartAgain(host, node, downFor, done));
        host.Schedule(StopTimeout, () =>
        {
            if (host.Injector.GetIncarnation(node) == incarnation)
                host.Injector.Kill(node, "did not end in time and is killed");
        });
    }

    /// <summary>
    /// Starts the node after <paramref name="downFor"/>. Calls <paramref name="done"/> once, when the node has rejoined
    /// or <see cref="JoinTimeout"/> has passed.
    /// </summary>
    private void StartAgain(IScenarioHost host, NodeId node, TimeSpan downFor, Action done)
    {
        var isFinished = false;
        var powerOnDelay = OffAfterFencing;
        host.Schedule(downFor, Start);
        if (JoinTimeout > TimeSpan.Zero) host.Schedule(downFor + JoinTimeout, Finish);

        void Start()
        {
            if (isFinished) return;
            PowerOnOrStart(host, node);
            // The node may be fenced while it boots, because the cluster must fence any node that it does not know to
            // be off. See the scenario a-restart-powers-on-a-node-that-is-fenced-while-it-boots.
            host.RunWhen(() => isFinished || HasRejoined(host, node) || IsFencedOff(host, node), () =>
            {
                if (IsFencedOff(host, node)) PowerOnAfterFencing();
                else Finish();
            });
        }

        // Powers the fenced node on after a delay. If the node is fenced a second time, the device was probably still
        // confirming the first power-off. So later delays add the node's longest fencing timeout; otherwise the node
        // would be fenced endlessly. See the scenario a-node-that-is-switched-on-too-early-is-fenced-once-more.
        void PowerOnAfterFencing()
        {
            // The node may boot by itself and be fenced again meanwhile. That fencing gets its own delay
            // (scenario a-restart-waits-for-the-second-fencing-of-its-node).
            var hasBooted = false;
            host.RunWhen(() => isFinished || host.Facts.HasPower(node), () => hasBooted = true);
            host.Schedule(powerOnDelay, () =>
            {
                if (hasBooted && IsFencedOff(host, node)) PowerOnAfterFencing();
                else Start();
            });
            powerOnDelay =
                OffAfterFencing + host.Cluster.LevelsOf(node).Select(each => each.Timeout).DefaultIfEmpty().Max();
        }

        void Finish()
        {
            if (isFinished) return;
            isFinished = true;
            done();
        }
    }

    private static bool IsFencedOff(IScenarioHost host, NodeId node) =>
        host.Facts.Fenced(node) && !host.Facts.HasPower(node);

    /// <summary>Whether the node has rejoined: its view contains every healthy member that it can reach.</summary>
    private static bool HasRejoined(IScenarioHost host, NodeId node)
    {
        // A remote node is in no view. It has quorum once it is attached.
        if (host.Cluster.RemoteNodes.Contains(node)) return host.Facts.Quorate(node);
        if (host.Facts.ViewOf(node) is not { } view) return false;
        foreach (var other in host.Cluster.MemberNodes)
            if (host.Injector.IsHealthy(other) && host.Injector.Cables.AreConnected(node, other)
                && !view.Contains(other))
                return false;
        return true;
    }
}
