namespace Ocf.Kernel;

/// <summary>A value that is serialized as one unsigned number, such as a set of nodes.</summary>
public interface IPacked<TSelf>
    where TSelf : struct, IPacked<TSelf>
{
    ulong Packed { get; }

    /// <summary>Converts a number back to a value. Returns false if the number is out of range.</summary>
    static abstract bool TryUnpack(ulong packed, out TSelf value);
}

/// <summary>
/// A type that can be embedded in a message. The implementation is generated; see <see cref="WireAttribute"/>.
/// </summary>
public interface IWirePart<TSelf>
    where TSelf : IWirePart<TSelf>
{
    void Encode(WireWriter writer);

    /// <summary>Decodes the part. On invalid bytes it fails the reader, and the result is meaningless.</summary>
    static abstract TSelf Decode(ref WireReader reader);
}

/// <summary>A type that validates its fields in combination, after it is decoded.</summary>
public interface IWireChecked
{
    /// <summary>Returns whether the fields are consistent. False makes the whole message unreadable.</summary>
    bool IsWellFormed();
}

/// <summary>Decodes a message of any known type from its tag and its fields.</summary>
public interface IMessageReader
{
    /// <summary>Reads a message. Returns null if its tag is unknown, or its fields cannot be read.</summary>
    Message? ReadMessage(ref WireReader reader);
}
