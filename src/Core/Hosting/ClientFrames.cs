using System.Buffers.Binary;
using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// The framing on the local socket between a client and its node (paper 3.3.2). Each frame is a four-byte big-endian
/// length, followed by a <see cref="ClientAsk"/> or a <see cref="ClientTold"/>.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ClientFrames
{
    /// <summary>The directory in which each node creates a socket with its own name.</summary>
    public const string SocketFolder = "/run/ocf";

    public const int HeaderLength = 4;

    /// <summary>The maximum length of a request, in bytes. A longer one ends the connection.</summary>
    public const int MaxAsk = 64 << 10;

    /// <summary>The maximum length of a frame from the node to its client, in bytes.</summary>
    public const int MaxTold = 1 << 20;

    // Reused, because growing a new buffer for each frame would cost more than the encoding.
    [ThreadStatic] private static WireWriter? _writer;

    /// <summary>Encodes a frame, with its length header, into a new array.</summary>
    public static byte[] Encode<T>(T frame)
        where T : IWirePart<T>
    {
        var header = new byte[HeaderLength];
        var content = EncodeForNow(frame, header);
        return [.. header, .. content];
    }

    /// <summary>Encodes a frame into a reused buffer, and writes its length into the header.</summary>
    /// <returns>The frame's body, which is valid only until this thread encodes the next frame.</returns>
    public static ReadOnlySpan<byte> EncodeForNow<T>(T frame, scoped Span<byte> header)
        where T : IWirePart<T>
    {
        _writer ??= new WireWriter();
        var writer = _writer;
        writer.Clear();
        frame.Encode(writer);
        BinaryPrimitives.WriteInt32BigEndian(header, writer.Length);
        return writer.Written;
    }

    /// <summary>
    /// Returns the length of the frame that begins with this header; null if it exceeds <paramref name="most"/>.
    /// </summary>
    public static int? LengthOf(ReadOnlySpan<byte> header, int most)
    {
        var length = BinaryPrimitives.ReadUInt32BigEndian(header);
        return length <= (uint)most ? (int)length : null;
    }

    /// <summary>Decodes the body of a frame. Returns false if the bytes are not a valid frame of this type.</summary>
    public static bool TryDecode<T>(ReadOnlySpan<byte> bytes, IMessageReader messages, out T frame)
        where T : IWirePart<T>
    {
        var reader = new WireReader(bytes, messages);
        frame = T.Decode(ref reader);
        return reader.IsComplete;
    }
}

/// <summary>A frame from a client to its node: a request, or the cancellation of one.</summary>
/// <param name="Call">
/// The number of the call, chosen by the client. It must be above zero and above every call that was cancelled or lost,
/// and must differ from all open calls.
/// </param>
/// <param name="Request">The request; null to cancel the call, so that the client gets no more answers to it.</param>
/// <param name="HasFailed">Only for a cancellation: the call ends as if its client had died.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ClientAsk(ulong Call, Message? Request = null, [Since(2)] bool HasFailed = false);

/// <summary>A frame from a node to its client: an answer or a refusal.</summary>
/// <param name="Why">A human-readable reason, if the request was refused.</param>
/// <param name="Standing">The node's view and quorum state when it answered.</param>
/// <param name="IsLast">This is the last frame of the call.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ClientTold(
    ulong Call,
    ClientStatus Status,
    [Max(ClientTold.MaxWhy)] string Why,
    Standing Standing,
    bool IsLast,
    Message? Answer = null)
{
    public const int MaxWhy = 200;
}

/// <summary>Whether the node has answered a request, or why it has not.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ClientStatus
{
    Answered,

    /// <summary>The request is invalid: no component handles it, or its call number is in use.</summary>
    Invalid,

    /// <summary>The client has too many calls open.</summary>
    TryAgain,

    /// <summary>The client did not read its answers in time, and some of them are lost. It has to ask again.</summary>
    Lost,

    /// <summary>The client's user is not permitted to make this request.</summary>
    Forbidden,
}
