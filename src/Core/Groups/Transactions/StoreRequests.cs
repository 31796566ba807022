using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Reads committed values from the store of the client's node, as one consistent snapshot. The read never waits for
/// another client.
/// </summary>
[Wire(20, 16), Since(2)]
public sealed partial record ReadStore(
    [Max(StoreLimits.Parts, StoreLimits.Key)] IReadOnlyList<string> Keys) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>The answer to <c>ReadStore</c>.</summary>
/// <param name="Entries">The values, in the order of the requested keys.</param>
[Wire(20, 17), Since(2)]
public sealed partial record StoreTold(
    [Max(StoreLimits.Parts)] IReadOnlyList<StoreValue> Entries) : ClientAnswer;

/// <summary>A value in the store, and its version.</summary>
/// <param name="Value">Absent if there is no such entry.</param>
/// <param name="Version">Grows with each write of the entry; zero if there is no value.</param>
[Wire]
public readonly partial record struct StoreValue([Max(StoreLimits.Value)] string? Value, ulong Version);

/// <summary>Asks the store to prepare a branch of a transaction, which guarantees that it can be committed.</summary>
/// <param name="Branch">A unique name. Preparing a branch that is already prepared does nothing.</param>
/// <param name="Reads">What the client has read.</param>
/// <param name="IsAlone">No other store takes part, so the branch is committed at once, in one phase.</param>
/// <param name="Once">
/// An idempotency key for a branch that is alone: a second branch with the same key changes nothing, and is answered as
/// done. Empty for none.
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

/// <summary>An entry that a client has read, and the version that it saw.</summary>
[Wire]
public readonly partial record struct StoreRead([Max(StoreLimits.Key)] string Key, ulong Version);

/// <summary>A write of a branch.</summary>
/// <param name="Value">Absent to remove the entry.</param>
[Wire]
public readonly partial record struct StoreWrite(
    [Max(StoreLimits.Key)] string Key, [Max(StoreLimits.Value)] string? Value);

/// <summary>Commits or rolls back a prepared branch.</summary>
[Wire(20, 19), Since(2)]
public sealed partial record EndBranch([Max(TransactionLimits.Branch)] string Branch, bool IsCommit) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>Reports the state of a branch to its client.</summary>
/// <param name="Why">The reason for a refusal, as a human-readable clause.</param>
[Wire(20, 20), Since(2)]
public sealed partial record BranchTold(BranchState State, [Max(400)] string Why) : ClientAnswer;

/// <summary>Asks for the prepared branches, so that a client can recover those that others have left behind.</summary>
[Wire(20, 21), Since(2)]
public sealed partial record ListBranches : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>The answer to <c>ListBranches</c>.</summary>
/// <param name="Branches">All prepared branches.</param>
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

    /// <summary>The number of commits whose idempotency keys are remembered.</summary>
    public const int Keys = 1000;

    /// <summary>All entries and branches together, in bytes.</summary>
    public const int Total = 16 << 20;
}
