using System.Runtime.InteropServices;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.LockFiles;

/// <summary>
/// Dispatches the kernel's FUSE requests to a file system, and writes the replies back (paper 4.8.2). Handlers run one
/// at a time and interleave only at their awaits, so they need no locks.
/// </summary>
internal sealed class FuseSession(FuseDevice device)
{
    /// <summary>The size of <c>fuse_out_header</c>: a reply's length, error and request id.</summary>
    private const int HeaderLength = 16;

    /// <summary><c>FUSE_NOTIFY_POLL</c>. A notification has the id 0, and its code in the error field.</summary>
    private const int NotifyPoll = 1;

    private readonly TaskFactory _serialTaskFactory = new(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler);
    private readonly Dictionary<ulong, CancellationTokenSource> _pendingRequests = [];
    private readonly TaskCompletionSource _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Encodes 32-bit fields of a reply.</summary>
    public static byte[] EncodeUInt32s(params ReadOnlySpan<uint> fields) => MemoryMarshal.AsBytes(fields).ToArray();

    /// <summary>Encodes 64-bit fields of a reply.</summary>
    public static byte[] EncodeUInt64s(params ReadOnlySpan<ulong> fields) => MemoryMarshal.AsBytes(fields).ToArray();

    /// <summary>Serves requests until the file system is unmounted.</summary>
    /// <param name="handleRequest">
    /// Handles a request. Its token is cancelled when a signal interrupts the system call.
    /// </param>
    public Task ServeAsync(Func<FuseRequest, CancellationToken, Task<byte[]>> handleRequest)
    {
        var readerThread = new Thread(ReadRequests) { IsBackground = true };
        readerThread.Start();
        return _completion.Task;

        void ReadRequests()
        {
            while (device.Read() is { } bytes)
                _serialTaskFactory.StartNew(() => HandleAsync(new FuseRequest(bytes), handleRequest));
            _completion.TrySetResult();
        }
    }

    /// <summary>Asks the kernel to poll a file again. May be called from any thread.</summary>
    public void Wake(ulong pollHandle) => Send(id: 0, NotifyPoll, EncodeUInt64s(pollHandle));

    private async Task HandleAsync(
        FuseRequest request, Func<FuseRequest, CancellationToken, Task<byte[]>> handleRequest)
    {
        // The argument of an interrupt is the id of the request to cancel.
        if (request.Operation == FuseOperation.Interrupt)
            _pendingRequests.GetValueOrDefault(request.ReadUInt64(0))?.Cancel();
        // The kernel expects no reply to these operations.
        if (request.Operation is FuseOperation.Interrupt or FuseOperation.Forget or FuseOperation.ForgetMany) return;
        using var interruption = new CancellationTokenSource();
        _pendingRequests[request.Id] = interruption;
        try
        {
            Send(request.Id, error: 0, await handleRequest(request, interruption.Token));
        }
        catch (Exception fault) when (ToErrno(fault, interruption.IsCancellationRequested) is { } number)
        {
            Send(request.Id, -(int)number, content: []);
        }
        catch (Exception bug)
        {
            _completion.TrySetException(bug);
        }

        _pendingRequests.Remove(request.Id);
    }

    /// <summary>Maps an exception to an error number. Returns null for an unexpected one, which is a bug.</summary>
    private static Errno? ToErrno(Exception fault, bool isInterrupted) => fault switch
    {
        FuseError error => error.Number,
        OperationCanceledException when isInterrupted => Errno.Interrupted,
        OperationCanceledException or TooManyLocksException or NodeUnavailableException => Errno.NoLocks,
        DeadlockException => Errno.Deadlock,
        RequestRefusedException => Errno.AccessDenied,
        _ => null,
    };

    private void Send(ulong id, int error, byte[] content) => device.Write(
        [.. EncodeUInt32s((uint)(HeaderLength + content.Length), unchecked((uint)error)), .. EncodeUInt64s(id),
            .. content]);
}
