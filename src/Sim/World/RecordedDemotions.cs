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
internal sealed class RecordedDemotions(World world)
{
    // The first request to stop an instance since its demotion.
    private readonly Dictionary<(NodeId Node, string Resource), (ViewId View, long At)> _stops = [];

    // The last request to demote an instance, if its notification announced that a stop follows.
    private readonly Dictionary<(NodeId Node, string Resource), (ViewId View, long At)> _announced = [];

    // The instances that were demoted under a committed standby, and the view of their node then.
    private readonly Dictionary<(NodeId Node, int Resource), ViewId?> _due = [];

    public void Demote(int resource, NodeId node)
    {
        _due[(node, resource)] =
            world.Truth.Prohibitions.Standby.Contains(node) ? world.Truth.Beliefs.ViewOf(node)?.Id : null;
        world.Truth.Promotion(resource).RecordDemotion(node);
        var id = world.Configuration.Resources[resource].Id;
        _stops.Remove((node, id));
        world.Report(node, new Told("agent", $"records the demotion of {id}, which serves on as a primary"));
    }

    public void OnSent(NodeId to, RunAction order)
    {
        var instance = (to, Aliases.Original(order.Resource, world.Configuration));
        var sent = (order.View, world.Simulation.Now);
        if (order.Action == AgentAction.Demote) _announced.Remove(instance);
        if (order is { Action: AgentAction.Demote, News.Transition.Stop: var stops } && stops.Contains(to))
            _announced[instance] = sent;
        if (order.Action != AgentAction.Stop) return;
        _stops.TryAdd(instance, sent);

        // With notifications, the stop is requested in a separate round. It was planned all along if the demotion
        // announced it, and no fault, command or view change came in between.
        var wasAnnounced = _announced.Remove(instance, out var demotion);
        var wasPlanned = wasAnnounced && demotion.View == order.View && world.Truth.LastFaultAt < demotion.At;
        if (!wasPlanned) return;
        var resource = world.IndexOf(order.Resource);
        if (resource >= 0) world.Truth.Promotion(resource).SwitchedOver -= to;
    }

    /// <summary>Finds the former primaries that the coordinator of this promotion meant to keep as replicas.</summary>
    public void OnPromotionBegins(BegunAction promotion)
    {
        var role = world.Truth.Promotion(promotion.Resource);
        var id = world.Configuration.Resources[promotion.Resource].Id;
        foreach (var node in role.DemotedOnRecord - promotion.Node)
        {
            if (IsStopDue(node, promotion)) continue;
            var wasStopRequested = _stops.TryGetValue((node, id), out var stop)
                && stop.View == promotion.Order.View && stop.At <= promotion.Order.At;
            if (!wasStopRequested) role.SwitchedOver += node;
        }
    }

    /// <summary>
    /// Whether the demoted instance had to be stopped: its node is in standby, and no command, ticket or failure may
    /// keep another resource from stopping first. Without this check, a coordinator that requests the stop too late
    /// would excuse its own bug.
    /// </summary>
    private bool IsStopDue(NodeId node, BegunAction promotion) =>
        _due.GetValueOrDefault((node, promotion.Resource)) == promotion.Order.View
        && world.Truth.Prohibitions.Standby.Contains(node) && !world.Exemptions.Commands.MayLeaveAnyAlone
        && world.Configuration.Groups.All(each => each.IsLookedAfter)
        && world.Configuration.Tickets.All(each => each.LossPolicy != "freeze")
        && !world.Truth.Machines.Any(each => each.HasFailedAction);
}
