namespace Ocf.Monitor;

/// <summary>A received AgentX PDU (RFC 2741, 6.1).</summary>
internal sealed record Pdu(PduType Type, byte Flags, uint Session, uint Transaction, uint Packet, byte[] Payload)
{
    public const byte Version = 1;
    public const byte NetworkByteOrder = 0x10;

    /// <summary>An SNMP datagram has at most 64 KiB, and grows when AgentX encodes it.</summary>
    public const int MaxPayloadBytes = 1 << 20;

    private const byte NonDefaultContext = 0x08;
    private const int HeaderBytes = 20;

    public bool HasContext => (Flags & NonDefaultContext) != 0;

    /// <exception cref="InvalidDataException">The header is invalid, so the next PDU cannot be found.</exception>
    public static async Task<Pdu> ReadAsync(Stream stream, CancellationToken cancellation)
    {
        // The header starts with one byte each for the version, the type, the flags and a reserved field.
        var header = new byte[HeaderBytes];
        await stream.ReadExactlyAsync(header, cancellation);
        if (header[0] != Version) throw new InvalidDataException("the peer does not speak AgentX version 1");
        var fields = new PduReader(header[4..], (header[2] & NetworkByteOrder) != 0);
        var session = fields.ReadUInt32();
        var transaction = fields.ReadUInt32();
        var packet = fields.ReadUInt32();
        var size = fields.ReadUInt32();
        if (size > MaxPayloadBytes || size % 4 != 0)
            throw new InvalidDataException($"a PDU has {size} bytes, not a multiple of 4 up to {MaxPayloadBytes}");
        var payload = new byte[size];
        await stream.ReadExactlyAsync(payload, cancellation);
        return new((PduType)header[1], header[2], session, transaction, packet, payload);
    }

    public PduReader CreateReader() => new(Payload, (Flags & NetworkByteOrder) != 0);
}

/// <summary>The PDU types of RFC 2741, 6.1 that this subagent uses.</summary>
internal enum PduType : byte
{
    Open = 1,
    Close = 2,
    Register = 3,
    Get = 5,
    GetNext = 6,
    GetBulk = 7,
    TestSet = 8,
    CommitSet = 9,
    UndoSet = 10,
    CleanupSet = 11,
    Notify = 12,
    Ping = 13,
    Response = 18,
}

/// <summary>The AgentX error codes of RFC 2741, 6.2.16, and those of SNMP itself.</summary>
internal enum AgentXError : ushort
{
    None = 0,
    TooBig = 1,
    CommitFailed = 14,
    UndoFailed = 15,
    NotWritable = 17,
    NotOpen = 257,
    UnsupportedContext = 262,
    DuplicateRegistration = 263,
    ParseError = 266,
}
