using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>The identity of a record in a store. A new record replaces the one with the same tag and key.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct RecordKey(int Tag, ulong Key) : IComparable<RecordKey>
{
    public int CompareTo(RecordKey other) => Tag != other.Tag ? Tag.CompareTo(other.Tag) : Key.CompareTo(other.Key);
}

/// <summary>
/// One change of a store, as it is written to disk: either a record is stored, or the records from the key up to and
/// including <paramref name="Last"/> are deleted.
/// </summary>
/// <param name="Bytes">The encoded record; null for a deletion.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct StoreChange(RecordKey Key, ulong Last, byte[]? Bytes)
{
    /// <summary>The size of the header that precedes the record in a file: its kind, its key and its length.</summary>
    public const int HeaderLength = sizeof(int) + sizeof(ulong) + sizeof(int);

    /// <summary>The size of the change in a file. A deletion stores its last key in place of a record.</summary>
    public int Length => HeaderLength + (Bytes?.Length ?? sizeof(ulong));

    public static StoreChange Write(int tag, ulong key, byte[] bytes) => new(new RecordKey(tag, key), key, bytes);

    public static StoreChange Delete(RecordRange range) =>
        new(new RecordKey(range.Tag, range.First), range.Last, Bytes: null);
}
