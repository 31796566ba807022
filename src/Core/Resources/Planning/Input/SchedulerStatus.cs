using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Tells the scheduler how the cluster is now, in the records of operations from which it reads a state (paper 4.4.5).
/// </summary>
/// <remarks>
/// What is under way counts as not yet done. The scheduler then plans it again, and what depends on it waits. Nothing
/// has to be aborted when the situation changes meanwhile.
/// </remarks>
internal static class SchedulerStatus
{
    private static readonly OperationRecord Probed = Done("monitor", 7, expected: 7, call: 1);
    private static readonly OperationRecord HasStarted = Done("start", 0, expected: 0, call: 2);
    public static readonly IReadOnlyList<OperationRecord> Stopped = [Probed];
    public static readonly IReadOnlyList<OperationRecord> Started = [HasStarted];

    private static readonly IReadOnlyList<OperationRecord> Promoted = [HasStarted, Done("promote", 0, 0, call: 3)];

    private static readonly IReadOnlyList<OperationRecord> Failed =
        [HasStarted, Done("monitor", 1, expected: 0, call: 3) with { IntervalMs = 10_000 }];

    private static readonly IReadOnlyList<OperationRecord> Blocked = [HasStarted, Failed[^1] with { OnFail = "block" }];

    private static readonly IReadOnlyList<OperationRecord> PromotedAndRestarted =
        [.. Promoted, Failed[^1] with { Call = 4 }];

    private static readonly IReadOnlyList<OperationRecord> PromotedAndFailed =
        [.. Promoted, Failed[^1] with { Call = 4, OnFail = "demote" }];

    private static readonly IReadOnlyList<OperationRecord> StopFailed = [HasStarted, Done("stop", 1, 0, call: 3)];

    private static readonly IReadOnlyList<AttributeBlock> NoAttributes = [SchedulerModel.Block()];

    /// <summary>More than any usual preference, and less than what an operator or a constraint demands.</summary>
    private const int Steady = Score.Infinity / 2;

    public static SchedulerInput Describe(SchedulerModel model, in Situation situation, Plan plan)
    {
        Invariant.That(situation.Quorate && situation.Members.Contains(situation.Reported));
        ResourceDefinition[]? changed = null;
        var locations = new List<LocationConstraint>(model.Input.Locations.Count + model.Groups.Length);
        locations.AddRange(model.Input.Locations);
        foreach (var group in model.Groups)
        {
            var definition = model.Definitions[group.Index];
            if (situation.EnabledMembersOf(group) is var enabled && enabled != group.StartedMembers)
                definition = WithEnabled(definition, enabled);
            if (!situation.IsWanted[group.Index] || !situation.KeptDownOn(group).IsEmpty)
                definition = SchedulerModel.With(definition, "target-role", "Stopped");
            if (!situation.IsManaged[group.Index]
                || (group.MultipleActive == MultipleActivePolicy.Block && !situation.RunsTwiceOn(group).IsEmpty))
                definition = SchedulerModel.With(definition, "is-managed", "false");
            if (MigrationLimits.IsAllowed(group, situation))
                definition = SchedulerModel.With(definition, "allow-migrate", "true");
            if (!ReferenceEquals(definition, model.Definitions[group.Index]))
                (changed ??= [.. model.Definitions])[group.Index] = definition;
            foreach (var node in BannedFor(model, situation, group))
                locations.Add(model.Wish(group, node, Score.MinusInfinity));
            for (var i = group.CriticalMembers; i < enabled; i++)
                foreach (var node in BannedFor(model, situation, group.Members[i]))
                    locations.Add(
                        model.Wish(group, node, Score.MinusInfinity) with { Resources = [group.Members[i].Id] });
            if (situation.Unsteady.Overlaps(situation.Members))
                foreach (var node in situation.Members - situation.Unsteady)
                    if (group.Scores[node.Index] >= 0)
                        locations.Add(model.Wish(group, node, Steady));
            // Of a promotable clone an operator moves the promoted role.
            var role = group.CloneOptions is null ? Role.Unknown : Role.Promoted;
            var held = HeldOn(situation, plan, group);
            foreach (var node in held) locations.Add(model.Wish(group, node, Score.Infinity, role));
            if (held.IsEmpty && WishOf(situation, group) is (var place, var score))
                locations.Add(model.Wish(group, place, score, role));
        }

        // Nothing is begun on a node that rests, leaves or is to be fenced.
        var resting = situation.Standby | situation.StandbyByFailure | situation.Leaving | plan.Fence;
        var records = new List<NodeRecord>(model.Input.Nodes.Count);
        foreach (var node in situation.Configuration.AllNodes)
            records.Add((plan.Spared & situation.Detached.Described).Contains(node)
                ? DescribeDetached(model, situation, node)
                : Describe(model, situation, node, resting.Contains(node), plan.Fence.Contains(node)));
        var input = model.Input with
        {
            Resources = changed is null ? model.Input.Resources : InstanceRoles.Gather(model.Groups, changed),
            Now = situation.Date, Locations = locations, Status = records, Tickets = situation.Tickets,
            TicketConstraints = LossPolicies.InForce(model.Input.TicketConstraints, situation),
        };
        return situation.IsStale ? Restrict(input, model, situation) : input;
    }

