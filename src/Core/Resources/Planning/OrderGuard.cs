using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>Why a mandatory order forbids a step for now.</summary>
/// <param name="Other">The role that must be present first, or be gone first.</param>
/// <param name="Nodes">
/// If the step waits for that role to end: the nodes on which it may still be present. Empty if the step waits for
/// that role to begin.
/// </param>
internal readonly record struct OrderWait(ResourceRole Other, NodeSet Nodes);

/// <summary>
/// The final safety check of the mandatory orders (paper 4.4.5). It reads only the nodes' reports, so a mistake of the
/// scheduler results in a wait rather than a violation. In an order, the "user" is the resource that depends on another
/// resource, its "provider". A role is a resource either as merely running or as promoted. A step is one action of a
/// plan, and a batch is the steps that are checked together. A start or promotion is allowed only if its providers are
/// certainly active, and a stop or demotion only if its users are certainly gone. <see cref="StepGuard"/> keeps the
/// order within a group.
/// </summary>
internal sealed class OrderGuard(SchedulerModel model)
{
    /// <summary>The stops and demotions of clones admitted in the current batch, which no report shows yet.</summary>
    private readonly List<PlannedAction> _batch = [];

    public void BeginBatch() => _batch.Clear();

    /// <summary>Records a step that has passed all checks.</summary>
    public void RecordAdmittedStep(in PlannedAction step)
    {
        var isStopOrDemote = step.Action is AgentAction.Stop or AgentAction.Demote;
        if (isStopOrDemote && model.GroupOf(step.Resource).CloneOptions is not null) _batch.Add(step);
    }

    /// <summary>Returns what the step must wait for; null if no order forbids it.</summary>
    public OrderWait? FindWait(in PlannedAction step, in Situation situation)
    {
        if (model.Orders.All is []) return null;
        // If a configuration change has made a clone non-promotable, no order can name its promoted role any more. The
        // demotion of such a clone is therefore checked like a stop.
        var changesRole = step.Action is AgentAction.Promote or AgentAction.Demote;
        var isPromotedRole = changesRole && model.GroupOf(step.Resource).IsPromotable;
        var role = new ResourceRole(step.Resource, isPromotedRole);
        if (step.Action is AgentAction.Start or AgentAction.Promote)
            return FindMissingProvider(role, step.Node, situation);
        var state = situation.Table[step.Node, step.Resource].State;
        // A resource that has migrated away (Departed) may be stopped, because the target now serves its users.
        if (step.Action is not (AgentAction.Stop or AgentAction.Demote) || state == ResourceState.Departed) return null;
        // A failed instance may still be promoted, so its stop must wait for the users of the promoted role too.
        return FindActiveUser(role, step.Node, situation)
            ?? (state == ResourceState.Failed
                ? FindActiveUser(role with { IsPromoted = true }, step.Node, situation)
                : null);
    }

    /// <summary>Returns the nodes on which the role is reported active, and is not being stopped or demoted.</summary>
    private static NodeSet FindCertainlyActiveNodes(ResourceRole role, in Situation situation)
    {
        var table = situation.Table;
        var nodes = table.In(role.Resource, ResourceState.Promoted);
        if (!role.IsPromoted)
            nodes |= table.In(role.Resource, ResourceState.Started) | table.In(role.Resource, ResourceState.Promoting)
                | table.In(role.Resource, ResourceState.Demoting);
        foreach (var node in nodes)
            if (EndsRole(situation.UnderWay(role.Resource, node), role))
                nodes -= node;
        // A detached node has left its resources running, so the states that it last reported still count.
        foreach (var node in situation.AbsentDetached)
        {
            var lastState = situation.Detached.StateOf(node, situation.Configuration.Resources[role.Resource].Id);
            if (role.IsPromoted ? lastState == ResourceState.Promoted : lastState.IsRunning()) nodes += node;
        }

        return nodes;
    }

    private static bool EndsRole(AgentAction? action, ResourceRole role) =>
        action == AgentAction.Stop || (action == AgentAction.Demote && role.IsPromoted);

