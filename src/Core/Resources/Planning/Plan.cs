using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>What the coordinator should do in a situation, and for each group what keeps it from running.</summary>
public sealed class Plan(int groups)
{
    // Outlasts Clear, because its schedule may hold for the next plan too.
    private ScheduledPlan? _lastScheduled;

    public List<PlannedAction> Actions { get; } = [];

    /// <summary>Nodes to be fenced.</summary>
    public NodeSet Fence { get; set; }

    /// <summary>
    /// Nodes outside the view that may still run something: what they may run is not started elsewhere.
    /// </summary>
    public NodeSet NotKnownOff { get; set; }

    /// <summary>Those of them that were never seen and are given time to show up.</summary>
    public NodeSet AwaitedUnseen { get; set; }

    /// <summary>Those of them that have detached, and whose resources are still to be left alone.</summary>
    internal NodeSet Spared { get; set; }

    public Obstacle[] Obstacles { get; } = new Obstacle[groups];

    public NodeId?[] Targets { get; } = new NodeId?[groups];

    /// <summary>Null where there is nothing to schedule yet.</summary>
    internal ScheduledPlan? Scheduled { get; private set; }

    internal Losses Losses => new(Fence, NotKnownOff, Spared);

    /// <summary>Only a plan with a schedule has actions, or an obstacle that is a matter of placement.</summary>
    internal Explanations Why => Scheduled?.Why ?? throw new InvariantViolation("nothing is scheduled");

    /// <summary>Begins anew: a coordinator has one plan for its incarnation.</summary>
    public void Clear()
    {
        Scheduled = null;
        Actions.Clear();
        Fence = NotKnownOff = AwaitedUnseen = Spared = NodeSet.Empty;
        Array.Clear(Obstacles);
        Array.Clear(Targets);
    }

    internal void Schedule(in Situation situation)
    {
        Invariant.That(Scheduled is null && Actions.Count == 0);
        Scheduled = _lastScheduled ??= new ScheduledPlan(situation, this);
        Scheduled.Begin(situation);
    }

    public void Block(Obstacle obstacle) => Array.Fill(Obstacles, obstacle);

    /// <summary>Nothing to do now, and nothing that is only a matter of waiting.</summary>
    public bool IsSettled => Actions.Count == 0 && (Fence | (NotKnownOff - Spared)).IsEmpty
        && !Array.Exists(Obstacles, obstacle => obstacle.IsPassing);
}
