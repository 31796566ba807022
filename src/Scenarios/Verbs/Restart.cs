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

    internal static VerbKind Word { get; } = new(
        "restart", VerbFamily.Machines,
        """
        description: >-
          A clean stop and a start, as for an update: the resources move away, the node leaves and starts
          again. A node that is down is only started. One that is fenced before it has joined is powered on again.
        $ref: "#/definitions/target"
        examples:
          - {node: n1, down-for: 20s}
        """,
        (reading, value) => reading.Target(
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

    public override VerbKind Kind => Word;

    public override Lasting Lasts => Lasting.UntilBoot;

    /// <summary>
    /// The time after the start at which the step is done, even if the node is not a member. Zero means no limit.
    /// </summary>
    internal TimeSpan JoinTimeout { get; init; }

    internal override IReadOnlyList<Act> Needs => [Act.KillProcess, Act.SwitchPower, Act.Command];

    internal override YamlNode Write(StepWriter steps) =>
        steps.Node(Nodes).AddSpan("down-for", DownFor).AddTime("join-timeout", JoinTimeout).Mapping;

    internal override IReadOnlyList<Verb> Decide(NodeChooser choose) => choose.EachDown(
        choose.Up(Nodes), DownFor,
        (nodes, down) => this with { Nodes = nodes, DownFor = down ?? SpanDistribution.Zero });

    internal override void Run(StepRun run, Action done)
    {
        var restarts = run.Decide(this).Actions.OfType<Restart>().ToList();
        var open = restarts.Sum(restart => restart.Nodes.Named.Count);
        if (open == 0) done();
        foreach (var restart in restarts)
            foreach (var node in restart.Nodes.Named)
                Begin(run.Stage, node, restart.DownFor.First, () =>
                {
                    open--;
                    if (open == 0) done();
                });
    }

    /// <summary>
    /// Brings a node back, for example after fencing: powers it on, or starts its daemon if it has power.
    /// </summary>
    internal static void SwitchOn(IStage stage, NodeId node)
    {
        if (stage.Facts.HasPower(node)) stage.Acts.Start(node);
        else stage.Acts.GivePower(node);
    }

    private void Begin(IStage stage, NodeId node, TimeSpan downFor, Action done)
    {
        if (!stage.Facts.IsUp(node))
        {
            StartAgain(stage, node, TimeSpan.Zero, done);
            return;
        }

        var incarnation = stage.Acts.IncarnationOf(node);
        stage.Report(node, new LeaveWanted());
        stage.Acts.Command(OperatorAction.Leave, node, subject: 0);
        stage.When(() => stage.Acts.IncarnationOf(node) != incarnation, () => StartAgain(stage, node, downFor, done));
        stage.After(StopTimeout, () =>
        {
            if (stage.Acts.IncarnationOf(node) == incarnation)
                stage.Acts.Kill(node, "did not end in time and is killed");
        });
    }

    private void StartAgain(IStage stage, NodeId node, TimeSpan downFor, Action done)
    {
        var isOver = false;
        var offFor = OffAfterFencing;
        stage.After(downFor, Start);
        if (JoinTimeout > TimeSpan.Zero) stage.After(downFor + JoinTimeout, End);

        void Start()
        {
            if (isOver) return;
            SwitchOn(stage, node);
            // The node may be fenced while it boots, because the cluster must fence any node that it does not know to
            // be off. See the scenario a-restart-powers-on-a-node-that-is-fenced-while-it-boots.
            stage.When(() => isOver || IsMember(stage, node) || IsFencedOff(stage, node), () =>
            {
                if (IsFencedOff(stage, node)) StartLater();
                else End();
            });
        }

        // Wait longer the next time, since a second fencing shows that the device is slow. Interrupting each
        // confirmation would cause an endless loop. See the scenario
        // a-node-that-is-switched-on-too-early-is-fenced-once-more.
        void StartLater()
        {
            stage.After(offFor, Start);
            offFor = OffAfterFencing + stage.Cluster.LevelsOf(node).Select(each => each.Timeout).DefaultIfEmpty().Max();
        }

        void End()
        {
            if (isOver) return;
            isOver = true;
            done();
        }
    }

    private static bool IsFencedOff(IStage stage, NodeId node) =>
        stage.Facts.Fenced(node) && !stage.Facts.HasPower(node);

    private static bool IsMember(IStage stage, NodeId node)
    {
        // A remote node is in no view. It has quorum once it is attached.
        if (stage.Cluster.RemoteNodes.Contains(node)) return stage.Facts.Quorate(node);
        if (stage.Facts.ViewOf(node) is not { } view) return false;
        foreach (var other in stage.Cluster.MemberNodes)
            if (stage.Acts.IsHealthy(other) && stage.Acts.Cables.AreConnected(node, other) && !view.Contains(other))
                return false;
        return true;
    }
}
