using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Links the steps of different resources, as constraints, groups and clones demand. As in Pacemaker's order
/// constraints, <c>first</c> is the resource that acts first, <c>then</c> is the one that follows, and a task is the
/// name of an action.
/// </summary>
/// <remarks>
/// A step is a planned action, such as the start of a resource on a node. A primitive is a single resource with an
/// agent. A guest is a remote node that runs inside a resource, its container. Every <see cref="Link"/> makes the
/// second step wait for the first, and its flags add to that:
/// <list type="bullet">
/// <item><c>Order</c> adds nothing.</item>
/// <item><c>RequiresThen</c>: if the first step happens, so must the second. This restarts a follower.</item>
/// <item><c>NeedsFirst</c>: if the first step is impossible, so is the second.</item>
/// <item><c>NeedsFirstToAct</c>: like <c>NeedsFirst</c>, but a follower that already runs may keep running.</item>
/// </list>
/// A <c>Quirk</c> selects Pacemaker's behaviour, and is in force only when a Pacemaker configuration is planned.
/// </remarks>
internal sealed class OrderLinker(ClusterState state, ActionGraph graph, StepTable steps)
{
    // The link of a mandatory order: the follower restarts with the first resource, and cannot start without it.
    private const Link MandatoryLink = Link.RequiresThen | Link.NeedsFirst;

    // The resources and tasks of the constraints applied so far, to skip duplicates.
    private SortedSet<string>? _seenConstraints;

    /// <summary>The constraints as pairs of resources, with the inverse of each symmetrical one.</summary>
    public List<(Instance First, string FirstTask, Instance Then, string ThenTask)> AppliedOrders { get; } = [];

    /// <summary>Adds the links that groups, remote nodes and order constraints demand.</summary>
    public void LinkAll()
    {
        Invariant.That(steps.All.Count == state.Primitives.Length);
        foreach (var resource in state.Resources) LinkGroupMembers(resource);
        foreach (var resourceSteps in steps.All) LinkRemoteNodeSteps(resourceSteps);
        foreach (var constraint in state.Input.Orders)
        {
            if (constraint.Sets.Count > 0) new OrderSetLinker(state, graph, this).LinkSets(constraint);
            else LinkPairConstraint(constraint);
        }
    }

    /// <summary>Applies a constraint that has no resource sets to each pair of resources that it stands for.</summary>
    private void LinkPairConstraint(OrderConstraint constraint)
    {
        foreach (var first in state.Resolve(constraint.First))
        {
            foreach (var then in state.Resolve(constraint.Then))
                if (first != then)
                    AddConstraint(constraint, first, constraint.FirstAction, then, constraint.ThenAction);
        }
    }

    public ResourceSteps GetSteps(Instance primitive) => steps.GetSteps(primitive);

    /// <summary>
    /// Orders a resource on a remote node after that node's connection, and a guest after its container.
    /// </summary>
    private void LinkRemoteNodeSteps(ResourceSteps resourceSteps)
    {
        // The connection to a guest starts after the guest's container, and stops before it.
        if (resourceSteps.Instance is { Container: { } container, Parent: null } connection)
        {
            LinkSteps(container, "start", connection, "start", MandatoryLink);
            LinkSteps(connection, "stop", container, "stop", Link.NeedsFirst);
        }

        // A resource that is placed on a remote node starts after that node's connection and, on a guest, its
        // container.
        if (resourceSteps.Instance.Target?.Connection is { } targetConnection)
        {
            LinkSteps(targetConnection, "start", resourceSteps.Instance, "start",
                targetConnection.Container is null ? Link.NeedsFirstToAct : Link.NeedsFirst);
            if (targetConnection.Container is { } host)
                LinkSteps(host, "start", resourceSteps.Instance, "start", MandatoryLink);
        }

        foreach (var stop in resourceSteps.Stops)
            if (stop.Node is { Connection: { } currentConnection } node)
                LinkRemoteStop(stop, resourceSteps.Instance, node, currentConnection);
    }

    /// <summary>
    /// Orders a stop on a remote node. The stop needs a connection, so it runs before the current connection closes or,
    /// if that is lost, after the next one opens. An unclean node is fenced instead, and needs no connection.
    /// </summary>
    private void LinkRemoteStop(ClusterAction stop, Instance instance, Node node, Instance connection)
    {
        // A lost guest is off once its container has stopped.
        if (node.IsUnclean && connection.Container is { } container)
            LinkSteps(container, "stop", instance, "start", Link.NeedsFirstToAct);
        if (node.IsUnclean) return;
        var isConnectionLost = connection.Container is null
            && (!node.IsOnline || Array.TrueForAll(connection.RunningOn, host => host.IsUnclean));
        if (isConnectionLost)
            foreach (var connect in GetSteps(connection).GetStepsForTask("start"))
                ClusterAction.Connect(connect, stop, Link.NeedsFirstToAct);
        else
            foreach (var disconnect in GetSteps(connection).Stops) ClusterAction.Connect(stop, disconnect, Link.Order);
    }

