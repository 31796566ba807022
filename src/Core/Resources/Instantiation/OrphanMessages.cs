using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The status of an orphan: an instance of a resource that has been deleted. It is reported as stopped when it is gone.
/// </summary>
/// <remarks>
/// <c>MaxReason</c> counts characters and <c>Max</c> counts bytes. A character has up to four bytes in UTF-8.
/// </remarks>
/// <param name="Fences">Whether the node is to be fenced if the stop fails.</param>
[Wire, Since(FeatureLevel.Definitions)]
internal sealed partial record OrphanStatus(
    [Max(WireBounds.Id)] string Resource,
    [Max(ResourceStatus.MaxReason * 4)] string Agent,
    ResourceState State,
    [Max(ResourceStatus.MaxReason * 4)] string Reason,
    bool Fences,
    Dependencies Dependencies);

/// <summary>
/// Reports the sender's orphans: all of them before each <see cref="NodeReport"/>, and afterwards each change.
/// </summary>
/// <param name="Part">The number of this part of the full list, starting at one; zero for a change.</param>
[Wire(7, 30), Since(FeatureLevel.Definitions)]
internal sealed partial record OrphanReport(
    ViewId View, int Part, [Max(OrphanReport.MaxOrphans)] IReadOnlyList<OrphanStatus> Orphans) : Message
{
    /// <summary>The number of orphans that fit into one datagram.</summary>
    public const int MaxOrphans = 10;

    public bool IsChange => Part == 0;

    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// The coordinator's request for the next step towards stopping an orphan. Repeating it is harmless, because the action
/// is valid in only one state.
/// </summary>
[Wire(6, 8), Since(FeatureLevel.Definitions)]
internal sealed partial record StopOrphan(ViewId View, [Max(WireBounds.Id)] string Resource, AgentAction Action)
    : Message
{
    public override Channel Channel => Channel.Repeated;

    /// <summary>
    /// Returns the next action for an orphan in this state; null while an agent call is running, and after a failed
    /// stop.
    /// </summary>
    public static AgentAction? GetNextAction(ResourceState state) => state switch
    {
        ResourceState.Promoted => AgentAction.Demote,
        // Departed: the orphan has migrated away, and what is left here must be stopped.
        ResourceState.Started or ResourceState.Failed or ResourceState.Departed => AgentAction.Stop,
        // Expected: the orphan may arrive by live migration, so first find out whether it runs.
        ResourceState.Expected => AgentAction.Monitor,
        _ => null,
    };
}
