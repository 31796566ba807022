using System.Text;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>One entry of a node's transactional store, as it is written to disk.</summary>
/// <param name="Slot">The record's key on disk, which is unique among entries.</param>
/// <param name="Name">The entry's key, as clients know it.</param>
/// <param name="Version">The version of the branch that last wrote the entry.</param>
[Wire(20, 32), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record EntryRecord(
    ulong Slot,
    [Max(StoreLimits.Key)] string Name,
    [Max(StoreLimits.Value)] string Value,
    ulong Version) : Record
{
    /// <summary>The estimated bytes that an entry takes beside its key and value.</summary>
    private const int OverheadBytes = 64;

    public override ulong Key => Slot;

    public int CountBytes() => CountBytes(Name, Value);

    /// <summary>Estimates the size of an entry on disk, in bytes.</summary>
    internal static int CountBytes(string key, string? value) =>
        OverheadBytes + Encoding.UTF8.GetByteCount(key) + Encoding.UTF8.GetByteCount(value ?? "");
}

/// <summary>
/// A branch is the part of a transaction that runs in one store. This record holds a branch that is prepared, or is
/// committed but perhaps not yet applied to all its entries. The single record makes the branch atomic: after any
/// crash, either all its writes are present or none.
/// </summary>
/// <param name="Slot">The record's key on disk, which is unique among branches.</param>
/// <param name="Reads">Entries that nobody may change before the branch has ended.</param>
/// <param name="Version">The version of the values that the branch writes, once it is committed; zero before.</param>
/// <param name="Once">The branch's idempotency key, or empty; see <see cref="PrepareBranch"/>.</param>
[Wire(20, 33), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record BranchRecord(
    ulong Slot,
    [Max(TransactionLimits.Branch)] string Branch,
    [Max(StoreLimits.Parts, StoreLimits.Key)] IReadOnlyList<string> Reads,
    [Max(StoreLimits.Parts)] IReadOnlyList<StoreWrite> Writes,
    ulong Version,
    [Max(StateCommand.MaxOnce)] string Once = "") : Record
{
    public override ulong Key => Slot;

    public int CountBytes()
    {
        var bytes = EntryRecord.CountBytes(Branch, "");
        foreach (var key in Reads) bytes += EntryRecord.CountBytes(key, "");
        foreach (var (key, value) in Writes) bytes += EntryRecord.CountBytes(key, value);
        return bytes;
    }
}

/// <summary>
/// The idempotency key of a branch that was committed in one phase. The records form a ring, so each overwrites the
/// oldest.
/// </summary>
/// <param name="Number">The sequence number of the commit.</param>
/// <param name="Once">The idempotency key.</param>
[Wire(20, 34), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record CommitKeyRecord(ulong Number, [Max(StateCommand.MaxOnce)] string Once) : Record
{
    public override ulong Key => Number % StoreLimits.Keys;
}
