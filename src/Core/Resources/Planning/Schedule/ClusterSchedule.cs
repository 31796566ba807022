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
/// This folder computes the schedule of a running cluster. <c>ClusterSchedule</c> runs placement and ordering. If a
/// wanted role stays down, <c>BetterPlacement</c> tries a <c>PlacementSearch</c>. <c>MigrationDeadlock</c> and
/// <c>VanishingScores</c> find moves that could never begin or would undo themselves.
/// </remarks>
internal sealed class ClusterSchedule
{
    private readonly InitialState _initial;
    private readonly Transition _transition;
    private readonly OwnPreference[] _preferences;

    // By the index of the role: where it is active after all steps.
    private readonly NodeSet[] _nodesAfter;
    private ILookup<int, Instance>? _instances;

    /// <summary>
    /// Runs the scheduler once. <paramref name="grounded"/> has the indexes of the groups that must not migrate live.
    /// </summary>
    private ClusterSchedule(PlanningInput input, List<int> grounded, IEnumerable<Wish> intents)
    {
        Input = input;
        _initial = new InitialState(input, input.Configuration(grounded, intents));
        new Preferences(State).Apply();
        new TicketRules(State).Apply();
        _preferences = OwnPreference.Read(State, Model);
        new Placement(State).PlaceAll();
        _transition = new Transition(State);
        _transition.Settle(Model.Orders.All is [] ? null : new UserRestarts(Model.Orders, Instances, _transition));
        Steps = Array.ConvertAll(ExecutionOrder.Of(_transition.Graph), step =>
            step is { IsPseudo: false, Action: { } action, Instance: { } instance, Node: { } node }
                ? new ScheduledStep(instance.Definition.Index, Model.IdOf(node), action, step.PlacesBefore())
                : new ScheduledStep(Resource: -1, Node: default, Action: default, step.PlacesBefore()));
        // Each resource has two roles: started and promoted.
        _nodesAfter = new NodeSet[2 * Model.Related.Length];
        foreach (var instance in State.Primitives)
        {
            var role = new ResourceRole(instance.Definition.Index);
            foreach (var node in _transition.NodesAfter(instance)) _nodesAfter[role.Index] += Model.IdOf(node);
            foreach (var node in _transition.PromotedAfter(instance))
                _nodesAfter[(role with { IsPromoted = true }).Index] += Model.IdOf(node);
        }
    }

    public PlanningInput Input { get; }

    public ClusterState State => _initial.State;

    /// <summary>The steps in execution order: each comes after those that it waits for.</summary>
    public ScheduledStep[] Steps { get; }

    private SchedulerModel Model => Input.Model;

    /// <summary>The schedule by Pacemaker's rules, if this one is a <see cref="BetterPlacement"/>.</summary>
    private ClusterSchedule? Original { get; set; }

    private ILookup<int, Instance> Instances => _instances ??= State.Primitives.ToLookup(each => each.Definition.Index);

    private ILookup<int, Wish> DynamicScores => field ??= Input.DynamicScores.ToLookup(each => each.Group);

    /// <summary>Computes the schedule, and again with additional bans if a move in it would undo itself.</summary>
    public static ClusterSchedule Of(PlanningInput input)
    {
        var schedule = ComputeWithSearch(input, input.DynamicScores);
        var bans = VanishingScores.FindBans(schedule, next => ComputeWithSearch(next, next.DynamicScores));
        return bans.Count == 0 ? schedule : ComputeWithSearch(input, input.DynamicScores.Concat(bans).ToList());
    }

    private static ClusterSchedule ComputeWithSearch(PlanningInput input, List<Wish> all)
    {
        var (original, intents) = ComputeWithAvoidances(input, all);
        var better = BetterPlacement.Find(original, bans => Compute(input, intents.Concat(bans)));
        if (better != original) better.Original = original;
        return better;
    }

