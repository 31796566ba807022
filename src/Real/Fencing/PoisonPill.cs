using System.Collections.Concurrent;
using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Runs poison pill requests against a shared disk. The disk may hang forever, so each request runs on its own thread,
/// and is awaited only until the call's timeout.
/// </summary>
/// <param name="open">Opens the disk. Each request in progress has its own handle.</param>
internal sealed class PoisonPill(Func<PoisonPillFile> open)
{
    /// <summary>The most requests that may be outstanding on the disk. Further ones are not issued.</summary>
    private const int MaxOutstanding = 8;

    private readonly ConcurrentStack<PoisonPillFile> _idleHandles = [];
    private int _outstanding;

    public async Task<PowerReply> ExecuteAsync(PowerCall call)
    {
        if (Interlocked.Increment(ref _outstanding) > MaxOutstanding)
        {
            Interlocked.Decrement(ref _outstanding);
            return new PowerReply(call.Id, PowerOutcome.Unknown, "the disk has not ended earlier requests");
        }

        try
        {
            // A disk may hang, so use a dedicated thread instead of one from the pool.
            var request = Task.Factory.StartNew(
                () => Execute(call), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            return await request.WaitAsync(call.Timeout).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            return new PowerReply(call.Id, PowerOutcome.Unknown, "the disk did not answer in time");
        }
    }

    /// <summary>
    /// Writes a pill for the target if the action is <c>Condemn</c>, and otherwise reads the target's pill.
    /// </summary>
    /// <remarks>
    /// <c>Life</c> and <c>Reader</c> are incarnation numbers, or zero for none. In a write, the call's <c>Life</c> is
    /// the last incarnation that must end. In a read, it is the incarnation that registers on the disk, and the reply's
    /// <c>Life</c> is the last incarnation for which there is a pill. <c>Reader</c> is the target's registered
    /// incarnation.
    /// </remarks>
    private PowerReply Execute(PowerCall call)
    {
        var disk = _idleHandles.TryPop(out var idle) ? idle : open();
        try
        {
            if (call.Action == PowerAction.Condemn)
            {
                var registeredIncarnation = disk.WritePill(call.Target, call.Life);
                return new PowerReply(call.Id, PowerOutcome.Off, Reason: "") { Reader = registeredIncarnation };
            }

            var (reader, pillIncarnation) = disk.ReadPill(call.Target, call.Life);
            return new PowerReply(call.Id, PowerOutcome.On, Reason: "") { Life = pillIncarnation, Reader = reader };
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return new PowerReply(call.Id, PowerOutcome.Failed, fault.Message);
        }
        finally
        {
            _idleHandles.Push(disk);
            Interlocked.Decrement(ref _outstanding);
        }
    }
}
