using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>One step of a schedule.</summary>
/// <param name="Resource">The resource index; -1 for a pseudo-action, which no node executes.</param>
/// <param name="Node">The node that executes the step.</param>
/// <param name="Action">The agent action to run.</param>
/// <param name="After">The positions of the steps that must come first.</param>
internal readonly record struct ScheduledStep(int Resource, NodeId Node, AgentAction Action, int[] After);

/// <summary>
/// The scheduler's result: where each resource belongs, the steps that lead there, and the reasons recorded on the way
/// (paper 4.4.5). It is a pure function of its input, computed by scoring the nodes, placing the resources, building
/// the action graph and sorting it. Explanations read their reasons from here, and never derive them again.
/// </summary>
/// <remarks>
/// A "role" is a resource either as active in any way, or as promoted (<see cref="ResourceRole"/>). A "dynamic score"
/// is a ban or a preference that comes from the current situation. <see cref="Create"/> works in layers, each of which
/// calls the next one, possibly several times:
/// <list type="number">
/// <item><see cref="Create"/> bans moves that would undo themselves.</item>
/// <item><see cref="ComputeWithSearch"/> looks for a better placement if a role that should run stays down.</item>
/// <item><see cref="ComputeWithAvoidances"/> drives resources off nodes where they keep failing, if harmless.</item>
/// <item><see cref="Compute"/> replaces live migrations that would deadlock by a stop and a start.</item>
/// <item>The constructor runs Pacemaker's scheduling rules once.</item>
/// </list>
/// </remarks>
internal sealed class ClusterSchedule
{
    private readonly InitialStateBuilder _stateBuilder;
    private readonly Transition _transition;
    private readonly OwnPreference[] _preferences;

    // By the index of the role: where it is active after all steps.
    private readonly NodeSet[] _finalNodes;
    private ILookup<int, Instance>? _instances;

    /// <summary>
    /// Runs the scheduler once. <paramref name="nonMigratingGroups"/> has the indexes of the groups that must not
    /// migrate live.
    /// </summary>
    private ClusterSchedule(PlanningInput input, List<int> nonMigratingGroups, IEnumerable<DynamicScore> dynamicScores)
    {
        Input = input;
        _stateBuilder = new InitialStateBuilder(input, input.BuildSchedulerInput(nonMigratingGroups, dynamicScores));

        // Score the nodes, and place the resources.
        new Preferences(State).Apply();
        new TicketRules(State).Apply();
        _preferences = OwnPreference.ReadAll(State, Model);
        new Placement(State).PlaceAll();

        // Build the graph of the actions that lead to that placement, and sort it into execution order.
        _transition = new Transition(State);
        _transition.ResolveSteps(
            Model.Orders.All is [] ? null : new DependentRestarts(Model.Orders, Instances, _transition));
        Steps = Array.ConvertAll(ExecutionOrder.Sort(_transition.Graph), step =>
            step is { IsPseudo: false, Action: { } action, Instance: { } instance, Node: { } node }
                ? new ScheduledStep(
                    instance.Definition.Index, Model.GetNodeId(node), action, step.GetPredecessorExecutionIndexes())
                : new ScheduledStep(
                    Resource: -1, Node: default, Action: default, step.GetPredecessorExecutionIndexes()));

        // Record where each role ends up. Each resource has two roles: started and promoted.
        _finalNodes = new NodeSet[2 * Model.ComponentByResource.Length];
        foreach (var instance in State.Primitives)
        {
            var role = new ResourceRole(instance.Definition.Index);
            foreach (var node in _transition.GetFinalActiveNodes(instance))
                _finalNodes[role.Index] += Model.GetNodeId(node);
            foreach (var node in _transition.GetFinalPromotedNodes(instance))
                _finalNodes[(role with { IsPromoted = true }).Index] += Model.GetNodeId(node);
        }
    }

    public PlanningInput Input { get; }

    public ClusterState State => _stateBuilder.State;

    /// <summary>The steps in execution order: each comes after those that it waits for.</summary>
    public ScheduledStep[] Steps { get; }

    private SchedulerModel Model => Input.Model;

    /// <summary>
    /// The schedule by Pacemaker's rules, if <see cref="PlacementOptimizer"/> has replaced it with this one; otherwise
    /// null.
    /// </summary>
    private ClusterSchedule? Original { get; set; }

    /// <summary>By resource index: the scheduler's instances of that resource, of which a clone has several.</summary>
    private ILookup<int, Instance> Instances => _instances ??= State.Primitives.ToLookup(each => each.Definition.Index);

