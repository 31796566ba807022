using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The result of the <see cref="Planner"/>: the actions that the coordinator should order now, the nodes to fence, and
/// for each resource group the obstacle that keeps it from running.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Plan(int groups)
{
    // The executor that Scheduled refers to. Clear keeps it, because its schedule may still be valid for the next plan.
    private ScheduleExecutor? _reusableExecutor;

    /// <summary>The resource actions that may be ordered now.</summary>
    public List<PlannedAction> Actions { get; } = [];

    /// <summary>Nodes to be fenced.</summary>
    public NodeSet Fence { get; set; }

    /// <summary>
    /// Nodes outside the view that may still run resources. Those resources are not started elsewhere.
    /// </summary>
    public NodeSet NotKnownOff { get; set; }

    /// <summary>The nodes of <c>NotKnownOff</c> that were never seen, and still get time to join.</summary>
    public NodeSet AwaitedUnseen { get; set; }

    /// <summary>
    /// The nodes of <c>NotKnownOff</c> that have detached, and whose resources are still to be left alone.
    /// </summary>
    internal NodeSet SparedNodes { get; set; }

    /// <summary>By group index: what keeps the group from running.</summary>
    public Obstacle[] Obstacles { get; } = new Obstacle[groups];

    /// <summary>By group: the node on which the plan places it; null for none.</summary>
    public NodeId?[] Targets { get; } = new NodeId?[groups];

    /// <summary>
    /// Computes the schedule, that is, all the steps to the desired placement, and picks this plan's actions from it.
    /// Null while quorum, the members' reports or the cluster state are missing.
    /// </summary>
    internal ScheduleExecutor? Executor { get; private set; }

    internal LostNodes Losses => new(Fence, NotKnownOff, SparedNodes);

    /// <summary>
    /// The explanations of the schedule. Only a plan with a schedule has actions or placement obstacles to explain.
    /// </summary>
    internal ScheduleExplainer Explanations =>
        Executor?.Explanations ?? throw new InvariantViolation("nothing is scheduled");

    /// <summary>Resets the plan for reuse. A coordinator keeps one plan object for its whole incarnation.</summary>
    public void Clear()
    {
        Executor = null;
        Actions.Clear();
        Fence = NodeSet.Empty;
        NotKnownOff = NodeSet.Empty;
        AwaitedUnseen = NodeSet.Empty;
        SparedNodes = NodeSet.Empty;
        Array.Clear(Obstacles);
        Array.Clear(Targets);
    }

    /// <summary>Fills in the actions, targets and obstacles from a schedule for the situation.</summary>
    internal void Schedule(in Situation situation)
    {
        Invariant.That(Executor is null && Actions.Count == 0);
        _reusableExecutor ??= new ScheduleExecutor(situation, this);
        Executor = _reusableExecutor;
        Executor.BeginPlan(situation);
    }

    /// <summary>Sets the same obstacle for every group.</summary>
    public void Block(Obstacle obstacle) => Array.Fill(Obstacles, obstacle);

    /// <summary>Whether there is nothing to do now, and no temporary obstacle to wait for.</summary>
    public bool IsSettled => Actions.Count == 0
        && (Fence | (NotKnownOff - SparedNodes)).IsEmpty
        && !Array.Exists(Obstacles, obstacle => obstacle.IsPassing);
}