    /// <summary>Orders a group's members: they start and are promoted in order, and end in reverse order.</summary>
    private void LinkGroupMembers(Instance instance)
    {
        foreach (var child in instance.Children) LinkGroupMembers(child);
        if (instance.Kind != ResourceKind.Group || instance.Settings.IsOrdered == false) return;
        for (var index = 1; index < instance.Children.Length; index++)
        {
            var previous = instance.Children[index - 1];
            var member = instance.Children[index];
            // A bundle generates ("implies") a group of an address and a container. The container keeps running while
            // its address is recovered, so that link must not restart it.
            var isBundleContainer = instance.Definition.IsImplied && member.IsContainer;
            var startLink = isBundleContainer ? Link.NeedsFirst : MandatoryLink;
            LinkSteps(previous, "start", member, "start", startLink);
            LinkSteps(previous, "promote", member, "promote", MandatoryLink);
            LinkSteps(member, "stop", previous, "stop", Link.NeedsFirst);
            // A "stay" is a stop that cannot happen (see ResourceSteps.BlockedStops).
            LinkSteps(member, "stay", previous, "stop", Link.NeedsFirst);
            LinkSteps(member, "demote", previous, "demote", Link.NeedsFirst);
        }
    }

    /// <summary>
    /// Links two different resources by a constraint, and also in reverse if the constraint is symmetrical.
    /// </summary>
    public void AddConstraint(
        OrderConstraint constraint, Instance first, string firstTask, Instance then, string thenTask)
    {
        Invariant.That(first != then);
        // If two constraints order the same steps, only the first one counts.
        _seenConstraints ??= new SortedSet<string>(StringComparer.Ordinal);
        if (!_seenConstraints.Add($"{first.Id} {firstTask} {then.Id} {thenTask}")) return;
        LinkResources(first, firstTask, then, thenTask, ChooseLink(constraint, first, then), constraint.RequireAll);
        AppliedOrders.Add((first, firstTask, then, thenTask));
        if (!constraint.Symmetrical) return;
        var inverseFirstTask = OrderConstraint.Inverse(firstTask);
        var inverseThenTask = OrderConstraint.Inverse(thenTask);
        // For example, the inverse of "stop A, then stop B" is "start B, then start A". A then restarts with B, as in
        // any order of starts. An inverse order that involves a stop or a demotion restarts nothing.
        var causesRestarts = !StopOrder.IsStopOrDemote(inverseFirstTask) && !StopOrder.IsStopOrDemote(inverseThenTask)
            && !state.HasQuirk(Quirk.StopOrdersRestartNothing);
        var linkIfMandatory = causesRestarts ? MandatoryLink : Link.NeedsFirst;
        var link = constraint.Kind == OrderKind.Mandatory ? linkIfMandatory : Link.Order;
        LinkResources(then, inverseThenTask, first, inverseFirstTask, link, requiresAll: true);
        AppliedOrders.Add((then, inverseThenTask, first, inverseFirstTask));
    }

    /// <summary>Returns the link for the forward direction of a constraint. The first matching arm wins.</summary>
    private Link ChooseLink(OrderConstraint constraint, Instance first, Instance then) => constraint switch
    {
        { Kind: OrderKind.Mandatory, Symmetrical: true } => MandatoryLink,
        // Pacemaker enforces the clone-min of a cloned primitive even for an optional or one-way order.
        _ when state.HasQuirk(Quirk.CloneMinIsStrict)
            && first is { CloneSettings.Min: > 0, Children: [{ IsPrimitive: true }, ..] } => Link.NeedsFirst,
        // In Pacemaker, a one-way (not symmetrical) mandatory order restarts nothing.
        { Kind: OrderKind.Mandatory } when state.HasQuirk(Quirk.OneWayOrdersAreWeak) => Link.NeedsFirstToAct,
        { Kind: OrderKind.Optional } when then.Meta["restart-type"] == "restart" => Link.RequiresThen,
        // In Ocf, a one-way mandatory order restarts its follower, unless the follower is a clone.
        { Kind: OrderKind.Mandatory } =>
            Link.NeedsFirstToAct | (then.CloneSettings is null ? Link.RequiresThen : Link.Order),
        _ => Link.Order,
    };

