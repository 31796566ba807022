using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>An entry of the <see cref="FencingHistory"/>: a fencing request, or what a device did about it.</summary>
/// <param name="Time">In ticks since the run began.</param>
/// <param name="Kind">What happened.</param>
/// <param name="By">The node that made the request.</param>
/// <param name="Target">The node that the entry is about.</param>
/// <param name="Outcome">The power state in the device's answer, if the entry records an answer.</param>
public sealed record FencingEntry(long Time, FencingKind Kind, NodeId By, NodeId Target, PowerOutcome Outcome)
{
    /// <summary>
    /// For a power cut, the requester's incarnation at the time of the request. A slow device may act after that
    /// incarnation has ended.
    /// </summary>
    public int ByLife { get; init; }
}

/// <summary>The kind of a <see cref="FencingEntry"/>.</summary>
public enum FencingKind
{
    /// <summary>A node requested that another node be powered off.</summary>
    Asked,

    /// <summary>The device cut the target's power.</summary>
    Cut,

    /// <summary>The device cut the target's power by mistake: the request was for another node.</summary>
    CutInstead,

    /// <summary>The device answered, rightly or not.</summary>
    Answered,

    /// <summary>The device answered a query of the power state. Only such an answer counts as proof.</summary>
    Told,

    /// <summary>The target has power again.</summary>
    Restored,
}