    /// <summary>An enabled member has no role of its own, so that it inherits that of a disabled group.</summary>
    private static ResourceDefinition WithEnabled(ResourceDefinition parent, int members) => parent with
    {
        Children =
        [
            .. parent.Children.Select((child, i) => parent.Kind == ResourceKind.Clone ? WithEnabled(child, members)
                : i == members ? SchedulerModel.With(child, "target-role", "Stopped")
                : child with { Meta = [.. child.Meta.Select(WithoutRole)] }),
        ],
    };

    private static AttributeBlock WithoutRole(AttributeBlock block) =>
        block with { Values = [.. block.Values.Where(each => each.Key != "target-role")] };

    private static OperationRecord Done(string task, int code, int expected, int call) => new(
        task, task, 0, code, expected, OperationStatus.Done, call, 0, null, null, null, null, null);

    /// <summary>
    /// A group runs as a whole, so it keeps off each node that cannot run one of its enabled, critical members.
    /// Where no node can, none of them runs.
    /// </summary>
    private static NodeSet BannedFor(SchedulerModel model, in Situation situation, ResourceGroup group)
    {
        Invariant.That(group.Members.Count > 0);
        if (situation.LockOn(group) is { } held && held.Forbids(situation)) return situation.Members;
        if (ScopeRules.IsLost(group, situation)) return situation.Members;
        var nodes = situation.Banned[group.Index] | InstanceLimits.FullFor(group, situation)
            | MigrationLimits.ThirdNodes(group, situation);
        if (!model.Stale.Allows(AgentAction.Start, group))
            nodes |= situation.CatchingUp & situation.Table.In(group.Members[0].Index, ResourceState.Stopped);
        Invariant.That(situation.Reported == situation.Members); // A ban that is not known yet would be overlooked.
        for (int i = 0, count = Math.Min(situation.EnabledMembersOf(group), group.CriticalMembers); i < count; i++)
        {
            if (IsInvalid(situation, group.Members[i])) return situation.Members;
            nodes |= BannedFor(model, situation, group.Members[i]);
        }

        // What is blocked cannot leave, and would only push away the resources that it follows.
        for (var i = 0; i < group.Members.Count; i++)
            nodes -= situation.Table.Demanding(group.Members[i].Index, OnFail.Block);
        return nodes & situation.Members;
    }

    private static NodeSet BannedFor(SchedulerModel model, in Situation situation, Resource member)
    {
        if (IsInvalid(situation, member)) return situation.Members;
        var nodes = situation.Table.BannedOn(member.Index) | StepRules.HeldByRivals(model, situation, member.Index);
        if (situation is { IsStale: false, FailedBefore: { } before }) nodes |= before[member.Index];
        return nodes & situation.Members;
    }