    /// <summary>By group index: the bans and preferences that the current situation adds.</summary>
    private ILookup<int, DynamicScore> DynamicScores => field ??= Input.DynamicScores.ToLookup(each => each.Group);

    /// <summary>Computes the schedule, and again with additional bans if a move in it would undo itself.</summary>
    public static ClusterSchedule Create(PlanningInput input)
    {
        var schedule = ComputeWithSearch(input, input.DynamicScores);
        var bans = MoveLoopGuard.FindBansForVanishingScores(schedule, Predict);
        if (bans.Count > 0) return ComputeWith(bans);
        bans = MoveLoopGuard.FindBansForFinalState(schedule, Predict);
        if (bans.Count == 0) return schedule;

        // The bans may stop a resource instead of keeping it in place. Then it moves once more, and stays there.
        var guarded = ComputeWith(bans);
        return bans.TrueForAll(guarded.KeepsInPlace) ? guarded : schedule;

        ClusterSchedule ComputeWith(List<DynamicScore> additionalScores) =>
            ComputeWithSearch(input, input.DynamicScores.Concat(additionalScores).ToList());

        static ClusterSchedule Predict(PlanningInput next) => ComputeWithSearch(next, next.DynamicScores);
    }

    /// <summary>Whether the role to which the ban applies stays on all nodes on which it runs now.</summary>
    private bool KeepsInPlace(DynamicScore ban)
    {
        var role = new ResourceRole(Model.Groups[ban.Group].Members[0].Index, IsPromoted: ban.Role == Role.Promoted);
        return GetFinalNodes(role).Contains(Input.RunningOn(role));
    }

    /// <summary>Computes a schedule, and then searches for a placement in which more of the wanted roles run.</summary>
    private static ClusterSchedule ComputeWithSearch(PlanningInput input, List<DynamicScore> dynamicScores)
    {
        var (original, appliedScores) = ComputeWithAvoidances(input, dynamicScores);
        var better = PlacementOptimizer.Optimize(original, bans => Compute(input, appliedScores.Concat(bans)));
        if (better != original) better.Original = original;
        return better;
    }

    /// <summary>
    /// Computes a schedule with only the harmless avoidances. An avoidance is the score that drives a service off a
    /// node where it keeps failing. It is harmful if the service, or a related resource, would then run on fewer nodes,
    /// because a service that restarts often is better than none (scenario
    /// a-unit-that-keeps-dying-stays-if-it-has-no-other-node). To find out, the schedule is computed with and without.
    /// </summary>
    /// <returns>The schedule, and the dynamic scores that it has applied.</returns>
    private static (ClusterSchedule, List<DynamicScore>) ComputeWithAvoidances(
        PlanningInput input, List<DynamicScore> dynamicScores)
    {
        var withAvoidances = Compute(input, dynamicScores);
        if (!dynamicScores.Exists(IsAvoidance)) return (withAvoidances, dynamicScores);

        var otherScores = dynamicScores.FindAll(static each => !IsAvoidance(each));
        var withoutAvoidances = Compute(input, otherScores);
        var rootByResource = input.Model.ComponentByResource;
        // The sets of related resources that would run on fewer nodes because of an avoidance. Each set is identified
        // by its root, which is its lowest resource index.
        int[] harmedRoots =
        [
            .. from resource in Enumerable.Range(0, rootByResource.Length)
               let countWith = withAvoidances.GetFinalActiveNodes(resource).Count
               let countWithout = withoutAvoidances.GetFinalActiveNodes(resource).Count
               where countWith < countWithout
               select rootByResource[resource],
        ];
        var harmlessScores = dynamicScores.FindAll(each =>
            !IsAvoidance(each)
                || !harmedRoots.Contains(rootByResource[input.Model.Groups[each.Group].Members[0].Index]));
        // Reuse one of the two schedules if all of the avoidances are harmless, or none is.
        if (harmlessScores.Count == dynamicScores.Count) return (withAvoidances, dynamicScores);
        return harmlessScores.Count == otherScores.Count
            ? (withoutAvoidances, otherScores)
            : (Compute(input, harmlessScores), harmlessScores);

        static bool IsAvoidance(DynamicScore score) => score.Reason.Kind == ReasonKind.RepeatedFailures;
    }

