namespace Ocf.Groups;

/// <summary>Computes hashes of entries, sessions and audit records that are the same on every machine.</summary>
internal static class StateDigest
{
    // Texts are hashed with the 64-bit FNV-1a function, and numbers by multiplying with the golden ratio.
    private const ulong FnvOffsetBasis = 14695981039346656037UL;
    private const ulong FnvPrime = 1099511628211UL;
    private const ulong GoldenRatio = 0x9e3779b97f4a7c15UL;

    public static ulong Of(StateEntry entry)
    {
        var hash = Add(Add(FnvOffsetBasis, entry.Key), entry.Value);
        hash = Add(Add(hash, entry.Created), entry.Changed);
        hash = Add(hash, entry.Holder ?? default);
        foreach (var (caller, value) in entry.Waiting) hash = Add(Add(hash, caller), value);
        foreach (var each in entry.Data.Bytes.Span) hash = Add(hash, each);
        return entry.Type == StateType.Text ? hash : Add(hash, (ulong)entry.Type);
    }

    public static ulong Of(string text) => Add(FnvOffsetBasis, text);

    public static ulong Of(SessionResult session)
    {
        var ((id, opened, sequence), revision, result) = session;
        var hash = Add(Add(Add(id, opened), sequence), revision);
        return Add(Add(Add(hash, (ulong)result.Outcome), result.Revision), unchecked((ulong)result.Sum));
    }

    public static ulong Of(AuditRecord record)
    {
        var hash = Add(Add(Add(record.Number, record.Revision), record.Node.Packed), record.Author.User);
        hash = Add(Add(hash, unchecked((ulong)record.Author.At)), record.IsAdministrative ? 1UL : 0);
        for (var i = 0; i < record.Keys.Count; i++)
            hash = Add(Add(hash, record.Keys[i].Key), record.Keys[i].IsRemoved ? 1UL : 0);
        return hash;
    }

    private static ulong Add(ulong hash, ProgramCall caller) =>
        Add(Add(Add(hash, caller.Node.Packed), caller.Life), caller.Number);

    private static ulong Add(ulong hash, ulong number) =>
        unchecked(((hash ^ number) * GoldenRatio) ^ (hash >> 29));

    private static ulong Add(ulong hash, string text)
    {
        foreach (var letter in text) hash = unchecked((hash ^ letter) * FnvPrime);
        return Add(hash, (ulong)text.Length);
    }
}
