using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Ocf.Groups;

namespace Ocf.Native;

/// <summary>The "zero-copy" buffers of a handle. They are plain memory, and are copied like any message.</summary>
internal sealed class CpgBuffers : IDisposable
{
    private readonly ConcurrentDictionary<nint, byte[]> _buffersByAddress = [];

    public nint Allocate(nuint size)
    {
        if (size > SayInGroup.MaxLength) throw new CsException(CsError.TooBig, "a message has at most 16 MiB");
        var buffer = GC.AllocateArray<byte>((int)size, pinned: true);
        var start = Marshal.UnsafeAddrOfPinnedArrayElement(buffer, 0);
        _buffersByAddress[start] = buffer;
        return start;
    }

    public IoVector Slice(nint start, nuint length) =>
        _buffersByAddress.TryGetValue(start, out var buffer) && length <= (nuint)buffer.Length
            ? new(start, length)
            : throw UnknownBufferError();

    public void Free(nint start)
    {
        if (!_buffersByAddress.TryRemove(start, out _)) throw UnknownBufferError();
    }

    public void Dispose() => _buffersByAddress.Clear();

    private static CsException UnknownBufferError() => new(CsError.InvalidParam, "this handle has no such buffer");
}
