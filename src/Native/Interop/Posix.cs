using System.Runtime.InteropServices;
using System.Text;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Native;

/// <summary>
/// Turns exceptions into errno values, because an exception that escaped from an exported function would abort the
/// process.
/// </summary>
internal static unsafe class Posix
{
    [ThreadStatic] private static byte[]? _lastError;

    /// <summary>The message of this thread's last error as a C string; empty if there was none.</summary>
    public static byte* LastError => (byte*)Marshal.UnsafeAddrOfPinnedArrayElement(_lastError ??= ToPinnedUtf8(""), 0);

    /// <summary>Returns the result of the call, or sets errno and returns -1 if it throws.</summary>
    public static int Call(Func<int> call)
    {
        try
        {
            return call();
        }
        catch (Exception fault)
        {
            Marshal.SetLastSystemError((int)RecordError(fault));
            return -1;
        }
    }

    /// <summary>Runs the call and returns 0, or sets errno and returns -1 if it throws.</summary>
    public static int Run(Action call) => Call(() =>
    {
        call();
        return 0;
    });

    /// <summary>Returns the errno value for an exception, and stores its message as this thread's last error.</summary>
    public static Errno RecordError(Exception fault)
    {
        _lastError = ToPinnedUtf8(fault.Message);
        return fault switch
        {
            ErrnoException known => known.Errno,
            NodeUnavailableException => Errno.ENOTCONN,
            RequestRefusedException { IsForbidden: true } => Errno.EACCES,
            RequestRefusedException { IsNotFound: true } => Errno.ENOENT,
            RequestRefusedException { Reason: RefusalReason.TryAgain or RefusalReason.TooFewVoters } => Errno.EAGAIN,
            RequestRefusedException or ArgumentException or OverflowException => Errno.EINVAL,
            TimeoutException => Errno.ETIMEDOUT,
            DeadlockException => Errno.EDEADLK,
            TooManyLocksException => Errno.ENOBUFS,
            RevisionCompactedException => Errno.ESTALE,
            ObjectDisposedException => Errno.EBADF,
            OperationCanceledException => Errno.ECANCELED,
            OutOfMemoryException => Errno.ENOMEM,
            _ => Errno.EIO,
        };
    }

    /// <summary>Encodes text as a NUL-terminated C string in an array that the garbage collector never moves.</summary>
    private static byte[] ToPinnedUtf8(string text)
    {
        var bytes = GC.AllocateArray<byte>(Encoding.UTF8.GetByteCount(text) + 1, pinned: true);
        Encoding.UTF8.GetBytes(text, bytes);
        return bytes;
    }
}
