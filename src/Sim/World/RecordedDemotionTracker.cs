using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tracks the demotions of agents with <c>primary-until-stopped</c>. Such a demotion is only recorded: the instance
/// keeps serving as a primary, while its agent reports it as unpromoted.
/// </summary>
/// <remarks>
/// Only a stop really ends the primary role of such an instance. So if a coordinator promotes another instance without
/// having requested that stop, there are two primaries. If the coordinator meant to keep the old primary as a replica,
/// the agent is to blame and not the cluster. This class records those old primaries in the promoted role's
/// <c>SwitchedOver</c> set, for which the checkers grant an exemption.
/// </remarks>
internal sealed class RecordedDemotionTracker(World world)
{
    // The first request to stop an instance since its demotion.
    private readonly Dictionary<(NodeId Node, string Resource), (ViewId View, long At)> _stopRequests = [];

    // The last request to demote an instance, if its notification announced that a stop follows.
    private readonly Dictionary<(NodeId Node, string Resource), (ViewId View, long At)> _announcedStops = [];

    // For each demoted instance: its node's view at the demotion if the node was in a committed standby, and else null.
    private readonly Dictionary<(NodeId Node, int Resource), ViewId?> _demotedInStandby = [];

    public void RecordDemotion(int resource, NodeId node)
    {
        _demotedInStandby[(node, resource)] =
            world.Truth.Prohibitions.CommittedStandbyNodes.Contains(node) ? world.Truth.Beliefs.ViewOf(node)?.Id : null;
        world.Truth.Promotion(resource).RecordDemotion(node);
        var id = world.Configuration.Resources[resource].Id;
        _stopRequests.Remove((node, id));
        world.Report(node, new Told("agent", $"records the demotion of {id}, which serves on as a primary"));
    }

    /// <summary>Follows a coordinator's requests to demote and to stop instances.</summary>
    public void OnSent(NodeId to, RunAction request)
    {
        var instance = (to, ResourceAliases.GetOriginalId(request.Resource, world.Configuration));
        var sent = (request.View, world.Simulation.Now);
        if (request.Action == AgentAction.Demote) _announcedStops.Remove(instance);
        // A demotion's notification (News) lists the nodes on which the same plan stops an instance.
        if (request is { Action: AgentAction.Demote, News.Transition.Stop: var stops } && stops.Contains(to))
            _announcedStops[instance] = sent;
        if (request.Action != AgentAction.Stop) return;
        _stopRequests.TryAdd(instance, sent);

        // With notifications, the stop is requested in a later round, possibly after the new promotion has begun. By
        // then OnPromotionBegins has added the node to SwitchedOver. Take that back if the stop was planned all along:
        // the demotion announced it, and no fault, command or view change came in between.
        var wasAnnounced = _announcedStops.Remove(instance, out var demotion);
        var wasPlanned = wasAnnounced && demotion.View == request.View && world.Truth.LastFaultAt < demotion.At;
        if (!wasPlanned) return;
        var resource = world.IndexOf(request.Resource);
        if (resource >= 0) world.Truth.Promotion(resource).SwitchedOver -= to;
    }

    /// <summary>Finds the former primaries that the coordinator of this promotion meant to keep as replicas.</summary>
    public void OnPromotionBegins(StartedAction promotion)
    {
        var promotedRole = world.Truth.Promotion(promotion.Resource);
        var id = world.Configuration.Resources[promotion.Resource].Id;
        foreach (var node in promotedRole.DemotedOnRecord - promotion.Node)
        {
            if (WasStopRequired(node, promotion)) continue;
            // promotion.Order is the coordinator's request for the promotion.
            var wasStopRequested = _stopRequests.TryGetValue((node, id), out var stop)
                && stop.View == promotion.Order.View && stop.At <= promotion.Order.At;
            if (!wasStopRequested) promotedRole.SwitchedOver += node;
        }
    }

    /// <summary>
    /// Whether the coordinator had to stop the demoted instance before this promotion. That is so if the instance's
    /// node has been in standby since the demotion, in the promotion's view, and nothing may hold the stop up. Without
    /// this check, a coordinator that requests the stop too late would get an exemption for its own bug.
    /// </summary>
    private bool WasStopRequired(NodeId node, StartedAction promotion) =>
        _demotedInStandby.GetValueOrDefault((node, promotion.Resource)) == promotion.Order.View
        && world.Truth.Prohibitions.CommittedStandbyNodes.Contains(node) && !MayStopBeBlocked();

    /// <summary>
    /// Whether some resource may be unable to stop, and so hold up a stop that must follow its own. It may be unmanaged
    /// or in maintenance, be frozen by the loss of a ticket, or have failed.
    /// </summary>
    private bool MayStopBeBlocked() =>
        world.Exemptions.Commands.MayHaveUnmanagedResources
        || world.Configuration.Groups.Any(each => !each.IsLookedAfter)
        || world.Configuration.Tickets.Any(each => each.LossPolicy == "freeze")
        || world.Truth.Machines.Any(each => each.HasFailedAction);
}
