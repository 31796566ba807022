using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>This incarnation has lost its storage, or has got back what only the next one may use.</summary>
public sealed record StorageLifeOver(string Why) : LifeOver(Why);

/// <summary>The sender is about to begin a new incarnation, because it has lost its storage or got it back.</summary>
/// <param name="Life">The incarnation that ends.</param>
[Wire(18, 0), Since(3)]
public sealed partial record StorageRestart(ulong Life) : Message
{
    /// <summary>The protocol level since which members understand it.</summary>
    public const int Level = FeatureLevel.StorageRestarts;

    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// The sender knows that this fence agent asks for unfencing. It says so in each view, because a node that takes the
/// device for a power switch neither holds nor awaits leases (a-node-learns-of-unfencing-from-its-peers).
/// </summary>
[Wire(18, 1), Since(FeatureLevel.UnfencingAgents)]
internal sealed partial record AgentUnfences([Max(AgentUnfences.MaxPath)] string Agent) : Message
{
    public const int MaxPath = 4096;

    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// The next incarnation must take the devices of this agent for ones that cut storage, as a peer does.
/// </summary>
internal sealed record UnfencingLearned(string Agent) : LifeOver($"is told by a peer that {Agent} asks for unfencing");

/// <summary>These nodes are starting a new incarnation, so their absence is no reason to fence them yet.</summary>
public sealed record RestartsAwaited(NodeSet Nodes) : Event;

/// <summary>The members have had the time to hear of the restart of this node.</summary>
public sealed record RestartDue : Alarm;

/// <summary>The node has had the time to join with the incarnation after this one.</summary>
public sealed record RestartOverdue(NodeId Node, ulong Life) : Alarm;

/// <summary>This node has had the time to join a quorum before it unfences itself.</summary>
internal sealed record JoinOverdue : Alarm;

/// <summary>Time to ask a device again, unless that has been done since this call.</summary>
public sealed record AccessDue(long Call) : Alarm;

/// <summary>The sender has received the <see cref="StorageRestart"/> of that incarnation.</summary>
[Wire(18, 2), Since(FeatureLevel.Admission)]
internal sealed partial record RestartAwaited(ulong Incarnation) : Message
{
    public override Channel Channel => Channel.Reliable;
}
