namespace Ocf.Native;

/// <summary>Turns exceptions into <c>cs_error_t</c>, as <see cref="Posix"/> turns them into errno values.</summary>
internal static class Cs
{
    public static CsError Call(Func<CsError> call)
    {
        try
        {
            return call();
        }
        catch (Exception fault)
        {
            return ToCsError(fault);
        }
    }

    /// <summary>Runs a call that has no result, and returns <c>CsError.Ok</c> unless it throws.</summary>
    public static CsError CallVoid(Action call) => Call(() =>
    {
        call();
        return CsError.Ok;
    });

    // Posix.RecordError is called for a CsException too, because it also records the message as the last error.
    private static CsError ToCsError(Exception fault) => Posix.RecordError(fault) switch
    {
        _ when fault is CsException known => known.Error,
        Errno.EBADF => CsError.BadHandle,
        Errno.EINVAL => CsError.InvalidParam,
        Errno.EACCES => CsError.Access,
        Errno.ENOENT => CsError.NotExist,
        Errno.EAGAIN => CsError.TryAgain,
        Errno.ENOMEM => CsError.NoMemory,
        Errno.EMSGSIZE => CsError.TooBig,
        Errno.ENOTSUP => CsError.NotSupported,
        _ => CsError.Library,
    };
}
