using System.IO.Pipes;
using System.Runtime.InteropServices;

namespace Ocf.Client;

/// <summary>A file descriptor that is readable exactly while something is ready. It is not thread-safe.</summary>
internal sealed class ReadyPipe : IDisposable
{
    private readonly AnonymousPipeServerStream _written = new(PipeDirection.Out);
    private readonly AnonymousPipeClientStream _read;
    private bool _isReady;

    public ReadyPipe() => _read = new AnonymousPipeClientStream(PipeDirection.In, _written.ClientSafePipeHandle);

    public SafeHandle Descriptor => _read.SafePipeHandle;

    /// <summary>Sets the state. The pipe holds one byte while ready, and is empty otherwise.</summary>
    public void Set(bool isReady)
    {
        if (isReady == _isReady) return;
        if (isReady) _written.WriteByte(1);
        else _read.ReadByte();
        _isReady = isReady;
    }

    public void Dispose()
    {
        _read.Dispose();
        _written.Dispose();
    }
}
