using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates an operator who starts, stops, promotes or demotes instances by hand, bypassing the cluster.
/// </summary>
internal sealed class ManualActions(World world, WorldFacts facts)
{
    /// <summary>
    /// Performs the action on the node, directly in the test oracle (<c>world.Truth</c>). A move stops the resource
    /// where it runs, and starts it on <paramref name="node"/>. <paramref name="resource"/> is an index in the
    /// scenario's cluster.
    /// </summary>
    public void Perform(NodeId node, int resource, ManualAction action)
    {
        var truth = world.Truth;
        // The node's cluster file may have changed during the run, so the resource may have another id and index there.
        // The index is negative if the file no longer has the resource.
        var file = world.Nodes[node.Index].Installation.File;
        var indexInFile =
            file.FindResource(ResourceAliases.FindCurrentId(file, world.Configuration.Resources[resource].Id));
        var presentOn = truth.Resource(resource).PresentOn;
        var isPossible = indexInFile >= 0 && facts.HasPower(node);
        if (!isPossible || (action == ManualAction.Move && !CanMove(resource, presentOn)))
        {
            world.Report(
                node, CommandTimelineEntries.NoEffect("by-hand", "the node is off, or the resource is not left alone"));
            return;
        }

        // The oracle tracks the promoted role like a resource of its own. Pick the one that the action changes.
        var changedRole =
            action is ManualAction.Promote or ManualAction.Demote
                ? truth.Promotion(resource)
                : truth.Resource(resource);
        var presentBefore = changedRole.PresentOn;
        switch (action)
        {
            case ManualAction.Stop:
                truth.OnStopped(resource, node);
                break;
            case ManualAction.Promote:
                truth.OnPromoted(resource, node);
                break;
            case ManualAction.Demote:
                truth.OnDemoted(resource, node);
                break;
            default: // A start or a move.
                if (action == ManualAction.Move) truth.OnStopped(resource, presentOn.Lowest);
                truth.RunningParameters.Start(file.Resources[indexInFile] with { Index = resource }, node);
                break;
        }

        var startedOn = changedRole.PresentOn - presentBefore;
        var stoppedOn = presentBefore - changedRole.PresentOn;
        // Tell the checkers which changes the cluster did not make. StartedExternallyOn records only the starts of
        // managed resources. It is not set for a move, because only an unmanaged resource is moved by hand.
        if (action != ManualAction.Move) changedRole.StartedExternallyOn |= startedOn;
        changedRole.UnnoticedChangeOn |= startedOn | stoppedOn;
        truth.Resource(resource).IsDisturbed = true;
        truth.OnDataChanged(resource);
        truth.OnFaultChanged();
    }

    /// <summary>A resource can be moved by hand if it is on exactly one node, and is unmanaged.</summary>
    private bool CanMove(int resource, NodeSet sources) =>
        sources.Count == 1 && IsUnmanagedEverywhere(resource, sources.Lowest);

    /// <summary>
    /// Whether the cluster leaves the resource alone, as a careful operator would first verify in the status of every
    /// node.
    /// </summary>
    private bool IsUnmanagedEverywhere(int resource, NodeId source)
    {
        var id = world.Configuration.Resources[resource].Id;
        var isUnmanaged = facts.OperatorIntent.IsUnmanagedOn(world.Configuration.FindGroupWith(id), source)
            || world.Configuration.Properties.MaintenanceMode;
        var isUnmanagedAndSettled = isUnmanaged && facts.Stable && world.Exemptions.Commands.Leaving.IsEmpty;
        return isUnmanagedAndSettled && world.Nodes.All(node => TreatsAsUnmanaged(node, id, source));
    }

    /// <summary>
    /// Whether the node is healthy and up to date, and treats the resource on the source as unmanaged.
    /// </summary>
    private bool TreatsAsUnmanaged(SimNode node, string id, NodeId source)
    {
        // 'stack' holds the components of the node's running daemon, and 'file' is the cluster file that they use.
        if (node is not { IsHealthy: true, Stack: { Context.Configuration: var file } stack }) return false;
        if (!facts.Quorate(node.Id) || facts.FaultlessSince(node.Id) is null) return false;
        if (!facts.HasStorage(node.Id)) return false;
        var hasCurrentRevision = file.Agreed.Number == world.Configuration.Agreed.Number;
        if (!hasCurrentRevision) return false;

        var manager = stack.Of<IManager>();
        var group = file.FindGroupWith(ResourceAliases.FindCurrentId(file, id));
        return group >= 0 && (!manager.IsManaged(group) || manager.Maintenance.Contains(source));
    }
}
