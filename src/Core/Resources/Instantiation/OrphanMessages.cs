using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>An instance of a resource that has been deleted. It is reported as stopped when it is gone.</summary>
/// <param name="Fences">A failed stop has the node fenced.</param>
[Wire, Since(FeatureLevel.Definitions)]
internal sealed partial record OrphanStatus(
    [Max(WireBounds.Id)] string Resource,
    [Max(ResourceStatus.MaxReason * 4)] string Agent,
    ResourceState State,
    [Max(ResourceStatus.MaxReason * 4)] string Reason,
    bool Fences,
    Dependencies Dependencies);

/// <summary>Orphans on the sender: all of them before each <see cref="NodeReport"/>, and then each change.</summary>
/// <param name="Part">Of the whole list, from one; zero for a change.</param>
[Wire(7, 30), Since(FeatureLevel.Definitions)]
internal sealed partial record OrphanReport(
    ViewId View, int Part, [Max(OrphanReport.MaxOrphans)] IReadOnlyList<OrphanStatus> Orphans) : Message
{
    /// <summary>As many as fit a datagram.</summary>
    public const int MaxOrphans = 10;

    public bool IsChange => Part == 0;

    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// The coordinator has a node take the next step towards the stop of an orphan. A repetition is harmless, because the
/// action fits one state only.
/// </summary>
[Wire(6, 8), Since(FeatureLevel.Definitions)]
internal sealed partial record StopOrphan(ViewId View, [Max(WireBounds.Id)] string Resource, AgentAction Action)
    : Message
{
    public override Channel Channel => Channel.Repeated;

    /// <summary>Null while an agent is at work, and after a failed stop.</summary>
    public static AgentAction? NextIn(ResourceState state) => state switch
    {
        ResourceState.Promoted => AgentAction.Demote,
        ResourceState.Started or ResourceState.Failed or ResourceState.Departed => AgentAction.Stop,
        ResourceState.Expected => AgentAction.Monitor,
        _ => null,
    };
}
