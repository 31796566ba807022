using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Links the steps of different resources, as constraints, groups and clones demand. As in Pacemaker's order
/// constraints, <c>first</c> is the resource that acts first, <c>then</c> is the one that follows, and a task is the
/// name of an action.
/// </summary>
internal sealed class OrderReader(ClusterState state, ActionGraph graph, StepTable steps)
{
    // The link of a mandatory order: the follower restarts with the first resource, and cannot start without it.
    private const Link Mandatory = Link.RequiresThen | Link.NeedsFirst;

    // The resources and tasks of the constraints applied so far, to skip duplicates.
    private SortedSet<string>? _known;

    /// <summary>The constraints as pairs of resources, with the inverse of each symmetrical one.</summary>
    public List<(Instance First, string FirstTask, Instance Then, string ThenTask)> Applied { get; } = [];

    /// <summary>Adds the links that groups, remote nodes and order constraints demand.</summary>
    public void Read()
    {
        Invariant.That(steps.All.Count == state.Primitives.Length);
        foreach (var resource in state.Resources) ReadGroups(resource);
        foreach (var each in steps.All) ReadNode(each);
        foreach (var constraint in state.Input.Orders)
        {
            if (constraint.Sets.Count > 0) new OrderSets(state, graph, this).Read(constraint);
            else
                foreach (var first in state.Resolve(constraint.First))
                    foreach (var then in state.Resolve(constraint.Then))
                        if (first != then)
                            Add(constraint, first, constraint.FirstAction, then, constraint.ThenAction);
        }
    }

    public ResourceSteps StepsOf(Instance primitive) => steps.Of(primitive);

    /// <summary>
    /// Orders a resource on a remote node after that node's connection, and a guest after its container.
    /// </summary>
    private void ReadNode(ResourceSteps each)
    {
        if (each.Instance is { Container: { } container, Parent: null } connection)
        {
            Pair(container, "start", connection, "start", Mandatory);
            Pair(connection, "stop", container, "stop", Link.NeedsFirst);
        }

        if (each.Instance.Target?.Connection is { } way)
        {
            Pair(way, "start", each.Instance, "start", way.Container is null ? Link.NeedsFirstToAct : Link.NeedsFirst);
            if (way.Container is { } host) Pair(host, "start", each.Instance, "start", Mandatory);
        }

        foreach (var stop in each.Stops)
            if (stop.Node is { Connection: { } old } node)
                ReadStop(stop, each.Instance, node, old);
    }

    /// <summary>
    /// Orders a stop on a remote node. The stop uses the current connection, or the next one if that is lost.
    /// </summary>
    private void ReadStop(ClusterAction stop, Instance instance, Node node, Instance connection)
    {
        // A lost guest is off once its container has stopped.
        if (node.IsUnclean && connection.Container is { } container)
            Pair(container, "stop", instance, "start", Link.NeedsFirstToAct);
        if (node.IsUnclean) return;
        var isConnectionLost = connection.Container is null
            && (!node.IsOnline || Array.TrueForAll(connection.RunningOn, host => host.IsUnclean));
        if (isConnectionLost)
            foreach (var connect in StepsOf(connection).Of("start"))
                ClusterAction.Connect(connect, stop, Link.NeedsFirstToAct);
        else
            foreach (var disconnect in StepsOf(connection).Stops) ClusterAction.Connect(stop, disconnect, Link.Order);
    }

    /// <summary>Orders a group's members: they start and are promoted in order, and end in reverse order.</summary>
    private void ReadGroups(Instance instance)
    {
        foreach (var child in instance.Children) ReadGroups(child);
        if (instance.Kind != ResourceKind.Group || instance.Settings.IsOrdered == false) return;
        for (var index = 1; index < instance.Children.Length; index++)
        {
            var previous = instance.Children[index - 1];
            var member = instance.Children[index];
            // A bundle's container keeps running while its address is recovered.
            var startLink = instance.Definition.IsImplied && member.IsContainer ? Link.NeedsFirst : Mandatory;
            Pair(previous, "start", member, "start", startLink);
            Pair(previous, "promote", member, "promote", Mandatory);
            Pair(member, "stop", previous, "stop", Link.NeedsFirst);
            // A "stay" is a stop that cannot happen (see ResourceSteps.Stays).
            Pair(member, "stay", previous, "stop", Link.NeedsFirst);
            Pair(member, "demote", previous, "demote", Link.NeedsFirst);
        }
    }