    private static bool IsInvalid(in Situation situation, Resource member) =>
        member.CloneOptions is null && situation.Table.InvalidSays(member.Index).Overlaps(situation.Members);

    /// <summary>
    /// What would have to wait for a lost node before it can start elsewhere is not stopped for a better place. Nor
    /// does anything move before this node has the attributes of the others. Of a clone the promoted role is held.
    /// </summary>
    private static NodeSet HeldOn(in Situation situation, Plan plan, ResourceGroup group)
    {
        var lost = plan.NotKnownOff - (plan.Spared & situation.Detached.Without(group.Members));
        if (lost.IsEmpty && (situation.KnowsState || situation.LacksAttributes)) return NodeSet.Empty;
        if (group.CloneOptions is null) return PlaceOf(situation, group) is { } here ? NodeSet.Of(here) : NodeSet.Empty;
        return group.IsPromotable && !situation.IsStale ? situation.HomesOf(group) & situation.Members : NodeSet.Empty;
    }

    /// <summary>Where the group is to go or to stay, whatever its scores say; null if they decide.</summary>
    private static (NodeId Node, int Score)? WishOf(in Situation situation, ResourceGroup group)
    {
        Invariant.That(group.Index < situation.LastTargets.Count);
        // The instances of a clone without roles are all alike: there is nothing to move.
        if (group.CloneOptions is { IsPromotable: false }) return null;
        var place = group.CloneOptions is null ? PlaceOf(situation, group) : null;
        if (situation.Preferred[group.Index] is { } preferred) return (preferred, Score.Infinity);
        // A lock ends when the group is active. Until its removal is committed it would draw the group away from where
        // it has just started (a-resource-stays-where-it-has-started-despite-its-lock).
        if (IsActive(situation, group)) return null;
        if (situation.LockOn(group) is { Node: { } back }) return (back, Score.Infinity);
        // Between its stop and its start a group keeps the place that was chosen for it.
        return place is { } last ? (last, group.TotalStickiness) : null;
    }

    /// <summary>Where the first of its members runs, or where it was last placed.</summary>
    public static NodeId? PlaceOf(in Situation situation, ResourceGroup group)
    {
        Invariant.That(group.CloneOptions is null);
        var running = situation.Table.RunningOn(group.Members[0].Index) & situation.Members;
        if (!running.IsEmpty) return running.Lowest;
        var (last, primaries) = (situation.LastTargets[group.Index], PrimariesFollowedBy(situation, group));
        return last is { } node && (primaries.IsEmpty || primaries.Contains(node)) ? last : null;
    }

    /// <summary>
    /// The scores of a follower count for the promoted role, so a mere hint for its place must not point elsewhere
    /// (a-stopped-follower-does-not-move-a-primary-that-returns).
    /// </summary>
    private static NodeSet PrimariesFollowedBy(in Situation situation, ResourceGroup group)
    {
        var (cluster, nodes) = (situation.Configuration, NodeSet.Empty);
        for (var i = 0; i < cluster.Colocations.Count; i++)
            if (cluster.Colocations[i] is { PrimaryRole: Role.Promoted, Score: > 0 } each && group.Has(each.Dependent)
                && cluster.Groups[cluster.FindGroupWith(each.Primary)] is { CloneOptions: not null } primary)
                nodes |= situation.HomesOf(primary);
        return nodes & situation.Members;
    }

    /// <summary>Whether the scheduler is told that something of the group is active.</summary>
    public static bool IsActive(in Situation situation, ResourceGroup group)
    {
        Invariant.That(group.Members.Count > 0);
        var table = situation.Table;
        for (var i = 0; i < group.Members.Count; i++)
        {
            var member = group.Members[i].Index;
            var idle = table.In(member, ResourceState.Stopped) | table.In(member, ResourceState.Starting)
                | table.In(member, ResourceState.Unknown);
            if (!idle.Contains(situation.Members)) return true;
        }

        return false;
    }

