using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Something that happened between a node and a power switch.</summary>
/// <param name="Time">In ticks since the run began.</param>
public sealed record FencingEntry(long Time, FencingKind Kind, NodeId By, NodeId Target, PowerOutcome Outcome)
{
    /// <summary>
    /// Of a cut: the incarnation in which the node asked for it; a late device may take longer than that.
    /// </summary>
    public int ByLife { get; init; }
}

public enum FencingKind
{
    /// <summary>A node asked for the power of another to be cut.</summary>
    Asked,

    /// <summary>The device cut it.</summary>
    Cut,

    /// <summary>The device cut this node, though it was asked to cut another.</summary>
    CutInstead,

    /// <summary>The device answered, rightly or not.</summary>
    Answered,

    /// <summary>The device was asked for the state of the power, which alone counts as proof, and answered.</summary>
    Told,

    /// <summary>It has power again.</summary>
    Restored,
}