    /// <summary>Links two resources in one direction, by the rule that fits their kinds and tasks.</summary>
    /// <remarks>
    /// <paramref name="requiresAll"/> is the constraint's <c>require-all</c>. A clone is interleaved if each of its
    /// instances depends only on the other clone's instance on the same node.
    /// </remarks>
    private void LinkResources(
        Instance first, string firstTask, Instance then, string thenTask, Link link, bool requiresAll)
    {
        // A bundle's first child is the clone of its containers, and its last child is the resource inside. A bundle
        // starts with its containers, and counts as started once the resource inside has, unless that is disabled.
        if (first is { Kind: ResourceKind.Bundle, Children: [.., var inner] })
        {
            var meansContainers = firstTask == "stop"
                || (firstTask == "start" && Array.TrueForAll(inner.Primitives, each => each.Target is null));
            first = meansContainers ? first.Children[0] : inner;
        }

        // As the follower, a bundle starts and stops with its containers, and changes roles with the resource inside.
        if (then.Kind == ResourceKind.Bundle)
            then = thenTask is "start" or "stop" ? then.Children[0] : then.Children[^1];
        var isStartOrPromote = firstTask is "start" or "promote";
        // An interleaved clone follows the start or promotion of a clone that has no clone-min.
        if (first.CloneSettings is { Min: 0 } && then.CloneSettings is { IsInterleaved: true } && isStartOrPromote
            && requiresAll)
        {
            LinkInterleavedClones(first, firstTask, then, thenTask, link);
            return;
        }

        // A clone follows the stop or demotion of an interleaved clone.
        if (first.CloneSettings is { IsInterleaved: true } && then.CloneSettings is not null && !isStartOrPromote)
        {
            LinkClonesPerNode(first, firstTask, then, thenTask, link);
            return;
        }

        // One stop or demotion follows another.
        if (!isStartOrPromote && StopOrder.IsStopOrDemote(thenTask) && !state.HasQuirk(Quirk.StuckUsersIgnoreNodes))
        {
            LinkStopsOrDemotions(first, firstTask, then, thenTask, link);
            return;
        }

        if (first.CloneSettings is null || !isStartOrPromote)
        {
            // If the first resource is a clone, the task is its stop or demotion. Drop NeedsFirst then, so that one
            // instance that cannot be stopped does not hold up what is ordered with the whole clone.
            LinkSteps(first, firstTask, then, thenTask, first.CloneSettings is null ? link : link & ~Link.NeedsFirst);
            return;
        }

        // What remains is a follower of the start or promotion of a clone as a whole.
        LinkThroughGate(first, firstTask, then, thenTask, link, requiresAll);
    }

    /// <summary>
    /// Orders a resource after the start or promotion of a clone. One running instance is enough, or as many as
    /// <c>clone-min</c> demands. The gate between them is a pseudo-action that is possible only if that many are.
    /// </summary>
    private void LinkThroughGate(
        Instance first, string firstTask, Instance then, string thenTask, Link link, bool requiresAll)
    {
        Invariant.That(first.CloneSettings is not null);
        var minInstances =
            state.HasQuirk(Quirk.CloneMinIsStrict)
                ? first.CloneSettings.Min
                : Math.Min(first.CloneSettings.Min, first.CloneSettings.Max);
        var gate =
            graph.Add("running", first, node: null, isRequired: false, minPredecessors: Math.Max(1, minInstances));
        // With require-all, a follower that is a clone restarts, through the gate, whenever any instance of the first
        // clone starts. Any other follower restarts only with the instance on its own node (see the last loop).
        var gateLink = then.CloneSettings is null || !requiresAll ? Link.Order : Link.RequiresThen;
        // A group runs once its last member does.
        foreach (var primitive in first.Children.Select(child => child.Primitives[^1]))
            foreach (var action in GetSteps(primitive).GetStepsForTask(firstTask))
                ClusterAction.Connect(action, gate, gateLink);
        foreach (var primitive in GetOrderedPrimitives(then))
            foreach (var action in GetSteps(primitive).GetStepsForTask(thenTask))
            {
                ClusterAction.Connect(gate, action, link);
                if (then.CloneSettings is null && requiresAll && !action.IsRequired)
                    LinkToInstanceOnSameNode(first, firstTask, action, link & Link.RequiresThen);
            }
    }

    /// <summary>
    /// Returns the follower's primitives that must wait for the first resource. That is all of them, except for the IP
    /// addresses in a group or clone that a bundle has generated ("implied").
    /// </summary>
    private static Instance[] GetOrderedPrimitives(Instance then) =>
        then is { IsPrimitive: false, Definition.IsImplied: true }
            ? Array.FindAll(then.Primitives, each => each.Definition.Type != "IPaddr2")
            : then.Primitives;

