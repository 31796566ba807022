namespace Ocf.Nodes;

/// <summary>
/// An extension point that decides how long one peer may be silent before it counts as dead (paper 4.2.1). Liveness
/// clamps the limit between 1.25 heartbeat intervals and the token timeout. A wrong limit can get a healthy node
/// fenced, but violates no safety invariant. Plug-ins register a detector with <see cref="LivenessKinds.With"/>.
/// </summary>
public interface ILinkDetector
{
    /// <summary>The silence after which the peer should currently count as dead.</summary>
    TimeSpan Limit { get; }

    /// <summary>
    /// Records the time between a heartbeat and the previous one from the same incarnation of the peer.
    /// </summary>
    void Hear(TimeSpan gap);
}
