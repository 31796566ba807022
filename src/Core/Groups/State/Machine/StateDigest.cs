namespace Ocf.Groups;

/// <summary>Computes hashes of entries, sessions and audit records that are the same on every machine.</summary>
internal static class StateDigest
{
    // Texts are hashed with the 64-bit FNV-1a function, and numbers by multiplying with the golden ratio.
    private const ulong FnvOffsetBasis = 14695981039346656037UL;
    private const ulong FnvPrime = 1099511628211UL;
    private const ulong GoldenRatio = 0x9e3779b97f4a7c15UL;

    public static ulong Compute(StateEntry entry)
    {
        var hash = Mix(Mix(FnvOffsetBasis, entry.Key), entry.Value);
        hash = Mix(Mix(hash, entry.Created), entry.Changed);
        hash = Mix(hash, entry.Holder ?? default);
        foreach (var (caller, value) in entry.Waiting) hash = Mix(Mix(hash, caller), value);
        foreach (var dataByte in entry.Data.Bytes.Span) hash = Mix(hash, dataByte);
        // The default type adds nothing to the hash.
        return entry.Type == StateType.Text ? hash : Mix(hash, (ulong)entry.Type);
    }

    public static ulong Compute(string text) => Mix(FnvOffsetBasis, text);

    public static ulong Compute(SessionResult session)
    {
        var ((id, opened, sequence), revision, result) = session;
        var hash = Mix(Mix(Mix(id, opened), sequence), revision);
        return Mix(Mix(Mix(hash, (ulong)result.Outcome), result.Revision), unchecked((ulong)result.Sum));
    }

    public static ulong Compute(AuditRecord record)
    {
        var hash = Mix(Mix(Mix(record.Number, record.Revision), record.Node.Packed), record.Author.User);
        hash = Mix(Mix(hash, unchecked((ulong)record.Author.At)), record.IsAdministrative ? 1UL : 0);
        for (var i = 0; i < record.Keys.Count; i++)
            hash = Mix(Mix(hash, record.Keys[i].Key), record.Keys[i].IsRemoved ? 1UL : 0);
        return hash;
    }

    private static ulong Mix(ulong hash, ProgramCall caller) =>
        Mix(Mix(Mix(hash, caller.Node.Packed), caller.Life), caller.Number);

    // The shift folds the high bits into the low ones, which a multiplication alone never does.
    private static ulong Mix(ulong hash, ulong number) =>
        unchecked(((hash ^ number) * GoldenRatio) ^ (hash >> 29));

    private static ulong Mix(ulong hash, string text)
    {
        foreach (var character in text) hash = unchecked((hash ^ character) * FnvPrime);
        return Mix(hash, (ulong)text.Length);
    }
}