    /// <summary>
    /// Computes a schedule in which a service leaves a node where it keeps failing only if that stops neither it nor a
    /// related resource. A service that restarts often is better than none (scenario
    /// a-unit-that-keeps-dying-stays-if-it-has-no-other-node). An avoidance is the score that drives it off that node.
    /// </summary>
    /// <returns>The schedule, and the dynamic scores that it has applied.</returns>
    private static (ClusterSchedule, List<Wish>) ComputeWithAvoidances(PlanningInput input, List<Wish> intents)
    {
        var avoiding = Compute(input, intents);
        if (!intents.Exists(IsAvoidance)) return (avoiding, intents);

        var others = intents.FindAll(static each => !IsAvoidance(each));
        var staying = Compute(input, others);
        var related = input.Model.Related;
        // The sets of related resources that would run on fewer nodes because of an avoidance.
        int[] harmed =
        [
            .. from resource in Enumerable.Range(0, related.Length)
               where avoiding.ActiveOn(resource).Count < staying.ActiveOn(resource).Count
               select related[resource],
        ];
        var harmless = intents.FindAll(each =>
            !IsAvoidance(each) || !harmed.Contains(related[input.Model.Groups[each.Group].Members[0].Index]));
        if (harmless.Count == intents.Count) return (avoiding, intents);
        return harmless.Count == others.Count ? (staying, others) : (Compute(input, harmless), harmless);

        static bool IsAvoidance(Wish intent) => intent.Reason.Kind == ReasonKind.RepeatedFailures;
    }

    private static ClusterSchedule Compute(PlanningInput input, IEnumerable<Wish> intents)
    {
        // A group whose live migration would deadlock is stopped and started instead. Repeat until no deadlock is left.
        List<int> grounded = [];
        while (true)
        {
            var schedule = new ClusterSchedule(input, grounded, intents);
            if (MigrationDeadlock.Find(input, schedule.Steps) is not { } stuck) return schedule;
            Invariant.That(!grounded.Contains(stuck.Index));
            grounded.Add(stuck.Index);
        }
    }

    /// <summary>Where the resource is active after all steps.</summary>
    public NodeSet ActiveOn(int resource) => NodesAfter(new ResourceRole(resource));

    public NodeSet NodesAfter(ResourceRole role) => _nodesAfter[role.Index];

    public OwnPreference PreferenceOf(int resource) => _preferences[resource];

    /// <summary>What locations and commands add to the promotion score of the resource on that node.</summary>
    public int PromotionPreferenceOn(int resource, NodeId node) => Instances[resource].Take(1)
        .SelectMany(each => each.PromotionPreferences)
        .Where(each => Model.IdOf(each.Node) == node)
        .Aggregate(0, (sum, each) => Score.Add(sum, each.Score));

    /// <summary>
    /// Returns the nodes on which a failure or a lost ticket freezes the resource, so that nothing may start after it.
    /// </summary>
    public NodeSet BlockedOn(int resource) => Instances[resource]
        .Where(each => each.IsBlocked || each.IsFrozen)
        .SelectMany(each => each.RunningOn)
        .Aggregate(NodeSet.Empty, (nodes, node) => nodes + Model.IdOf(node));

    public bool AreAlike(NodeId one, NodeId other, string attribute) =>
        ColocationScores.AreAlike(_initial.NodeOf(one), _initial.NodeOf(other), attribute);

    /// <summary>
    /// Returns the group's score on the node. For a clone, that is the highest score of any instance.
    /// </summary>
    public int ScoreOn(ResourceGroup group, NodeId node) =>
        Instances[group.Members[0].Index].Max(each => each.Scores[_initial.NodeOf(node).Index]);

    /// <summary>What keeps the group, or an enabled member of it, from the node; none if it could run there.</summary>
    public Reason BanOn(ResourceGroup group, NodeId node) => OwnBanOn(group, node).Or(new(Input.Nodes[node.Index].Ban));

