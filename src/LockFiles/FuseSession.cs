using System.Runtime.InteropServices;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.LockFiles;

/// <summary>
/// Takes the requests of the kernel to a file system, and its answers back (paper 4.8.2). Handlers run one at a time
/// between their waits, so they need no locks.
/// </summary>
internal sealed class FuseSession(FuseDevice device)
{
    private const int HeaderLength = 16;
    private const int PollNotice = 1;

    private readonly TaskFactory _handlers = new(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler);
    private readonly Dictionary<ulong, CancellationTokenSource> _open = [];
    private readonly TaskCompletionSource _over = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Fields of 32 bits in an answer.</summary>
    public static byte[] Words(params ReadOnlySpan<uint> fields) => MemoryMarshal.AsBytes(fields).ToArray();

    /// <summary>Fields of 64 bits in an answer.</summary>
    public static byte[] Longs(params ReadOnlySpan<ulong> fields) => MemoryMarshal.AsBytes(fields).ToArray();

    /// <summary>Ends when the file system is unmounted.</summary>
    /// <param name="answer">Its token is cancelled when a signal interrupts the system call.</param>
    public Task ServeAsync(Func<FuseRequest, CancellationToken, Task<byte[]>> answer)
    {
        new Thread(() =>
        {
            while (device.Read() is { } bytes) _handlers.StartNew(() => HandleAsync(new FuseRequest(bytes), answer));
            _over.TrySetResult();
        }) { IsBackground = true }.Start();
        return _over.Task;
    }

    /// <summary>Has the kernel poll a file again. For any thread.</summary>
    public void Wake(ulong poller) => Send(0, PollNotice, Longs(poller));

    private async Task HandleAsync(FuseRequest request, Func<FuseRequest, CancellationToken, Task<byte[]>> answer)
    {
        if (request.Operation == FuseOperation.Interrupt) _open.GetValueOrDefault(request.Long(0))?.Cancel();
        if (request.Operation is FuseOperation.Interrupt or FuseOperation.Forget or FuseOperation.ForgetMany) return;
        using var signal = _open[request.Id] = new CancellationTokenSource();
        try
        {
            Send(request.Id, 0, await answer(request, signal.Token));
        }
        catch (Exception fault) when (NumberOf(fault, signal.IsCancellationRequested) is { } number)
        {
            Send(request.Id, -(int)number, []);
        }
        catch (Exception bug)
        {
            _over.TrySetException(bug);
        }

        _open.Remove(request.Id);
    }

    private static Errno? NumberOf(Exception fault, bool isInterrupted) => fault switch
    {
        FuseError error => error.Number,
        OperationCanceledException when isInterrupted => Errno.Interrupted,
        OperationCanceledException or TooManyLocksException or NodeUnavailableException => Errno.NoLocks,
        DeadlockException => Errno.Deadlock,
        RequestRefusedException => Errno.AccessDenied,
        _ => null,
    };

    private void Send(ulong id, int error, byte[] content) => device.Write(
        [.. Words((uint)(HeaderLength + content.Length), unchecked((uint)error)), .. Longs(id), .. content]);
}
