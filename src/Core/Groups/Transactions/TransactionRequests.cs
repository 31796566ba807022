using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A client begins a transaction over several stores (paper 4.3.6), which lasts as long as this request. If the
/// client dies before the transaction is decided, nothing is committed.
/// </summary>
/// <param name="Patience">The time within which it is decided, at most a day.</param>
/// <param name="Text">What others can read about it.</param>
/// <param name="QuorumOf">A voting group that must have quorum when the transaction is decided; empty for none.</param>
[Wire(14, 16), Since(2)]
public sealed partial record BeginTransaction(
    TimeSpan Patience,
    [Max(TransactionLimits.Text)] string Text,
    [Max(SessionLimits.Name)] string QuorumOf = "") : ClientRequest
{
    public static readonly TimeSpan MaxPatience = TimeSpan.FromDays(1);

    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>
/// A client says how it stands with the branches of its transaction, and is told what to do next. It begins with
/// branches that have <see cref="BranchState.Worked"/>, to have them committed, and goes on until it gets no orders.
/// </summary>
/// <param name="Transaction">The number of the call that began it.</param>
/// <param name="Branches">Those that it has orders for; at first all of them.</param>
/// <param name="Superior">In the first report: the transaction is only prepared, and this superior decides.</param>
[Wire(14, 17), Since(2)]
public sealed partial record ReportBranches(
    ulong Transaction,
    [Max(TransactionLimits.Branches)] IReadOnlyList<BranchReport> Branches,
    SuperiorBranch? Superior = null) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>
/// A client that can reach a store looks after the branches that others have left there. It names those that are
/// prepared, and is told what to do with them and with those that it could not know of.
/// </summary>
/// <param name="Branches">At first those that are prepared; later also those that it had orders for.</param>
[Wire(14, 18), Since(2)]
public sealed partial record RecoverBranches(
    [Max(TransactionLimits.Participant)] string Participant,
    [Max(TransactionLimits.Branches)] IReadOnlyList<BranchReport> Branches) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>How it stands with a transaction, and what its client has to do.</summary>
/// <param name="Id">
/// What the names of its branches begin with, before a <see cref="TransactionEntries.Separator"/> and a text by which
/// the client tells them apart.
/// </param>
/// <param name="Orders">A client answers them with the next report.</param>
[Wire(14, 19), Since(2)]
public sealed partial record TransactionTold(
    TransactionOutcome Outcome,
    [Max(TransactionLimits.Branch)] string Id,
    [Max(TransactionLimits.Branches)] IReadOnlyList<BranchOrder> Orders) : ClientAnswer;

/// <summary>What became of a transaction.</summary>
public enum TransactionOutcome
{
    /// <summary>It is not decided yet.</summary>
    Open,

    Committed,
    RolledBack,

    /// <summary>It was not decided in time, and is rolled back.</summary>
    TimedOut,

    /// <summary>
    /// It is decided, but some store has ended its branch otherwise before it was told (a heuristic outcome).
    /// </summary>
    Mixed,

    /// <summary>It may be committed or rolled back, and all its branches will end in the same way.</summary>
    Unknown,

    /// <summary>Nothing was done: this node has no quorum, or too many transactions. Later it may.</summary>
    Unavailable,

    /// <summary>The request makes no sense at this point: nothing was done.</summary>
    Invalid,

    /// <summary>All its branches are prepared, and wait for the decision of its superior.</summary>
    Prepared,

    /// <summary>It is rolled back, because the group that it names had no quorum.</summary>
    NoGroupQuorum,
}

/// <summary>One branch of a transaction: what it does in one store.</summary>
/// <param name="Participant">The store, by the name that all clients give it.</param>
/// <param name="Branch">The whole name of the branch.</param>
[Wire]
public readonly partial record struct BranchReport(
    [Max(TransactionLimits.Participant)] string Participant,
    [Max(TransactionLimits.Branch)] string Branch,
    BranchState State);

/// <summary>How it stands with a branch.</summary>
public enum BranchState
{
    /// <summary>Its work is done, and can still be lost.</summary>
    Worked,

    /// <summary>The store can commit it or roll it back, whatever happens.</summary>
    Prepared,

    /// <summary>It has changed nothing, and has ended.</summary>
    ReadOnly,

    /// <summary>The store has rolled it back instead of preparing or committing it.</summary>
    Refused,

    /// <summary>What was ordered last has been done.</summary>
    Done,

    /// <summary>The store had ended the branch otherwise than was ordered, by itself or by hand.</summary>
    Contradicted,

    /// <summary>The store did not answer: the order may have been carried out or not.</summary>
    Unreachable,
}

/// <summary>What a client has to do with a branch.</summary>
[Wire]
public readonly partial record struct BranchOrder(
    [Max(TransactionLimits.Participant)] string Participant,
    [Max(TransactionLimits.Branch)] string Branch,
    BranchAction Action);

public enum BranchAction
{
    /// <summary>Make it so durable that it can be committed whatever happens.</summary>
    Prepare,

    /// <summary>Commit what was prepared.</summary>
    Commit,

    /// <summary>Commit what was not prepared: no other store is concerned.</summary>
    CommitAtOnce,

    Rollback,
}

/// <summary>How much one transaction can consist of.</summary>
public static class TransactionLimits
{
    public const int Branches = 32;

    /// <summary>The longest name of a store, in bytes.</summary>
    public const int Participant = 60;

    /// <summary>The longest name of a branch, in bytes.</summary>
    public const int Branch = 100;

    /// <summary>The longest text about a transaction, in bytes.</summary>
    public const int Text = 200;
}