    /// <summary>Returns what would keep the group from the node even if the node were available.</summary>
    public Reason OwnBanOn(ResourceGroup group, NodeId node)
    {
        var found = default(Reason);
        foreach (var member in group.Members.Take(Math.Max(1, Input.Groups[group.Index].EnabledMembers)))
        foreach (var instance in ActiveOn(member.Index).Contains(node) ? [] : Instances[member.Index])
        {
            // A ban caused by sibling members or instances is worth reporting only if the resource has no node at all.
            var ban = instance.BanOn(_initial.NodeOf(node));
            var isDown = ActiveOn(member.Index).IsEmpty;
            if (ban.Kind != ReasonKind.Sibling || (isDown && Input.Groups[group.Index].Stop == ReasonKind.None))
                found = found.Or(ban);
            if (_transition.Steps.Of(instance).Start is { IsPossible: false, IsFixed: false, Node: { } at } start
                && (isDown || Model.IdOf(at) == node))
            {
                // The start is impossible, because a prerequisite cannot run or the orders form a cycle.
                Reason obstacle =
                    start.Cause is { } cause ? new(ReasonKind.Prerequisite, NameOf(cause)) : new(ReasonKind.Cycle);
                found = found.Or(obstacle);
            }
        }

        // A better placement bans every node that it does not use. The original has the reason, if there was one.
        return found.Kind == ReasonKind.Reconsidered && Original?.OwnBanOn(group, node) is { Exists: true } earlier
            ? earlier
            : found;
    }

    /// <summary>Whether a preference of that kind has drawn the group to the node.</summary>
    public bool Attracts(ReasonKind why, ResourceGroup group, NodeId node) =>
        DynamicScores[group.Index].Any(each => each.Reason.Kind == why && each.Nodes.Contains(node));

    /// <summary>Why a resource is stopped, demoted or migrated on that node.</summary>
    public Reason ReasonToEnd(int resource, NodeId node)
    {
        var group = Model.GroupOf(resource);
        var here = _initial.NodeOf(node);
        var wanted = Input.Groups[group.Index];
        foreach (var member in group.Members)
            if (Input[member.Index, node].Fault is not ReasonKind.None and var fault)
                return new(fault, member.Id);
        if (wanted.Stop != ReasonKind.None) return new(wanted.Stop, "it");
        if (group.Members.ElementAtOrDefault(wanted.EnabledMembers) is { } disabled && disabled.Index <= resource)
            return new(ReasonKind.Disabled, disabled.Id);
        if (Instances[resource].FirstOrDefault(each => each.RunningOn.Contains(here)) is not { } instance)
            return new(ReasonKind.Leftover);
        if (instance is { RunningOn.Length: > 1, PartialMigration: null }) return new(ReasonKind.RunsTwice);
        if (instance.Target != here)
            return BanOn(group, node) is { Exists: true } ban ? ban : ReasonToPrefer(instance.Target, group, node);

        // The instance stays on this node, so it is restarted or demoted.
        var steps = _transition.Steps.Of(instance);
        var step = steps.StopOn(here) is { IsPlanned: true } stop ? stop : steps.Demotes.FirstOrDefault();
        if (step?.Cause is { } cause) return new(ReasonKind.Dependency, NameOf(cause));
        if (step?.Action != AgentAction.Demote) return new(ReasonKind.Restart, instance.Definition.Id);
        return GetDemotionReason(instance, here, group, node);
    }

    private Reason GetDemotionReason(Instance instance, Node here, ResourceGroup group, NodeId node)
    {
        foreach (var (preferenceNode, score, reason) in instance.PromotionPreferences)
            if (preferenceNode == here && score <= Score.MinusInfinity)
                return reason;
        var successor = instance.Top.Primitives.FirstOrDefault(
            each => each.NextRole == Role.Promoted && each.Target != here && each.Role != Role.Promoted);
        if (successor is null) return new(ReasonKind.NotPromotable);
        return ReasonToPrefer(successor.Target, group, node);
    }

    /// <summary>Explains why the group goes to <paramref name="target"/>, which is null if it goes nowhere.</summary>
    private Reason ReasonToPrefer(Node? target, ResourceGroup group, NodeId previous)
    {
        if (target is null) return new(ReasonKind.Surplus);
        if (Attracts(ReasonKind.Move, group, Model.IdOf(target))) return new(ReasonKind.Move, target.Name);
        var leavesUnsteadyNode = Attracts(ReasonKind.Unsteady, group, Model.IdOf(target))
            && !Attracts(ReasonKind.Unsteady, group, previous);
        if (leavesUnsteadyNode) return new(ReasonKind.Unsteady, Model.Cluster.NameOf(previous));
        return new(ReasonKind.BetterScore, target.Name);
    }

    private static string NameOf(Instance resource) =>
        (resource.Clone is null ? resource : resource.Children[0]).Definition.Id;
}
