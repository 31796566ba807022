using System.IO.Pipes;
using System.Runtime.InteropServices;

namespace Ocf.Client;

/// <summary>A file descriptor that is readable exactly while something is ready. It is not thread-safe.</summary>
internal sealed class ReadyPipe : IDisposable
{
    private readonly AnonymousPipeServerStream _writeEnd = new(PipeDirection.Out);
    private readonly AnonymousPipeClientStream _readEnd;
    private bool _isReady;

    public ReadyPipe() => _readEnd = new AnonymousPipeClientStream(PipeDirection.In, _writeEnd.ClientSafePipeHandle);

    public SafeHandle Descriptor => _readEnd.SafePipeHandle;

    /// <summary>Sets the state. The pipe holds one byte while ready, and is empty otherwise.</summary>
    public void Set(bool isReady)
    {
        if (isReady == _isReady) return;
        if (isReady) _writeEnd.WriteByte(1);
        else _readEnd.ReadByte();
        _isReady = isReady;
    }

    public void Dispose()
    {
        _readEnd.Dispose();
        _writeEnd.Dispose();
    }
}
