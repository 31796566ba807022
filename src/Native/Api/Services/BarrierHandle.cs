using Ocf.Client;

namespace Ocf.Native;

/// <summary>
/// The handle that <c>ocf_barrier_join</c> returns. It keeps the client in the barrier until it is closed or lost.
/// </summary>
internal sealed class BarrierHandle(Session session, ClusterBarrier barrier) : SessionHandle(session)
{
    public BarrierPass Enter(string text, TimeSpan timeout)
    {
        try
        {
            return RunGuarded(
                () => Session.CallService(stop => barrier.EnterAsync(text, stop), timeout, "the barrier's parties"));
        }
        catch (ErrnoException fault) when (fault.Errno is Errno.EPIPE or Errno.ECONNRESET)
        {
            MarkLost(fault);
            throw;
        }
    }

    protected override async Task HoldAsync()
    {
        // Disposing the barrier leaves it, which happens once the handle is stopped.
        await using var membership = barrier;
        await Task.Delay(Timeout.Infinite, Stopped);
    }
}