    /// <summary>
    /// Links two different resources by a constraint, and also in reverse if the constraint is symmetrical.
    /// </summary>
    public void Add(OrderConstraint constraint, Instance first, string firstTask, Instance then, string thenTask)
    {
        Invariant.That(first != then);
        // Of two constraints for the same steps the first one counts.
        _known ??= new SortedSet<string>(StringComparer.Ordinal);
        if (!_known.Add($"{first.Id} {firstTask} {then.Id} {thenTask}")) return;
        Order(first, firstTask, then, thenTask, LinkOf(constraint, first, then), constraint.RequireAll);
        Applied.Add((first, firstTask, then, thenTask));
        if (!constraint.Symmetrical) return;
        firstTask = OrderConstraint.Inverse(firstTask);
        thenTask = OrderConstraint.Inverse(thenTask);
        // The inverse of an order of two stops is an order of two starts, with its restarts.
        var restarts = !StopOrder.Ends(firstTask) && !StopOrder.Ends(thenTask)
            && !state.Has(Quirk.StopOrdersRestartNothing);
        var mandatoryLink = restarts ? Mandatory : Link.NeedsFirst;
        var link = constraint.Kind == OrderKind.Mandatory ? mandatoryLink : Link.Order;
        Order(then, thenTask, first, firstTask, link, requiresAll: true);
        Applied.Add((then, thenTask, first, firstTask));
    }

    /// <summary>
    /// Returns the link for a constraint. An asymmetrical order restarts no instance of a clone; in Pacemaker it
    /// restarts nothing.
    /// </summary>
    private Link LinkOf(OrderConstraint constraint, Instance first, Instance then) => constraint switch
    {
        { Kind: OrderKind.Mandatory, Symmetrical: true } => Mandatory,
        _ when state.Has(Quirk.CloneMinIsStrict)
            && first is { Clone.Min: > 0, Children: [{ IsPrimitive: true }, ..] } => Link.NeedsFirst,
        { Kind: OrderKind.Mandatory } when state.Has(Quirk.OneWayOrdersAreWeak) => Link.NeedsFirstToAct,
        { Kind: OrderKind.Optional } when then.Meta["restart-type"] == "restart" => Link.RequiresThen,
        { Kind: OrderKind.Mandatory } => Link.NeedsFirstToAct | (then.Clone is null ? Link.RequiresThen : Link.Order),
        _ => Link.Order,
    };

    /// <summary>Links two resources in one direction, by the rule that fits their kinds and tasks.</summary>
    private void Order(Instance first, string firstTask, Instance then, string thenTask, Link link, bool requiresAll)
    {
        // A bundle's first child is the clone of its containers, and its last child is the resource inside. A bundle
        // starts with its containers, and counts as started once the resource inside has, unless that is disabled.
        if (first is { Kind: ResourceKind.Bundle, Children: [.., var inner] })
        {
            var meansContainers = firstTask == "stop"
                || (firstTask == "start" && Array.TrueForAll(inner.Primitives, each => each.Target is null));
            first = meansContainers ? first.Children[0] : inner;
        }

        if (then.Kind == ResourceKind.Bundle) then = then.Children[thenTask is "start" or "stop" ? 0 : ^1];
        var isAscending = firstTask is "start" or "promote";
        if (first.Clone is { Min: 0 } && then.Clone is { IsInterleaved: true } && isAscending && requiresAll)
        {
            Interleave(first, firstTask, then, thenTask, link);
            return;
        }

        if (first.Clone is { IsInterleaved: true } && then.Clone is not null && !isAscending)
        {
            PairOnNodes(first, firstTask, then, thenTask, link);
            return;
        }

        if (!isAscending && StopOrder.Ends(thenTask) && !state.Has(Quirk.StuckUsersIgnoreNodes))
        {
            PairEnds(first, firstTask, then, thenTask, link);
            return;
        }

        if (first.Clone is null || !isAscending)
        {
            // One instance that cannot be stopped does not hold up what is ordered with the whole clone.
            Pair(first, firstTask, then, thenTask, first.Clone is null ? link : link & ~Link.NeedsFirst);
            return;
        }

        LinkThroughGate(first, firstTask, then, thenTask, link, requiresAll);
    }

    /// <summary>
    /// Orders a resource after the start or promotion of a clone. One running instance is enough, or as many as
    /// <c>clone-min</c> demands. The gate between them is a pseudo-action that is possible only if that many are.
    /// </summary>
    private void LinkThroughGate(
        Instance first, string firstTask, Instance then, string thenTask, Link link, bool requiresAll)
    {
        Invariant.That(first.Clone is not null);
        var least = state.Has(Quirk.CloneMinIsStrict) ? first.Clone.Min : Math.Min(first.Clone.Min, first.Clone.Max);
        var gate = graph.Add("running", first, node: null, isRequired: false, least: Math.Max(1, least));
        var toGate = then.Clone is null || !requiresAll ? Link.Order : Link.RequiresThen;
        // A group runs once its last member does.
        foreach (var each in first.Children.Select(child => child.Primitives[^1]))
            foreach (var action in StepsOf(each).Of(firstTask))
                ClusterAction.Connect(action, gate, toGate);
        foreach (var each in Followers(then))
            foreach (var action in StepsOf(each).Of(thenTask))
            {
                ClusterAction.Connect(gate, action, link);
                if (then.Clone is null && requiresAll && !action.IsRequired)
                    ConnectOnNode(first, firstTask, action, link & Link.RequiresThen);
            }
    }