    private static NodeRecord Describe(
        SchedulerModel model, in Situation situation, NodeId node, bool isResting, bool isToFence)
    {
        Invariant.That(!isToFence || situation.Configuration.Properties.FencingEnabled);
        if (!situation.Members.Contains(node)) return new(model.Cluster.NameOf(node), model.Cluster.NameOf(node), false, false, "down", "down", false, false, false, [], []);
        var (name, resources) = (situation.Configuration.NameOf(node), situation.Configuration.Resources);
        List<(string Name, string Value)>? attributes = isResting ? new() { ("standby", "on") } : null;
        if (!situation.IsStale && situation.Facts?[node.Index] is { Count: > 0 } facts)
            (attributes ??= []).AddRange(facts);
        var records = new List<ResourceRecord>(resources.Count);
        for (var i = 0; i < resources.Count; i++)
        {
            var (resource, status) = (resources[i], situation.Table[node, i]);
            // What was said of an instance that has ended says nothing for the next one. A refusal stands, or the
            // primary would be demoted for an instance that then cannot take over.
            var isOver = status.State is ResourceState.Unknown or ResourceState.Stopped or ResourceState.Starting;
            var known = (situation.IsStale || situation.CatchingUp.Contains(node)) && resource.IsPromotable
                ? StalePolicy.ScoreOf(status.State)
                : situation.PromotionScores?[resource.Index, node.Index];
            if (known is { } score && (!isOver || score == Score.MinusInfinity))
                (attributes ??= []).Add(($"master-{resource.Id}", SchedulerModel.Text(score)));
            // What cannot be stopped ends with its node.
            var operations = isToFence && status.State == ResourceState.StopFailed
                ? Failed
                : Operations(situation, resource, node);
            if (operations is not null) records.Add(RecordOf(model, resource, operations));
        }

        Invariant.That(records.Count <= resources.Count);
        return new NodeRecord(
            name, name, true, true, "member", "member", false, false, situation.Maintenance.Contains(node),
            attributes is null ? NoAttributes : [SchedulerModel.Block(attributes)], records)
        {
            IsDegraded = situation.Flapping.Contains(node), IsLeaving = situation.Leaving.Contains(node),
        };
    }

    /// <summary>As a member under maintenance, so that what depends on its resources keeps running.</summary>
    private static NodeRecord DescribeDetached(SchedulerModel model, in Situation situation, NodeId node)
    {
        var (name, records) = (situation.Configuration.NameOf(node), new List<ResourceRecord>());
        List<(string Name, string Value)> attributes = [.. situation.Facts?[node.Index] ?? []];
        foreach (var resource in situation.Configuration.Resources)
        {
            var state = situation.Detached.StateOf(node, resource.Id);
            var operations = state == ResourceState.Promoted && resource.IsPromotable ? Promoted
                : situation.Detached.IsActiveOn(node, resource.Id) ? Started
                : Stopped;
            records.Add(RecordOf(model, resource, operations));
            if (resource.IsPromotable)
                attributes.Add(($"master-{resource.Id}", SchedulerModel.Text(StalePolicy.ScoreOf(state))));
        }

        return new NodeRecord(
            name, name, true, true, "member", "member", false, false, UnderMaintenance: true,
            [SchedulerModel.Block(attributes)], records);
    }

    private static ResourceRecord RecordOf(SchedulerModel model, Resource resource, IReadOnlyList<OperationRecord> all)
    {
        var (kind, provider, type) = SchedulerModel.PartsOf(resource.Agent);
        return new ResourceRecord(resource.Id, kind, provider, type, null, all);
    }

    private static LocationConstraint Wish(
        this SchedulerModel model, ResourceGroup group, NodeId node, int score, Role role = Role.Unknown) =>
        model.LocationOf(new(group.Index, -1, default, score, role, default), node);

