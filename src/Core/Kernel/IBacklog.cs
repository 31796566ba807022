namespace Ocf.Kernel;

/// <summary>
/// A component in which a request can leave work or a timer behind after its call has ended (paper 3.3.2). The limit on
/// open calls does not bound these, because a client can send and cancel requests endlessly. The environment uses this
/// interface to slow clients down, and to discard timers that are no longer needed.
/// </summary>
public interface IBacklog
{
    /// <summary>Whether so much work waits for other nodes that clients must pause before they add more.</summary>
    bool IsCongested => false;

    /// <summary>Whether the component will ignore that timer of its own, so that a clock need not keep it.</summary>
    bool IsStale(Alarm alarm) => false;
}
