using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Datagrams that one system call sends or receives (<c>sendmmsg</c>, <c>recvmmsg</c>). Each may hold several packets
/// (see <see cref="PacketTrain"/>). A batch is used either for sending or for receiving.
/// </summary>
/// <remarks>
/// The contents of all datagrams share one buffer. Each datagram also has a slot, which points to its range of that
/// buffer, and a header, which points to the slot and is passed to the kernel.
/// </remarks>
internal sealed unsafe partial class DatagramBatch(Socket socket, int maxCount, int maxBytes)
{
    private const int DoNotWait = 0x40; // MSG_DONTWAIT

    // Pinned, because the headers point into both.
    private readonly byte[] _bytes = GC.AllocateUninitializedArray<byte>(maxBytes, pinned: true);
    private readonly Details[] _slots = GC.AllocateArray<Details>(maxCount, pinned: true);
    private readonly Header[] _headers = new Header[maxCount];
    private int _usedBytes;

    /// <summary>The number of datagrams that were added for sending.</summary>
    public int Count { get; private set; }

    /// <summary>Adds a datagram for sending. Returns false if the batch has no room for it.</summary>
    public bool TryAdd(SocketAddress to, ReadOnlySpan<byte> bytes)
    {
        if (Count == maxCount || bytes.Length > maxBytes - _usedBytes) return false;
        bytes.CopyTo(_bytes.AsSpan(_usedBytes));
        var slot = PrepareSlot(Count, _usedBytes, bytes.Length);
        to.Buffer.Span[..to.Size]
            .CopyTo(new Span<byte>(slot->DestinationOrControl, Details.MaxDestinationOrControlBytes));
        _headers[Count] = new Header(slot) { Name = slot->DestinationOrControl, NameLength = to.Size };
        Count++;
        _usedBytes += bytes.Length;
        return true;
    }

    /// <summary>Sends the datagrams from <paramref name="firstIndex"/> on, until the kernel refuses one.</summary>
    /// <remarks>It never waits for buffer space, so that one congested network cannot delay other networks.</remarks>
    /// <returns>The number of datagrams sent, or the negated error number if none was.</returns>
    public int Send(int firstIndex)
    {
        var sent = Send(socket.SafeHandle, _headers.AsSpan(firstIndex), Count - firstIndex, DoNotWait);
        return sent < 0 ? -Marshal.GetLastPInvokeError() : sent;
    }

    /// <summary>Sends a byte range of a datagram as a separate datagram. False if the kernel refuses it.</summary>
    public bool TrySendPart(int index, int start, int length)
    {
        Invariant.That(start + length <= LengthOf(index));
        var part = new Details { Bytes = _slots[index].Bytes + start, Length = length };
        return Send(socket.SafeHandle, [_headers[index] with { Vectors = &part }], count: 1, DoNotWait) == 1;
    }

    public int LengthOf(int index) => (int)_slots[index].Length;

    public void Clear()
    {
        Count = 0;
        _usedBytes = 0;
    }

    /// <summary>Receives the waiting datagrams without blocking. Each gets an equal share of the buffer.</summary>
    /// <returns>
    /// The number of datagrams received; -1 if there are none, or on an error that a previously sent packet caused.
    /// </returns>
    public int Receive()
    {
        var bytesPerDatagram = maxBytes / maxCount;
        for (var i = 0; i < maxCount; i++)
        {
            var slot = PrepareSlot(i, i * bytesPerDatagram, bytesPerDatagram);
            _headers[i] = new Header(slot)
            {
                Name = slot->Source, NameLength = Details.MaxSourceBytes,
                Control = slot->DestinationOrControl, ControlLength = Details.MaxDestinationOrControlBytes,
            };
        }

        return Receive(socket.SafeHandle, _headers, maxCount, DoNotWait, time: 0);
    }

    /// <summary>Returns a received datagram, which is valid until the next receive.</summary>
    /// <param name="control">The kernel's control message for the datagram.</param>
    public ReadOnlySpan<byte> GetReceived(int index, out ReadOnlySpan<byte> control)
    {
        control = new ReadOnlySpan<byte>(_headers[index].Control, (int)_headers[index].ControlLength);
        return new ReadOnlySpan<byte>(_slots[index].Bytes, _headers[index].ReceivedLength);
    }

    /// <summary>Returns the source address of a received datagram.</summary>
    public SocketAddress SourceOf(int index)
    {
        var source = new SocketAddress(socket.AddressFamily, _headers[index].NameLength);
        new ReadOnlySpan<byte>(_headers[index].Name, source.Size).CopyTo(source.Buffer.Span);
        return source;
    }

    /// <summary>Points the I/O vector of a datagram at a range of the buffer.</summary>
    private Details* PrepareSlot(int index, int start, int length)
    {
        var slot = (Details*)Unsafe.AsPointer(ref _slots[index]);
        slot->Bytes = (byte*)Unsafe.AsPointer(ref _bytes[start]);
        slot->Length = length;
        return slot;
    }

    [LibraryImport("libc", EntryPoint = "sendmmsg", SetLastError = true)]
    private static partial int Send(SafeSocketHandle socket, Span<Header> headers, int count, int flags);

    [LibraryImport("libc", EntryPoint = "recvmmsg")]
    private static partial int Receive(SafeSocketHandle socket, Span<Header> headers, int count, int flags, nint time);

    /// <summary><c>struct iovec</c>, and behind it room for addresses and a control message.</summary>
    private struct Details
    {
        public const int MaxDestinationOrControlBytes = 64;
        public const int MaxSourceBytes = 32;

        public byte* Bytes;
        public nint Length;

        /// <summary>The destination address when sending, and the control message when receiving.</summary>
        public fixed byte DestinationOrControl[MaxDestinationOrControlBytes];

        /// <summary>The source address of a received datagram.</summary>
        public fixed byte Source[MaxSourceBytes];
    }

    /// <summary>
    /// <c>struct mmsghdr</c> of a 64-bit Linux. As in C, the "name" is the socket address of the peer.
    /// </summary>
    [StructLayout(LayoutKind.Explicit, Size = 64)]
    private struct Header(Details* vectors)
    {
        [FieldOffset(0)] public byte* Name;
        [FieldOffset(8)] public int NameLength;
        [FieldOffset(16)] public Details* Vectors = vectors;
        [FieldOffset(24)] private readonly nint _vectorCount = 1;
        [FieldOffset(32)] public byte* Control;
        [FieldOffset(40)] public nint ControlLength;
        [FieldOffset(56)] public int ReceivedLength;
    }
}
