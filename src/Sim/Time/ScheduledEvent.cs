using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>A part of the simulated world that handles events.</summary>
internal interface IWorldPart
{
    /// <summary>The node that exclusively owns this part's state; null if others see or change it too.</summary>
    NodeId? Owner => null;

    /// <summary>Whether this part is a node, whose inputs may be reordered (<see cref="Reordering"/>).</summary>
    bool IsNode => false;

    void HandleEvent(in ScheduledEvent scheduledEvent);
}

/// <summary>
/// A scheduled event for a part of the world. That part defines the meaning of <see cref="Code"/>, <see cref="Number"/>
/// and <see cref="Content"/>. <see cref="Incarnation"/> identifies the incarnation of the target node, so that events
/// for a previous one can be recognised.
/// </summary>
/// <remarks>
/// <see cref="Digest"/> holds a hash of the content, for the trace of the run. A node's timer uses it instead for the
/// due time on that node's clock.
/// </remarks>
internal readonly record struct ScheduledEvent(
    IWorldPart Part,
    int Code,
    int Incarnation = 0,
    long Number = 0,
    object? Content = null,
    ulong Digest = 0);
