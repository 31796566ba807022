using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>The connection between the kernel and a file system that this process serves; see fuse(4).</summary>
public sealed class FuseDevice : IDisposable
{
    private const int ReadWrite = 2; // O_RDWR
    private const nuint NoPrograms = 2 | 4 | 8; // MS_NOSUID, MS_NODEV, MS_NOEXEC
    private const int ForceAndDetach = 1 | 2; // MNT_FORCE, MNT_DETACH
    private const int NoSuchRequest = 2; // ENOENT: the request was interrupted before it was read.

    private readonly byte[] _buffer = new byte[16 << 10];
    private readonly string _folder;
    private readonly int _descriptor;
    private volatile bool _isUnmounted;

    /// <summary>Mounts the file system for all users. The kernel checks the permissions of its files.</summary>
    /// <exception cref="IOException">The system has no FUSE, the user may not mount, or there is no folder.</exception>
    public FuseDevice(string folder, string name)
    {
        _folder = folder;
        _descriptor = Libc.Open("/dev/fuse", ReadWrite | Libc.CloseOnExec);
        if (_descriptor < 0) throw new IOException($"/dev/fuse: {Marshal.GetLastPInvokeErrorMessage()}");
        var options = $"fd={_descriptor},rootmode=40000,user_id=0,group_id=0,allow_other,default_permissions";
        if (Libc.Mount(name, folder, $"fuse.{name}", NoPrograms, options) == 0) return;
        var why = Marshal.GetLastPInvokeErrorMessage();
        Libc.Close(_descriptor);
        throw new IOException($"{folder}: {why}");
    }

    /// <summary>
    /// Waits for the next request. Returns null once the file system is unmounted. Only one thread may call this.
    /// </summary>
    public byte[]? Read()
    {
        while (!_isUnmounted)
        {
            var length = (int)Libc.Read(_descriptor, _buffer, (nuint)_buffer.Length);
            if (length > 0) return _buffer[..length];
            _isUnmounted = Marshal.GetLastPInvokeError() is not (Libc.Interrupted or NoSuchRequest);
        }

        return null;
    }

    /// <summary>Sends an answer. If the kernel no longer waits for it, it is rejected, which is harmless.</summary>
    public void Write(ReadOnlySpan<byte> answer) => Libc.Write(_descriptor, answer, (nuint)answer.Length);

    /// <summary>
    /// Unmounts, so that calls on open files fail. The descriptor stays open, because late answers may still use it.
    /// </summary>
    public void Dispose()
    {
        if (!_isUnmounted) Libc.Unmount(_folder, ForceAndDetach);
    }
}