    /// <summary>Ends the node unless both paths give the same steps, places and scores, and each has words.</summary>
    public static void Compare(ClusterSchedule typed, Situation situation, Plan plan)
    {
        var (model, cluster) = (typed.Input.Model, situation.Configuration);
        var input = Describe(model, situation, plan);
        input = input with { Options = [SchedulerModel.Block(("stonith-enabled", "false")), .. input.Options] };
        var old = Scheduler.Plan(input);
        while (MigrationDeadlock.Find(model, StepsOf(old)) is { } stuck)
        {
            var all = input.Resources.Select(each => each.Id == model.Definitions[stuck.Index].Id
                ? SchedulerModel.With(each, "allow-migrate", "false") : each);
            old = Scheduler.Plan(input = input with { Resources = [.. all] });
        }

        var steps = StepsOf(old);
        Invariant.That(steps.Length == typed.Steps.Length && steps.Zip(typed.Steps).All(each =>
            each.First with { After = each.Second.After } == each.Second && each.First.After.SequenceEqual(each.Second.After)));
        Invariant.That(old.Scores.SequenceEqual(new ScoreTable(typed.State)));
        var active = new NodeSet[cluster.Resources.Count];
        foreach (var placed in old.Resources)
            foreach (var name in placed.Nodes)
                active[cluster.FindResource(placed.Definition)] += cluster.FindNode(name).GetValueOrDefault();
        Invariant.That(active.Index().All(each => each.Item == typed.ActiveOn(each.Index)));
        var why = new Explanations(typed, situation.Table);
        foreach (var step in steps.Where(each => each is { Resource: >= 0, Action: not AgentAction.Monitor }))
            Invariant.That(why.Of(new PlannedAction(step.Resource, step.Node, step.Action)) != "");

        ScheduledStep[] StepsOf(Schedule schedule) =>
        [
            .. schedule.Actions.Where(each => each.Task != "cancel").Select(each => each is { IsPseudo: false, Resource: { } id, Node: { } name }
                ? new ScheduledStep(
                    cluster.FindResource(id.Split(':')[0]), cluster.FindNode(name).GetValueOrDefault(),
                    Enum.Parse<AgentAction>(each.Task.Replace("_", ""), ignoreCase: true), [.. each.After])
                : new ScheduledStep(-1, default, default, [.. each.After])),
        ];
    }

    /// <summary>Replaces the constraints that read attributes: what they place stays where it is.</summary>
    private static SchedulerInput Restrict(SchedulerInput input, SchedulerModel model, in Situation situation)
    {
        var locations = (input = StalePolicy.Restrict(input)).Locations.ToList();
        foreach (var group in model.Groups.Where(model.StaleIn(situation).Confines))
        foreach (var node in situation.Members)
        {
            var isAbsent = situation.Table[node, group.Members[0].Index].State
                is ResourceState.Stopped or ResourceState.Starting;
            var wish = model.Wish(group, node, isAbsent ? Score.MinusInfinity : Score.Infinity);
            locations.Add(wish with { Discovery = LocationConstraint.Always });
        }

        return input with { Locations = locations };
    }

    /// <summary>Null if nothing is known of the resource there yet.</summary>
    private static IReadOnlyList<OperationRecord>? Operations(in Situation situation, Resource resource, NodeId node)
    {
        Invariant.That(situation.Reported.Contains(node)); // What the table has of another node means nothing.
        var status = situation.Table[node, resource.Index];
        return status.State switch
        {
            ResourceState.Unknown => null,
            ResourceState.Stopped or ResourceState.Starting => Stopped,
            ResourceState.Started when status.Demands == OnFail.Restart => Failed,
            ResourceState.Promoted when status.Demands == OnFail.Restart => PromotedAndRestarted,
            ResourceState.Started when RemainsOf(situation, resource, node) is { IsEmpty: false } remains =>
                Arrivals(situation, remains),
            ResourceState.Promoted when status.Demands != OnFail.Demote
                && RemainsOf(situation, resource, node) is { IsEmpty: false } remains =>
                [.. Arrivals(situation, remains).Append(Promoted[^1])],
            ResourceState.Started or ResourceState.Promoting or ResourceState.Departing => Started,
            ResourceState.Expected => IsOnItsWay(situation, resource) ? Stopped : null,
            ResourceState.Departed when ArrivingOn(situation, resource) is { IsEmpty: false } target =>
                [HasStarted, Departure(situation.Configuration.NameOf(target.Lowest))],
            ResourceState.Promoted when status.Demands == OnFail.Demote => PromotedAndFailed,
            ResourceState.Promoted or ResourceState.Demoting => Promoted,
            ResourceState.StopFailed => StopFailed,
            ResourceState.Failed when status.Demands == OnFail.Block => Blocked,
            _ when HomeBeside(situation, resource, node) is { } home =>
                [HasStarted, Departure(situation.Configuration.NameOf(home))],
            _ => Failed,
        };
    }