    private static ClusterSchedule Compute(PlanningInput input, IEnumerable<DynamicScore> dynamicScores)
    {
        // A group whose live migration would deadlock is stopped and started instead. Repeat until no deadlock is left.
        List<int> nonMigratingGroups = [];
        while (true)
        {
            var schedule = new ClusterSchedule(input, nonMigratingGroups, dynamicScores);
            if (MigrationDeadlock.FindDeadlockedGroup(input, schedule.Steps) is not { } deadlockedGroup)
                return schedule;
            Invariant.That(!nonMigratingGroups.Contains(deadlockedGroup.Index));
            nonMigratingGroups.Add(deadlockedGroup.Index);
        }
    }

    /// <summary>Where the resource is active after all steps.</summary>
    public NodeSet GetFinalActiveNodes(int resource) => GetFinalNodes(new ResourceRole(resource));

    public NodeSet GetFinalNodes(ResourceRole role) => _finalNodes[role.Index];

    public OwnPreference GetOwnPreference(int resource) => _preferences[resource];

    /// <summary>What locations and commands add to the promotion score of the resource on that node.</summary>
    /// <remarks>Only the resource's first instance is consulted.</remarks>
    public int GetPromotionPreference(int resource, NodeId node) => Instances[resource].Take(1)
        .SelectMany(each => each.PromotionPreferences)
        .Where(each => Model.GetNodeId(each.Node) == node)
        .Aggregate(0, (sum, each) => Score.Add(sum, each.Score));

    /// <summary>
    /// Returns the nodes on which a failure or a lost ticket freezes the resource, so that nothing may start after it.
    /// </summary>
    public NodeSet GetBlockedNodes(int resource) => Instances[resource]
        .Where(each => each.IsBlocked || each.IsFrozen)
        .SelectMany(each => each.RunningOn)
        .Aggregate(NodeSet.Empty, (nodes, node) => nodes + Model.GetNodeId(node));

    public bool HaveSameAttribute(NodeId first, NodeId second, string attribute) =>
        ColocationScores.HaveSameAttribute(_stateBuilder.GetNode(first), _stateBuilder.GetNode(second), attribute);

    /// <summary>
    /// Returns the group's score on the node. For a clone, that is the highest score of any instance.
    /// </summary>
    public int GetScore(ResourceGroup group, NodeId node) =>
        Instances[group.Members[0].Index].Max(each => each.Scores[_stateBuilder.GetNode(node).Index]);

    /// <summary>What keeps the group, or an enabled member of it, from the node; none if it could run there.</summary>
    public Reason GetBanReason(ResourceGroup group, NodeId node) =>
        GetBanReasonIfAvailable(group, node).OrHigherPrecedence(new(Input.Nodes[node.Index].Ban));

    /// <summary>Returns what would keep the group from the node even if the node were available.</summary>
    public Reason GetBanReasonIfAvailable(ResourceGroup group, NodeId node)
    {
        var banReason = default(Reason);
        // Check the enabled members, or the first one if none is enabled. Skip a member that will run on the node.
        var checkedMemberCount = Math.Max(1, Input.Groups[group.Index].EnabledMembers);
        foreach (var member in group.Members.Take(checkedMemberCount))
        foreach (var instance in GetFinalActiveNodes(member.Index).Contains(node) ? [] : Instances[member.Index])
        {
            // A ban caused by sibling members or instances is worth reporting only if the resource has no node at all.
            var ban = instance.GetBanReason(_stateBuilder.GetNode(node));
            var isDown = GetFinalActiveNodes(member.Index).IsEmpty;
            var shouldRunButIsDown = isDown && Input.Groups[group.Index].StopReason == ReasonKind.None;
            if (ban.Kind != ReasonKind.Sibling || shouldRunButIsDown) banReason = banReason.OrHigherPrecedence(ban);
            // A fixed step only shows the current state and is never executed, so it does not count as a start.
            var start = _transition.Steps.GetSteps(instance).Start;
            if (start is { IsPossible: false, IsFixed: false, Node: { } startNode }
                && (isDown || Model.GetNodeId(startNode) == node))
            {
                // The start is impossible, because a prerequisite cannot run or the orders form a cycle.
                Reason obstacle =
                    start.Cause is { } cause
                        ? new(ReasonKind.Prerequisite, GetResourceId(cause))
                        : new(ReasonKind.Cycle);
                banReason = banReason.OrHigherPrecedence(obstacle);
            }
        }

        // The optimizer enforces its placement by banning every other node, with the reason Reconsidered. That says
        // nothing to a user, so prefer the reason from the original schedule if there is one.
        return banReason.Kind == ReasonKind.Reconsidered
            && Original?.GetBanReasonIfAvailable(group, node) is { Exists: true } originalBan
            ? originalBan
            : banReason;
    }

