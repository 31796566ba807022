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
        if (known < 0 || !facts.HasPower(node)
            || (action == HandAction.Move && !(from.Count == 1 && IsLeftAlone(resource, from.Lowest))))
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

    /// <summary>
    /// Whether the cluster leaves the resource alone, as a careful operator would first verify in the status of every
    /// node.
    /// </summary>
    private bool IsLeftAlone(int resource, NodeId source)
    {
        var id = world.Configuration.Resources[resource].Id;
        var isWanted = facts.OperatorIntent.IsLeftAlone(world.Configuration.FindGroupWith(id), source)
            || world.Configuration.Properties.MaintenanceMode;
        return isWanted && facts.Stable && world.Exemptions.Commands.Leaving.IsEmpty && world.Nodes.All(node =>
            node is { IsHealthy: true, Stack: { Context.Configuration: var file } stack } && facts.Quorate(node.Id)
            && facts.FaultlessSince(node.Id) is not null && facts.HasStorage(node.Id)
            && file.Agreed.Number == world.Configuration.Agreed.Number
            && stack.Of<IManager>() is var manager && file.FindGroupWith(Aliases.In(file, id)) is >= 0 and var group
            && (!manager.IsManaged(group) || manager.Maintenance.Contains(source)));
    }
}
