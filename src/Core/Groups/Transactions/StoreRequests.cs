using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Reads committed values from the store of the client's node, as one consistent snapshot. The read never waits for
/// another client.
/// </summary>
[Wire(20, 16), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ReadStore(
    [Max(StoreLimits.Parts, StoreLimits.Key)] IReadOnlyList<string> Keys) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>The answer to <c>ReadStore</c>.</summary>
/// <param name="Entries">The values, in the order of the requested keys.</param>
[Wire(20, 17), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record StoreTold(
    [Max(StoreLimits.Parts)] IReadOnlyList<StoreValue> Entries) : ClientAnswer;

/// <summary>A value in the store, and its version.</summary>
/// <param name="Value">Null if there is no such entry.</param>
/// <param name="Version">Grows with each write of the entry; zero if there is no value.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct StoreValue([Max(StoreLimits.Value)] string? Value, ulong Version);

/// <summary>
/// Asks the store to prepare a branch, which is the part of a transaction that concerns this store. This is the first
/// phase of a two-phase commit: the store guarantees that a prepared branch can be committed.
/// </summary>
/// <param name="Branch">A unique name. Preparing a branch that is already prepared does nothing.</param>
/// <param name="Reads">The entries that the client has read. The branch is refused if any has changed since.</param>
/// <param name="IsAlone">No other store takes part, so the branch is committed at once, in one phase.</param>
/// <param name="Once">
/// An idempotency key for a one-phase commit: a second branch with the same key changes nothing, and is answered as
/// done. Empty for none.
/// </param>
/// <param name="IsRetry">
/// The request is a one-phase commit that was sent before. A store that may have evicted its idempotency key does
/// nothing, and answers <see cref="BranchState.Unreachable"/>.
/// </param>
[Wire(20, 18), Since(2), ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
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

/// <summary>An entry that a client has read, and the version that it saw.</summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct StoreRead([Max(StoreLimits.Key)] string Key, ulong Version);

/// <summary>One entry that a branch writes or removes.</summary>
/// <param name="Value">The new value; null to remove the entry.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct StoreWrite(
    [Max(StoreLimits.Key)] string Key, [Max(StoreLimits.Value)] string? Value);

/// <summary>Commits or rolls back a prepared branch.</summary>
[Wire(20, 19), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record EndBranch([Max(TransactionLimits.Branch)] string Branch, bool IsCommit) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>The answer to <c>PrepareBranch</c> and <c>EndBranch</c>: the resulting state of the branch.</summary>
/// <param name="Why">The reason for a refusal, as a human-readable clause.</param>
[Wire(20, 20), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record BranchTold(BranchState State, [Max(400)] string Why) : ClientAnswer;

/// <summary>Asks for the prepared branches, so that a client can recover those that others have left behind.</summary>
[Wire(20, 21), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ListBranches : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>The answer to <c>ListBranches</c>.</summary>
/// <param name="Branches">All prepared branches.</param>
[Wire(20, 22), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record BranchesTold(
    [Max(StoreLimits.Branches, TransactionLimits.Branch)] IReadOnlyList<string> Branches) : ClientAnswer;

/// <summary>The size limits of a node's transactional store. A request that exceeds one is refused.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class StoreLimits
{
    /// <summary>The longest key, in bytes.</summary>
    public const int Key = 255;

    /// <summary>The longest value, in bytes.</summary>
    public const int Value = 8 << 10;

    /// <summary>The maximum number of reads in one branch or request, and also of writes in one branch.</summary>
    public const int Parts = 64;

    /// <summary>The maximum number of branches that are prepared at the same time.</summary>
    public const int Branches = 1000;

    /// <summary>The number of commits whose idempotency keys are remembered.</summary>
    public const int Keys = 1000;

    /// <summary>The maximum size of all entries and branches together, in bytes.</summary>
    public const int Total = 16 << 20;
}
