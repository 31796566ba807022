namespace Ocf.Kernel;

/// <summary>A value that travels as one unsigned number, such as a set of nodes.</summary>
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

/// <summary>A type with a check of its fields in combination, which runs when it is decoded.</summary>
public interface IWireChecked
{
    /// <summary>False makes the whole message unreadable.</summary>
    bool IsWellFormed();
}

/// <summary>Decodes a message of any known type from its tag and its fields.</summary>
public interface IMessageReader
{
    /// <summary>Null for a number that is not known, and where the fields cannot be read.</summary>
    Message? ReadMessage(ref WireReader reader);
}
