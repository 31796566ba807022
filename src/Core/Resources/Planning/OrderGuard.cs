using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Why a mandatory order forbids a step for now.</summary>
/// <param name="Other">The role that must be present first, or be gone first.</param>
/// <param name="Nodes">Where that role may still be present. Empty if it is missing.</param>
internal readonly record struct OrderWait(ResourceRole Other, NodeSet Nodes);

/// <summary>
/// The final safety check of the mandatory orders (paper 4.4.5). It reads only the nodes' reports, so a mistake of the
/// scheduler results in a wait rather than a violation. In an order, the user is the resource that depends on another
/// one, its provider. A start or promotion is allowed only if its providers are certainly active, and a stop or
/// demotion only if its users are certainly gone. <see cref="StepRules"/> keeps the order within a group.
/// </summary>
internal sealed class OrderGuard(SchedulerModel model)
{
    /// <summary>The stops and demotions of clones admitted in the current batch, which no report shows yet.</summary>
    private readonly List<PlannedAction> _batch = [];

    public void BeginBatch() => _batch.Clear();

    /// <summary>Records a step that has passed all checks.</summary>
    public void Admit(in PlannedAction step)
    {
        var isEnd = step.Action is AgentAction.Stop or AgentAction.Demote;
        if (isEnd && model.GroupOf(step.Resource).CloneOptions is not null) _batch.Add(step);
    }

    /// <summary>Returns what the step must wait for; null if no order forbids it.</summary>
    public OrderWait? FindWait(in PlannedAction step, in Situation situation)
    {
        if (model.Orders.All is []) return null;
        // No order can name the promoted role of a clone that has lost its roles, so its demotion counts as a stop.
        var isOfRole =
            step.Action is AgentAction.Promote or AgentAction.Demote && model.GroupOf(step.Resource).IsPromotable;
        var role = new ResourceRole(step.Resource, isOfRole);
        if (step.Action is AgentAction.Start or AgentAction.Promote) return FindMissing(role, step.Node, situation);
        var state = situation.Table[step.Node, step.Resource].State;
        // After a live migration the users are served by the target.
        if (step.Action is not (AgentAction.Stop or AgentAction.Demote) || state == ResourceState.Departed) return null;
        // A failed instance may be promoted, so its stop may be its demotion too.
        return FindUser(role, step.Node, situation)
            ?? (state == ResourceState.Failed ? FindUser(role with { IsPromoted = true }, step.Node, situation) : null);
    }

    /// <summary>Returns the nodes on which the role is reported active, and is not being stopped or demoted.</summary>
    private static NodeSet CertainlyPresent(ResourceRole role, in Situation situation)
    {
        var table = situation.Table;
        var nodes = table.In(role.Resource, ResourceState.Promoted);
        if (!role.IsPromoted)
            nodes |= table.In(role.Resource, ResourceState.Started) | table.In(role.Resource, ResourceState.Promoting)
                | table.In(role.Resource, ResourceState.Demoting);
        foreach (var node in nodes)
            if (Ends(situation.UnderWay(role.Resource, node), role))
                nodes -= node;
        foreach (var node in situation.Away)
        {
            var left = situation.Detached.StateOf(node, situation.Configuration.Resources[role.Resource].Id);
            if (role.IsPromoted ? left == ResourceState.Promoted : left.IsRunning()) nodes += node;
        }

        return nodes;
    }

    private static bool Ends(AgentAction? action, ResourceRole role) =>
        action == AgentAction.Stop || (action == AgentAction.Demote && role.IsPromoted);

    /// <summary>Whether the role may be active on the node. An unknown state counts as active.</summary>
    private static bool MayBePresent(ResourceRole role, NodeId node, in Situation situation)
    {
        var status = situation.Table[node, role.Resource];
        var underWay = situation.UnderWay(role.Resource, node);
        return role.IsPromoted
            ? status.State == ResourceState.Unknown || status.State.HasRole() || status.IsFailedPrimary
                || underWay == AgentAction.Promote
            : status.State != ResourceState.Stopped || underWay is not (null or AgentAction.Notify);
    }

    private OrderWait? FindMissing(ResourceRole user, NodeId node, in Situation situation)
    {
        foreach (var need in model.Orders.NeedsOf(user))
        {
            var present = NodeSet.Empty;
            foreach (var provider in need.Providers) present |= CertainlyPresent(provider, situation);
            if (present.Count < need.MinInstances || (need.IsLocal && !present.Contains(node)))
                return new OrderWait(need.Providers[0], NodeSet.Empty);
        }

        return null;
    }

    private OrderWait? FindUser(ResourceRole provider, NodeId node, in Situation situation)
    {
        foreach (var need in model.Orders.UsersOf(provider))
        {
            var users = NodeSet.Empty;
            foreach (var other in NodesServed(need, provider, node, situation))
                if (MayBePresent(need.User, other, situation) && !IsLeftAlone(need.User, other, situation))
                    users += other;
            if (!users.IsEmpty) return new OrderWait(need.User, users);
        }

        return null;
    }

    /// <summary>Returns the nodes on which the user must be gone before that instance of the provider ends.</summary>
    private NodeSet NodesServed(OrderNeed need, ResourceRole provider, NodeId node, in Situation situation)
    {
        if (need.IsLocal) return NodeSet.Of(node);
        // No user has to end if another instance of a provider remains.
        foreach (var other in need.Providers)
        {
            var remaining = Remaining(other, situation);
            if (other == provider) remaining -= NodeSet.Of(node);
            if (!remaining.IsEmpty) return NodeSet.Empty;
        }

        var isDisabled = need.Providers is [_] && !situation.IsWanted[model.GroupOf(provider.Resource).Index];
        if (need.HasSoleProvider || need.RestartsWithAnyInstance || isDisabled) return situation.Members;

        // As in Pacemaker, a healthy user on another node goes on while the last instance of a clone restarts or
        // moves. So an application is not restarted by each switchover of its database.
        return situation.Members - situation.Table.RunningOn(need.User.Resource);
    }

    /// <summary>Returns the nodes on which the role is still active after the steps of the current batch.</summary>
    private NodeSet Remaining(ResourceRole role, in Situation situation)
    {
        var nodes = CertainlyPresent(role, situation);
        foreach (var step in _batch)
            if (step.Resource == role.Resource && Ends(step.Action, role))
                nodes -= step.Node;
        return nodes;
    }

    /// <summary>
    /// Whether the cluster must not stop that instance. The scheduler then decides what follows for the others.
    /// </summary>
    private bool IsLeftAlone(ResourceRole user, NodeId node, in Situation situation)
    {
        var group = model.GroupOf(user.Resource);
        var isBlockedAsDouble =
            group.MultipleActive == MultipleActivePolicy.Block && !situation.RunsTwiceOn(group).IsEmpty;
        return !situation.IsManaged[group.Index] || situation.Maintenance.Contains(node) || isBlockedAsDouble
            || LossPolicies.IsFrozen(group, situation);
    }
}