    /// <summary>Returns the primitives that wait for an order. The addresses of a bundle do not wait.</summary>
    private static Instance[] Followers(Instance then) => then is { IsPrimitive: false, Definition.IsImplied: true }
        ? Array.FindAll(then.Primitives, each => each.Definition.Type != "IPaddr2")
        : then.Primitives;

    /// <summary>
    /// Links an action to the clone's instance on the same node, so that the resource restarts with that instance.
    /// </summary>
    private void ConnectOnNode(Instance clone, string task, ClusterAction then, Link link)
    {
        Invariant.That(clone.Clone is not null);
        foreach (var each in clone.Primitives)
            if (StepsOf(each).Node == then.Node)
                foreach (var action in StepsOf(each).Of(task))
                    ClusterAction.Connect(action, then, link);
    }

    /// <summary>
    /// Orders each instance after the instance of the other clone on the same node. If there is none, a link that is
    /// more than a plain order forbids the instance's step.
    /// </summary>
    private void Interleave(Instance first, string firstTask, Instance then, string thenTask, Link link)
    {
        Invariant.That(first.Clone is not null && then.Clone is not null);
        foreach (var follower in then.Children)
        {
            var node = StepsOf(follower.Primitives[0]).Node;
            var leader = Array.Find(
                first.Children,
                each => node is not null && StepsOf(each.Primitives[0]).Node == node);
            var needsLeader = state.Has(Quirk.OneWayOrdersAreWeak) ? (link & Link.NeedsFirst) != 0 : link != Link.Order;
            if (leader is not null) Pair(leader, firstTask, follower, thenTask, link);
            else if (needsLeader)
                foreach (var each in follower.Primitives)
                    foreach (var action in StepsOf(each).Of(thenTask))
                        graph.Forbid(action, $"no instance of {first.Id} on its node", first);
        }
    }

    /// <summary>
    /// Orders the stop or demotion of a user (a dependent resource) before that of its provider. A user that cannot
    /// stop blocks the provider's instance on its own node. It blocks the instances on other nodes only if none would
    /// remain (scenario a-frozen-dependent-does-not-keep-another-node-from-leaving).
    /// </summary>
    private void PairEnds(Instance user, string userTask, Instance provider, string providerTask, Link link)
    {
        var isShared = provider.Clone is not null && provider.Children.Select(each => each.Primitives[^1]).Any(Remains);
        Pair(user, userTask, provider, providerTask, link, holdsOtherNodes: !isShared);

        bool Remains(Instance instance) => instance is { Target: { } node, IsFailed: false }
            && (providerTask == "stop"
                ? instance.RunningOn.Contains(node)
                : instance.NextRole == Role.Promoted && instance.PromotedOn.Contains(node));
    }

    /// <summary>
    /// Links the steps of two clones node by node. For example, a file system stays mounted while the database on the
    /// same node cannot be stopped.
    /// </summary>
    private void PairOnNodes(Instance first, string firstTask, Instance then, string thenTask, Link link)
    {
        Invariant.That(first.Clone is not null && then.Clone is not null);
        foreach (var earlier in first.Primitives.SelectMany(each => StepsOf(each).Of(firstTask)))
            foreach (var later in then.Primitives.SelectMany(each => StepsOf(each).Of(thenTask)))
                if (earlier.Node == later.Node)
                    ClusterAction.Connect(earlier, later, link);
    }

    /// <summary>
    /// Links each step of the first resource for its task to each step of the second resource for its task.
    /// </summary>
    /// <param name="holdsOtherNodes">Whether an impossible step also forbids those that follow on other nodes.</param>
    private void Pair(
        Instance first, string firstTask, Instance then, string thenTask, Link link, bool holdsOtherNodes = true)
    {
        Invariant.That(first != then);
        foreach (var one in first.Primitives)
        {
            var earlier = StepsOf(one).Of(firstTask);
            if (earlier.Length == 0) continue;
            // A group has restarted once its last member has.
            var isOver = first.Kind != ResourceKind.Group || one == first.Primitives[^1];
            var each = isOver || (link & Link.NeedsFirstToAct) == 0 ? link : link & ~Link.RequiresThen;
            if (firstTask == "start" && one is { IsStarting: true, EnclosingClone: not null })
                each &= ~Link.RequiresThen; // Repeating an unconfirmed start is not a restart.
            foreach (var other in Followers(then))
            foreach (var before in earlier)
            foreach (var after in StepsOf(other).Of(thenTask))
                ClusterAction.Connect(
                    before, after, holdsOtherNodes || before.Node == after.Node ? each : each & ~Link.NeedsFirst);
        }
    }
}
