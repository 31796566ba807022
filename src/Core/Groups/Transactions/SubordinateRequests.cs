using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Identifies the branch of an outer transaction that a transaction of this cluster carries out. The outer transaction
/// is run by an external transaction manager, the "superior" coordinator. This cluster's transaction is its
/// "subordinate": once prepared, it waits for the superior to decide whether it commits.
/// </summary>
/// <param name="Participant">What the superior coordinator calls this cluster. No other superior uses the name.</param>
[Wire]
public sealed partial record SuperiorBranch(
    [Max(TransactionLimits.Participant)] string Participant, [Max(TransactionLimits.Branch)] string Branch);

/// <summary>
/// Delivers a superior coordinator's decision about a prepared transaction (paper 4.3.6), from a client on any node.
/// The outcome is <see cref="TransactionOutcome.Mixed"/> if an administrator has already decided the opposite. If the
/// transaction is not in the prepared state, it has already received the same decision, or was rolled back.
/// </summary>
/// <param name="IsHeuristic">
/// True if an administrator forces the decision, because the superior does not send one. This is allowed only for a
/// prepared transaction.
/// </param>
[Wire(14, 20), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record DecideSubordinate(
    [Max(TransactionLimits.Participant)] string Participant,
    [Max(TransactionLimits.Branch)] string Branch,
    bool IsCommit,
    bool IsHeuristic) : ClientRequest
{
    public override ClientAccess Needs => IsHeuristic ? ClientAccess.Administer : ClientAccess.Use;

    internal override string? AuditText =>
        IsHeuristic ? $"transaction force {Participant} {Branch} {(IsCommit ? "commit" : "rollback")}" : null;
}

/// <summary>Asks which branches wait for the decision of a superior coordinator that is recovering.</summary>
[Wire(14, 21), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ListSubordinates([Max(TransactionLimits.Participant)] string Participant) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>
/// The answer to <c>ListSubordinates</c>: the branches that wait for the superior's decision. If there are too many,
/// the rest are listed once these are decided.
/// </summary>
[Wire(14, 22), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SubordinatesListed(
    [Max(SubordinatesListed.Most, TransactionLimits.Branch)] IReadOnlyList<string> Branches) : ClientAnswer
{
    /// <summary>The maximum number of branches in one answer.</summary>
    public const int Most = 5000;
}
