namespace Ocf.Kernel;

/// <summary>
/// A component in which a request leaves work or an alarm behind after its call has ended (paper 3.3.2). The bound on
/// open calls does not limit these, because a program can ask and withdraw without end.
/// </summary>
public interface IBacklog
{
    /// <summary>So much work waits for other nodes that programs must pause before they add more.</summary>
    bool IsCongested => false;

    /// <summary>Whether the component will ignore that alarm of its own, so that a clock need not keep it.</summary>
    bool IsStale(Alarm alarm) => false;
}