    /// <summary>Whether the role may be active on the node. An unknown state counts as active.</summary>
    private static bool MayBeActive(ResourceRole role, NodeId node, in Situation situation)
    {
        var status = situation.Table[node, role.Resource];
        var underWay = situation.UnderWay(role.Resource, node);
        if (role.IsPromoted)
            return status.State == ResourceState.Unknown || status.State.MayBePromoted() || status.IsFailedPrimary
                || underWay == AgentAction.Promote;
        // Any action under way may be activating the resource, except a notification.
        return status.State != ResourceState.Stopped || underWay is not (null or AgentAction.Notify);
    }

    /// <summary>Returns a wait for a provider that the user needs on the node; null if none is missing.</summary>
    private OrderWait? FindMissingProvider(ResourceRole user, NodeId node, in Situation situation)
    {
        foreach (var requirement in model.Orders.GetRequirements(user))
        {
            var providerNodes = NodeSet.Empty;
            foreach (var provider in requirement.Providers)
                providerNodes |= FindCertainlyActiveNodes(provider, situation);
            // A local requirement needs the provider on the user's own node.
            if (providerNodes.Count < requirement.MinInstances
                || (requirement.IsLocal && !providerNodes.Contains(node)))
                return new OrderWait(requirement.Providers[0], NodeSet.Empty);
        }

        return null;
    }

    /// <summary>Returns a wait for a user that must end before the provider ends on the node; null if none.</summary>
    private OrderWait? FindActiveUser(ResourceRole provider, NodeId node, in Situation situation)
    {
        foreach (var requirement in model.Orders.GetRequirementsOnProvider(provider))
        {
            var activeUserNodes = NodeSet.Empty;
            foreach (var other in FindNodesWhereUserMustEnd(requirement, provider, node, situation))
                if (MayBeActive(requirement.User, other, situation)
                    && !IsStopForbidden(requirement.User, other, situation))
                    activeUserNodes += other;
            if (!activeUserNodes.IsEmpty) return new OrderWait(requirement.User, activeUserNodes);
        }

        return null;
    }

    /// <summary>
    /// Returns the nodes on which the user must be gone before the provider's instance on <paramref name="node"/> ends.
    /// </summary>
    private NodeSet FindNodesWhereUserMustEnd(
        OrderRequirement requirement, ResourceRole provider, NodeId node, in Situation situation)
    {
        if (requirement.IsLocal) return NodeSet.Of(node);
        // No user has to end if another instance of a provider remains.
        foreach (var other in requirement.Providers)
        {
            var remaining = FindRemainingNodes(other, situation);
            if (other == provider) remaining -= NodeSet.Of(node);
            if (!remaining.IsEmpty) return NodeSet.Empty;
        }

        // The last instance of the provider is ending. The user must first end on all nodes in three cases:
        // - the provider is not a clone (HasSoleProvider),
        // - the user restarts whenever an instance of the provider starts, or
        // - the only provider is disabled, and so will not return.
        var isDisabled = requirement.Providers is [_] && !situation.IsWanted[model.GroupOf(provider.Resource).Index];
        if (requirement.HasSoleProvider || requirement.RestartsWithAnyInstance || isDisabled) return situation.Members;

        // Otherwise only a user that is not running properly must end. As in Pacemaker, a healthy user goes on while
        // the last instance of a clone restarts or moves, so a database's switchover does not restart its application.
        return situation.Members - situation.Table.RunningOn(requirement.User.Resource);
    }

    /// <summary>Returns the nodes on which the role is still active after the steps of the current batch.</summary>
    private NodeSet FindRemainingNodes(ResourceRole role, in Situation situation)
    {
        var nodes = FindCertainlyActiveNodes(role, situation);
        foreach (var step in _batch)
            if (step.Resource == role.Resource && EndsRole(step.Action, role))
                nodes -= step.Node;
        return nodes;
    }

    /// <summary>
    /// Whether the cluster is not allowed to stop the user on that node. The guard does not wait for such a user,
    /// because the wait would never end. The scheduler alone then decides whether the provider may be stopped.
    /// </summary>
    private bool IsStopForbidden(ResourceRole user, NodeId node, in Situation situation)
    {
        var group = model.GroupOf(user.Resource);
        var isBlockedByMultipleActive =
            group.MultipleActive == MultipleActivePolicy.Block && !situation.RunsTwiceOn(group).IsEmpty;
        return !situation.IsManaged[group.Index] || situation.Maintenance.Contains(node) || isBlockedByMultipleActive
            || LossPolicies.IsFrozen(group, situation);
    }
}
