namespace Ocf.Nodes;

/// <summary>
/// Says how long one peer may be silent before it counts as dead (paper 4.2.1). Liveness keeps the answer between a
/// heartbeat and a quarter, and a token. A wrong answer has a healthy node fenced, and breaks no promise of safety.
/// </summary>
public interface ILinkDetector
{
    TimeSpan Limit { get; }

    /// <summary>A heartbeat has come so long after the one before it, in the same incarnation of the peer.</summary>
    void Hear(TimeSpan gap);
}
