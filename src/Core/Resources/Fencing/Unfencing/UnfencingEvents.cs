using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

// The events, messages and timers of unfencing. A node that is fenced from its storage keeps running. When it loses or
// regains the storage, it announces a restart, ends its incarnation, and rejoins as a new one. Its peers wait for that.

/// <summary>
/// Ends this incarnation, because it has lost its storage, or has regained storage that only the next one may use.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record StorageLifeOver(string Why) : LifeOver(Why);

/// <summary>
/// Announces that the sender is about to begin a new incarnation, because it has lost or regained its storage.
/// </summary>
/// <param name="Life">The incarnation that ends.</param>
[Wire(18, 0), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record StorageRestart(ulong Life) : Message
{
    /// <summary>The protocol level since which members understand it.</summary>
    public const int Level = FeatureLevel.StorageRestarts;

    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Tells the peers that this fence agent requires unfencing. It is sent in each view, because a peer that does not know
/// this treats the agent's devices as power switches, and then neither holds nor awaits leases
/// (scenario <c>a-node-learns-of-unfencing-from-its-peers</c>).
/// </summary>
[Wire(18, 1), Since(FeatureLevel.UnfencingAgents)]
internal sealed partial record AgentUnfences([Max(AgentUnfences.MaxPath)] string Agent) : Message
{
    public const int MaxPath = 4096;

    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Ends this incarnation, so that the next one treats this agent's devices as storage fences, as a peer already does.
/// </summary>
internal sealed record UnfencingLearned(string Agent) : LifeOver($"is told by a peer that {Agent} asks for unfencing");

/// <summary>The timer for this node's restart, after the members have had time to receive its announcement.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RestartDue : Alarm;

/// <summary>
/// The timeout for a restarting node to rejoin. <c>Life</c> is the incarnation that announced its end.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RestartOverdue(NodeId Node, ulong Life) : Alarm;

/// <summary>The timeout for this node to join a quorum before it unfences itself.</summary>
internal sealed record JoinOverdue : Alarm;

/// <summary>
/// The timer for calling a device again. It is ignored unless <c>Call</c> is still the last call to that device.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AccessDue(long Call) : Alarm;

/// <summary>A peer's acknowledgement of the <see cref="StorageRestart"/> of the given incarnation.</summary>
[Wire(18, 2), Since(FeatureLevel.Admission)]
internal sealed partial record RestartAwaited(ulong Incarnation) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Passes a <see cref="StorageRestart"/> on to a member that may have missed it.</summary>
/// <param name="Incarnation">The incarnation of <paramref name="Node"/> that ends.</param>
[Wire(18, 3), Since(FeatureLevel.RelayedRestarts)]
internal sealed partial record RestartRelayed(NodeId Node, ulong Incarnation) : Message
{
    public override Channel Channel => Channel.Reliable;
}
