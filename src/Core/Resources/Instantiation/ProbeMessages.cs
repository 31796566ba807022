using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Asks a node to probe the resources that the coordinator is about to manage again, after an operator's command has
/// ended a maintenance or made a group managed. That command may not have reached the node's log yet, so the message
/// lists what remains unmanaged or under maintenance after the command.
/// </summary>
/// <param name="Round">Numbers the coordinator's requests. The answer repeats it.</param>
/// <param name="Maintenance">The nodes that remain under maintenance.</param>
/// <param name="Unmanaged">The groups that a command has made unmanaged.</param>
/// <param name="Managed">The groups that a command has made managed, overriding the cluster file.</param>
[Wire(6, 11), Since(FeatureLevel.Reprobes)]
internal sealed partial record ProbesWanted(
    ViewId View,
    long Round,
    NodeSet Maintenance,
    [Max(NodeReport.MaxResources, WireBounds.Id)] IReadOnlyList<string> Unmanaged,
    [Max(NodeReport.MaxResources, WireBounds.Id)] IReadOnlyList<string> Managed) : Message
{
    public override Channel Channel => Channel.Repeated;

    /// <summary>
    /// Returns what will be unmanaged or under maintenance on the receiving node, once the command has reached it.
    /// </summary>
    public CareChanged GetManagementState(LocalResourceRegistry localResources)
    {
        var configuration = localResources.Configuration;
        var isNodeUnderMaintenance =
            configuration.Properties.MaintenanceMode || Maintenance.Contains(localResources.Self);
        return new CareChanged([.. configuration.Groups.Select(IsManaged)], isNodeUnderMaintenance)
        {
            Maintenance = Maintenance,
        };
    }

    /// <summary>The cluster file's setting (<c>group.IsManaged</c>) applies unless a command overrides it.</summary>
    private bool IsManaged(ResourceGroup group) =>
        !group.IsUnderMaintenance && (group.IsManaged ? !Unmanaged.Contains(group.Id) : Managed.Contains(group.Id));
}

/// <summary>
/// The answer to <see cref="ProbesWanted"/>. Before it answers, the node has sent the coordinator status reports that
/// show every probe it has begun.
/// </summary>
[Wire(7, 31), Since(FeatureLevel.Reprobes)]
internal sealed partial record ProbesBegun(ViewId View, long Round) : Message
{
    public override Channel Channel => Channel.Reliable;
}