    /// <summary>
    /// The node on which a unique resource runs well, while something of it is on that one: a failed probe, or a stop
    /// that is under way. The scheduler takes it for what a live migration leaves behind, and the resource goes on.
    /// </summary>
    private static NodeId? HomeBeside(in Situation situation, Resource resource, NodeId node)
    {
        if (resource.CloneOptions is not null) return null;
        var running = situation.Table.RunningOn(resource.Index) & situation.Members;
        Invariant.That(!running.Contains(node));
        return running.Count == 1 ? running.Lowest : null;
    }

    private static NodeSet RemainsOf(in Situation situation, Resource resource, NodeId home)
    {
        var table = situation.Table;
        var running = table.RunningOn(resource.Index) & situation.Members;
        Invariant.That(running.Contains(home));
        if (resource.CloneOptions is not null || running.Count > 1) return NodeSet.Empty;
        return (table.In(resource.Index, ResourceState.Failed) | table.In(resource.Index, ResourceState.Stopping)
                | table.In(resource.Index, ResourceState.Departed))
            & situation.Members;
    }

    /// <summary>A live migration may still be meant for the node that expects the resource.</summary>
    private static bool IsOnItsWay(in Situation situation, Resource resource)
    {
        var table = situation.Table;
        Invariant.That(!table.In(resource.Index, ResourceState.Expected).IsEmpty);
        var sources = table.In(resource.Index, ResourceState.Started)
            | table.In(resource.Index, ResourceState.Departing) | table.In(resource.Index, ResourceState.Departed);
        return sources.Overlaps(situation.Members);
    }

    /// <summary>
    /// Where what has left its node is to arrive. None if it runs somewhere: then that migration is over.
    /// </summary>
    private static NodeSet ArrivingOn(in Situation situation, Resource resource)
    {
        var (table, index) = (situation.Table, resource.Index);
        var sources = table.In(index, ResourceState.Departed) & situation.Members;
        var running = table.In(index, ResourceState.Started) | table.In(index, ResourceState.Departing);
        Invariant.That(!sources.IsEmpty);
        if (sources.Count > 1 || (running & situation.Members).Count >= resource.MaxActive) return NodeSet.Empty;
        var expecting = situation.Members & table.In(index, ResourceState.Expected);
        // A node that was down may still expect an earlier migration, and no report says where this one went.
        if (expecting.Count > 1) return NodeSet.Empty;
        // Other instances of a clone may start meanwhile.
        return resource.CloneOptions is not null && !expecting.IsEmpty
            ? expecting
            : expecting | (situation.Members & table.In(index, ResourceState.Starting));
    }

    private static OperationRecord Departure(string to) =>
        Done("migrate_to", 0, expected: 0, call: 3) with { MigrateTarget = to };

    private static List<OperationRecord> Arrivals(in Situation situation, NodeSet remains)
    {
        Invariant.That(!remains.IsEmpty);
        var arrivals = new List<OperationRecord> { HasStarted };
        foreach (var node in remains)
            arrivals.Add(Done("migrate_from", 0, expected: 0, call: 3) with
            {
                MigrateSource = situation.Configuration.NameOf(node),
            });
        return arrivals;
    }
}
