namespace Ocf.Native;

/// <summary>The errno values of Linux.</summary>
internal enum Errno
{
    EPERM = 1,
    ENOENT = 2,
    EINTR = 4,
    EIO = 5,
    EBADF = 9,
    EAGAIN = 11,
    ENOMEM = 12,
    EACCES = 13,
    EBUSY = 16,
    EEXIST = 17,
    EINVAL = 22,
    EPIPE = 32,
    EDEADLK = 35,
    ENAMETOOLONG = 36,
    ENOLCK = 37,
    ENOSYS = 38,
    EL2HLT = 51,
    ELIBACC = 79,
    EMSGSIZE = 90,
    ENOTSUP = 95,
    ECONNRESET = 104,
    ENOBUFS = 105,
    ENOTCONN = 107,
    ETIMEDOUT = 110,
    EINPROGRESS = 115,
    ESTALE = 116,
    ECANCELED = 125,
}

/// <summary>Makes an exported function fail, and report this errno value to its C caller.</summary>
internal sealed class ErrnoException(Errno errno, string message) : Exception(message)
{
    public Errno Errno => errno;
}