    /// <summary>Whether a preference of that kind has drawn the group to the node.</summary>
    public bool HasPreference(ReasonKind kind, ResourceGroup group, NodeId node) =>
        DynamicScores[group.Index].Any(each => each.Reason.Kind == kind && each.Nodes.Contains(node));

    /// <summary>Why a resource is stopped, demoted or migrated on that node.</summary>
    public Reason GetStopReason(int resource, NodeId node)
    {
        var group = Model.GroupOf(resource);
        var schedulerNode = _stateBuilder.GetNode(node);
        var groupInput = Input.Groups[group.Index];
        foreach (var member in group.Members)
            if (Input[member.Index, node].StopReason is not ReasonKind.None and var memberStopReason)
                return new(memberStopReason, member.Id);
        // The second argument of a reason is its subject in the text that operators see. "it" is the whole group.
        if (groupInput.StopReason != ReasonKind.None) return new(groupInput.StopReason, "it");
        // The first disabled member of a group stops itself and all later members.
        if (group.Members.ElementAtOrDefault(groupInput.EnabledMembers) is { } disabled && disabled.Index <= resource)
            return new(ReasonKind.Disabled, disabled.Id);
        // No scheduled instance runs on the node, so what runs there is a leftover that only needs a stop.
        if (Instances[resource].FirstOrDefault(each => each.RunningOn.Contains(schedulerNode)) is not { } instance)
            return new(ReasonKind.Leftover);
        if (instance is { RunningOn.Length: > 1, PartialMigration: null }) return new(ReasonKind.RunsTwice);
        // The instance leaves the node, either because it is banned there or because it is drawn elsewhere.
        if (instance.Target != schedulerNode)
            return GetBanReason(group, node) is { Exists: true } ban
                ? ban
                : GetMoveReason(instance.Target, group, node);

        // The instance stays on this node, so it is restarted or demoted.
        var steps = _transition.Steps.GetSteps(instance);
        var step = steps.FindStopOn(schedulerNode) is { IsPlanned: true } stop ? stop : steps.Demotes.FirstOrDefault();
        if (step?.Cause is { } cause) return new(ReasonKind.Dependency, GetResourceId(cause));
        if (step?.Action != AgentAction.Demote) return new(ReasonKind.Restart, instance.Definition.Id);
        return GetDemotionReason(instance, schedulerNode, group, node);
    }

    private Reason GetDemotionReason(Instance instance, Node schedulerNode, ResourceGroup group, NodeId node)
    {
        foreach (var (preferenceNode, score, reason) in instance.PromotionPreferences)
            if (preferenceNode == schedulerNode && score <= Score.MinusInfinity)
                return reason;
        // The successor is an instance of the same clone that is newly promoted on another node.
        var successor = instance.Root.Primitives.FirstOrDefault(
            each => each.NextRole == Role.Promoted && each.Target != schedulerNode && each.Role != Role.Promoted);
        if (successor is null) return new(ReasonKind.NotPromotable);
        return GetMoveReason(successor.Target, group, node);
    }

    /// <summary>Explains why the group goes to <paramref name="target"/>, which is null if it goes nowhere.</summary>
    private Reason GetMoveReason(Node? target, ResourceGroup group, NodeId currentNode)
    {
        // Surplus: the clone has enough instances on other nodes.
        if (target is null) return new(ReasonKind.Surplus);
        if (HasPreference(ReasonKind.Move, group, Model.GetNodeId(target))) return new(ReasonKind.Move, target.Name);
        // An unsteady node is degraded, has a full disk or was often fenced. A preference of the kind Unsteady draws
        // the group to the nodes that are not unsteady, so the node that lacks the preference is the unsteady one.
        var leavesUnsteadyNode = HasPreference(ReasonKind.Unsteady, group, Model.GetNodeId(target))
            && !HasPreference(ReasonKind.Unsteady, group, currentNode);
        if (leavesUnsteadyNode) return new(ReasonKind.Unsteady, Model.Cluster.NameOf(currentNode));
        return new(ReasonKind.BetterScore, target.Name);
    }

    /// <summary>Returns the id that users know: for a clone, the id of the resource inside it.</summary>
    private static string GetResourceId(Instance resource) =>
        (resource.CloneSettings is null ? resource : resource.Children[0]).Definition.Id;
}
