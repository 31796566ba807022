using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates an operator who starts, stops, promotes or demotes instances by hand, bypassing the cluster.
/// </summary>
internal sealed class ManualActions(World world, WorldFacts facts)
{
    public void Do(NodeId node, int resource, HandAction action)
    {
        var truth = world.Truth;
        var file = world.Nodes[node.Index].Program.File;
        var known = file.FindResource(Aliases.In(file, world.Configuration.Resources[resource].Id));
        var from = truth.Resource(resource).PresentOn;
        var isPossible = known >= 0 && facts.HasPower(node);
        if (!isPossible || (action == HandAction.Move && !CanMove(resource, from)))
        {
            world.Report(node, CommandStory.NoEffect("by-hand", "the node is off, or the resource is not left alone"));
            return;
        }

        var state =
            action is HandAction.Promote or HandAction.Demote ? truth.Promotion(resource) : truth.Resource(resource);
        var before = state.PresentOn;
        if (action == HandAction.Move) truth.Stopped(resource, from.Lowest);
        if (action == HandAction.Stop) truth.Stopped(resource, node);
        else if (action == HandAction.Promote) truth.Promoted(resource, node);
        else if (action == HandAction.Demote) truth.Demoted(resource, node);
        else truth.Copies.Start(file.Resources[known] with { Index = resource }, node);

        if (action != HandAction.Move) state.Unordered |= state.PresentOn - before;
        state.Unnoticed |= (state.PresentOn - before) | (before - state.PresentOn);
        truth.Resource(resource).IsDisturbed = true;
        truth.DataChanged(resource);
        truth.FaultChanged();
    }

    private bool CanMove(int resource, NodeSet sources) => sources.Count == 1 && IsLeftAlone(resource, sources.Lowest);

    /// <summary>
    /// Whether the cluster leaves the resource alone, as a careful operator would first verify in the status of every
    /// node.
    /// </summary>
    private bool IsLeftAlone(int resource, NodeId source)
    {
        var id = world.Configuration.Resources[resource].Id;
        var isWanted = facts.OperatorIntent.IsLeftAlone(world.Configuration.FindGroupWith(id), source)
            || world.Configuration.Properties.MaintenanceMode;
        var isQuiet = isWanted && facts.Stable && world.Exemptions.Commands.Leaving.IsEmpty;
        return isQuiet && world.Nodes.All(node => LeavesAlone(node, id, source));
    }

    /// <summary>
    /// Whether the node is healthy and up to date, and treats the resource on the source as unmanaged.
    /// </summary>
    private bool LeavesAlone(SimNode node, string id, NodeId source)
    {
        if (node is not { IsHealthy: true, Stack: { Context.Configuration: var file } stack }) return false;
        if (!facts.Quorate(node.Id) || facts.FaultlessSince(node.Id) is null) return false;
        if (!facts.HasStorage(node.Id) || file.Agreed.Number != world.Configuration.Agreed.Number) return false;
        var manager = stack.Of<IManager>();
        var group = file.FindGroupWith(Aliases.In(file, id));
        return group >= 0 && (!manager.IsManaged(group) || manager.Maintenance.Contains(source));
    }
}