    /// <summary>
    /// Links an action to the clone's instance on the same node, so that the resource restarts with that instance.
    /// </summary>
    private void LinkToInstanceOnSameNode(Instance clone, string task, ClusterAction then, Link link)
    {
        Invariant.That(clone.CloneSettings is not null);
        foreach (var each in clone.Primitives)
            if (GetSteps(each).Node == then.Node)
                foreach (var action in GetSteps(each).GetStepsForTask(task))
                    ClusterAction.Connect(action, then, link);
    }

    /// <summary>
    /// Orders each instance after the instance of the other clone on the same node. If there is none, a link that is
    /// more than a plain order forbids the instance's step.
    /// </summary>
    private void LinkInterleavedClones(Instance first, string firstTask, Instance then, string thenTask, Link link)
    {
        Invariant.That(first.CloneSettings is not null && then.CloneSettings is not null);
        foreach (var follower in then.Children)
        {
            var node = GetSteps(follower.Primitives[0]).Node;
            var counterpart = Array.Find(
                first.Children,
                each => node is not null && GetSteps(each.Primitives[0]).Node == node);
            var needsCounterpart =
                state.HasQuirk(Quirk.OneWayOrdersAreWeak) ? (link & Link.NeedsFirst) != 0 : link != Link.Order;
            if (counterpart is not null) LinkSteps(counterpart, firstTask, follower, thenTask, link);
            else if (needsCounterpart)
                foreach (var each in follower.Primitives)
                    foreach (var action in GetSteps(each).GetStepsForTask(thenTask))
                        graph.Forbid(action, $"no instance of {first.Id} on its node", first);
        }
    }

    /// <summary>
    /// Orders the stop or demotion of a user (a dependent resource) before that of its provider. A user that cannot
    /// stop blocks the provider's instance on its own node. It blocks the instances on other nodes only if none would
    /// remain (scenario a-frozen-dependent-does-not-keep-another-node-from-leaving).
    /// </summary>
    private void LinkStopsOrDemotions(Instance user, string userTask, Instance provider, string providerTask, Link link)
    {
        var hasRemainingInstance =
            provider.CloneSettings is not null
                && provider.Children.Select(each => each.Primitives[^1]).Any(StaysInRole);
        LinkSteps(user, userTask, provider, providerTask, link, blocksOtherNodes: !hasRemainingInstance);

        // Whether an instance of the provider stays where it is, in the role that the task would end.
        bool StaysInRole(Instance instance) => instance is { Target: { } node, IsFailed: false }
            && (providerTask == "stop"
                ? instance.RunningOn.Contains(node)
                : instance.NextRole == Role.Promoted && instance.PromotedOn.Contains(node));
    }

    /// <summary>
    /// Links the steps of two clones node by node. For example, a file system stays mounted while the database on the
    /// same node cannot be stopped.
    /// </summary>
    private void LinkClonesPerNode(Instance first, string firstTask, Instance then, string thenTask, Link link)
    {
        Invariant.That(first.CloneSettings is not null && then.CloneSettings is not null);
        foreach (var earlier in first.Primitives.SelectMany(each => GetSteps(each).GetStepsForTask(firstTask)))
            foreach (var later in then.Primitives.SelectMany(each => GetSteps(each).GetStepsForTask(thenTask)))
                if (earlier.Node == later.Node)
                    ClusterAction.Connect(earlier, later, link);
    }

    /// <summary>
    /// Links each step of the first resource for its task to each step of the second resource for its task.
    /// </summary>
    /// <param name="blocksOtherNodes">Whether an impossible step also forbids those that follow on other nodes.</param>
    private void LinkSteps(
        Instance first, string firstTask, Instance then, string thenTask, Link link, bool blocksOtherNodes = true)
    {
        Invariant.That(first != then);
        foreach (var firstPrimitive in first.Primitives)
        {
            var firstSteps = GetSteps(firstPrimitive).GetStepsForTask(firstTask);
            if (firstSteps.Length == 0) continue;
            // A group has restarted once its last member has. So with a NeedsFirstToAct link, the earlier members do
            // not restart the follower.
            var completesRestart = first.Kind != ResourceKind.Group || firstPrimitive == first.Primitives[^1];
            var effectiveLink = link;
            if (!completesRestart && (link & Link.NeedsFirstToAct) != 0) effectiveLink &= ~Link.RequiresThen;
            if (firstTask == "start" && firstPrimitive is { IsStarting: true, EnclosingClone: not null })
                effectiveLink &= ~Link.RequiresThen; // Repeating an unconfirmed start is not a restart.
            foreach (var thenPrimitive in GetOrderedPrimitives(then))
            foreach (var before in firstSteps)
            foreach (var after in GetSteps(thenPrimitive).GetStepsForTask(thenTask))
            {
                var canBlock = blocksOtherNodes || before.Node == after.Node;
                ClusterAction.Connect(before, after, canBlock ? effectiveLink : effectiveLink & ~Link.NeedsFirst);
            }
        }
    }
}
