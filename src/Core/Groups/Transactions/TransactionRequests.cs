using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A client's request to begin a transaction over several stores (paper 4.3.6). The transaction lasts as long as this
/// request. If the client dies before the transaction is decided, nothing is committed.
/// </summary>
/// <param name="Patience">The timeout within which the transaction is decided, at most a day.</param>
/// <param name="Text">A description that others can read.</param>
/// <param name="QuorumOf">A voting group that must have quorum when the transaction is decided; empty for none.</param>
[Wire(14, 16), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record BeginTransaction(
    TimeSpan Patience,
    [Max(TransactionLimits.Text)] string Text,
    [Max(SessionLimits.Name)] string QuorumOf = "") : ClientRequest
{
    public static readonly TimeSpan MaxPatience = TimeSpan.FromDays(1);

    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>
/// Reports the state of a transaction's branches, and asks what to do next. To commit, a client first reports its
/// branches as <see cref="BranchState.Worked"/>, and then keeps reporting until an answer has no instructions.
/// </summary>
/// <param name="Transaction">The number of the call that began the transaction.</param>
/// <param name="Branches">
/// All branches in the first report; later, those that the last answer had instructions for.
/// </param>
/// <param name="Superior">
/// Set in the first report if another coordinator, the superior, decides the outcome. The transaction is then only
/// prepared.
/// </param>
[Wire(14, 17), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ReportBranches(
    ulong Transaction,
    [Max(TransactionLimits.Branches)] IReadOnlyList<BranchReport> Branches,
    SuperiorBranch? Superior = null) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>
/// Recovers the branches that other clients have left in a store. The client lists the prepared branches, and gets
/// instructions for them and for any that it could not know of.
/// </summary>
/// <param name="Branches">
/// At first the prepared branches; later also those that the client had instructions for.
/// </param>
[Wire(14, 18), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record RecoverBranches(
    [Max(TransactionLimits.Participant)] string Participant,
    [Max(TransactionLimits.Branches)] IReadOnlyList<BranchReport> Branches) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>The node's answer to a transaction request: the outcome so far, and what the client has to do.</summary>
/// <param name="Id">
/// The prefix of the branches' names. The client appends a <see cref="TransactionEntries.Separator"/> and a suffix for
/// each branch.
/// </param>
/// <param name="Orders">Instructions, whose results the client sends in its next report.</param>
[Wire(14, 19), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record TransactionTold(
    TransactionOutcome Outcome,
    [Max(TransactionLimits.Branch)] string Id,
    [Max(TransactionLimits.Branches)] IReadOnlyList<BranchOrder> Orders) : ClientAnswer;

/// <summary>The outcome of a transaction, or the reason why a request was refused.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum TransactionOutcome
{
    /// <summary>The transaction is not decided yet.</summary>
    Open,

    Committed,
    RolledBack,

    /// <summary>The transaction was not decided in time, and is rolled back.</summary>
    TimedOut,

    /// <summary>
    /// The transaction is decided, but a store had already ended its branch the other way (a heuristic outcome).
    /// </summary>
    Mixed,

    /// <summary>The transaction may be committed or rolled back. All its branches will end in the same way.</summary>
    Unknown,

    /// <summary>
    /// Nothing was done: this node has no quorum, or too many transactions. A later attempt may succeed.
    /// </summary>
    Unavailable,

    /// <summary>The request is malformed, or not allowed in the current phase. Nothing was done.</summary>
    Invalid,

    /// <summary>All branches are prepared, and wait for the decision of the superior coordinator.</summary>
    Prepared,

    /// <summary>The transaction is rolled back, because the voting group that it names had no quorum.</summary>
    NoGroupQuorum,
}

/// <summary>A client's report on one branch, which is the part of a transaction that runs in one store.</summary>
/// <param name="Participant">The store, by the name that all clients give it.</param>
/// <param name="Branch">The whole name of the branch.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct BranchReport(
    [Max(TransactionLimits.Participant)] string Participant,
    [Max(TransactionLimits.Branch)] string Branch,
    BranchState State);

/// <summary>The state of a branch.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum BranchState
{
    /// <summary>The client has finished its work in the branch, which is not yet prepared and can be lost.</summary>
    Worked,

    /// <summary>The store guarantees that it can either commit the branch or roll it back.</summary>
    Prepared,

    /// <summary>The branch has changed nothing, and has ended.</summary>
    ReadOnly,

    /// <summary>The store has rolled the branch back instead of preparing or committing it.</summary>
    Refused,

    /// <summary>The last instruction has been carried out.</summary>
    Done,

    /// <summary>
    /// The store had already ended the branch against the instruction, by itself or through an administrator.
    /// </summary>
    Contradicted,

    /// <summary>The store did not answer, so the instruction may or may not have been carried out.</summary>
    Unreachable,
}

/// <summary>An instruction to a client to prepare, commit or roll back one branch.</summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct BranchOrder(
    [Max(TransactionLimits.Participant)] string Participant,
    [Max(TransactionLimits.Branch)] string Branch,
    BranchAction Action);

/// <summary>The operation that a <see cref="BranchOrder"/> asks for.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum BranchAction
{
    /// <summary>Make the branch durable, so that it can be committed even after a crash.</summary>
    Prepare,

    /// <summary>Commit the prepared branch.</summary>
    Commit,

    /// <summary>Commit in one phase, without preparing, because no other store is involved.</summary>
    CommitAtOnce,

    Rollback,
}

/// <summary>The size limits of one transaction.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class TransactionLimits
{
    /// <summary>The maximum number of branches in one transaction, report or answer.</summary>
    public const int Branches = 32;

    /// <summary>The longest name of a store, in bytes.</summary>
    public const int Participant = 60;

    /// <summary>The longest name of a branch, in bytes.</summary>
    public const int Branch = 100;

    /// <summary>The longest text about a transaction, in bytes.</summary>
    public const int Text = 200;
}
