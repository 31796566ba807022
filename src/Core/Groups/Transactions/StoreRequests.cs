using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A client reads the store of its node: what is committed there, all at one moment. It waits for no other client.
/// </summary>
[Wire(20, 16), Since(2)]
public sealed partial record ReadStore(
    [Max(StoreLimits.Parts, StoreLimits.Key)] IReadOnlyList<string> Keys) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <param name="Entries">In the order of the question.</param>
[Wire(20, 17), Since(2)]
public sealed partial record StoreTold(
    [Max(StoreLimits.Parts)] IReadOnlyList<StoreValue> Entries) : ClientAnswer;

/// <param name="Value">Absent: there is no such entry.</param>
/// <param name="Version">Of two values of an entry the later one has the greater version; zero without a value.</param>
[Wire]
public readonly partial record struct StoreValue([Max(StoreLimits.Value)] string? Value, ulong Version);

/// <summary>
/// A client has done its work in a branch of a transaction, and the store makes sure that it can be committed.
/// </summary>
/// <param name="Branch">A name that no other branch has. To prepare it again while it is prepared does nothing.</param>
/// <param name="Reads">What the client has read.</param>
/// <param name="IsAlone">No other store takes part, so the branch is committed at once.</param>
/// <param name="Once">
/// Chosen by the client for a branch that is alone: a second one with the same text changes nothing, and is answered
/// as done. Empty for none.
/// </param>
/// <param name="IsRetry">
/// The branch is alone and was sent before. A store that may have forgotten its key does nothing, and answers
/// <see cref="BranchState.Unreachable"/>.
/// </param>
[Wire(20, 18), Since(2), ReleasedAt(2)]
public sealed partial record PrepareBranch(
    [Max(TransactionLimits.Branch)] string Branch,
    [Max(StoreLimits.Parts)] IReadOnlyList<StoreRead> Reads,
    [Max(StoreLimits.Parts)] IReadOnlyList<StoreWrite> Writes,
    bool IsAlone,
    [Max(StateCommand.MaxOnce)] string Once = "",
    [Since(3)] bool IsRetry = false) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>An entry, and which of its values a client has read.</summary>
[Wire]
public readonly partial record struct StoreRead([Max(StoreLimits.Key)] string Key, ulong Version);

/// <param name="Value">Absent: the entry is removed.</param>
[Wire]
public readonly partial record struct StoreWrite(
    [Max(StoreLimits.Key)] string Key, [Max(StoreLimits.Value)] string? Value);

/// <summary>It is decided what becomes of a prepared branch.</summary>
[Wire(20, 19), Since(2)]
public sealed partial record EndBranch([Max(TransactionLimits.Branch)] string Branch, bool IsCommit) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>How it stands with a branch.</summary>
/// <param name="Why">Why it was refused, in a clause for people.</param>
[Wire(20, 20), Since(2)]
public sealed partial record BranchTold(BranchState State, [Max(400)] string Why) : ClientAnswer;

/// <summary>A client looks after the branches that others have left prepared.</summary>
[Wire(20, 21), Since(2)]
public sealed partial record ListBranches : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <param name="Branches">All that are prepared.</param>
[Wire(20, 22), Since(2)]
public sealed partial record BranchesTold(
    [Max(StoreLimits.Branches, TransactionLimits.Branch)] IReadOnlyList<string> Branches) : ClientAnswer;

/// <summary>How much the store of a node holds. What exceeds a limit is refused.</summary>
public static class StoreLimits
{
    /// <summary>The longest key, in bytes.</summary>
    public const int Key = 255;

    /// <summary>The longest value, in bytes.</summary>
    public const int Value = 8 << 10;

    /// <summary>The most entries that one branch reads, and that it writes.</summary>
    public const int Parts = 64;

    /// <summary>The most branches that are prepared at a time.</summary>
    public const int Branches = 1000;

    /// <summary>The keys of so many commits are remembered.</summary>
    public const int Keys = 1000;

    /// <summary>All entries and branches together, in bytes.</summary>
    public const int Total = 16 << 20;
}
