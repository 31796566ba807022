using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>The changes that the cluster carries out in several steps, as a <see cref="Procedure"/>.</summary>
internal enum ProcedureKind
{
    AddNode,
    RemoveNode,
    RotateKey,
}

/// <summary>The goal of a procedure. Requesting the same goal again changes nothing.</summary>
/// <param name="Node">The node to add or remove. For a removal only its name is used.</param>
/// <param name="OldKey">The key file to replace, or the one that a new node has been given.</param>
/// <param name="NewKey">A key file that the nodes have already; empty for a generated one.</param>
[Wire, Since(FeatureLevel.Stages)]
internal sealed partial record ProcedureGoal(
    ProcedureKind Kind,
    NodeContact? Node = null,
    [Max(1000)] string Zone = "",
    [Max(4096)] string OldKey = "",
    [Max(4096)] string NewKey = "")
{
    /// <summary>The name of the node to add or remove; empty for a key rotation.</summary>
    public string Name => Node?.Name ?? "";

    /// <summary>The <c>ocf</c> subcommand that requests this goal, for messages and the audit trail.</summary>
    public string Command => Kind == ProcedureKind.RotateKey
        ? "cluster rotate-key"
        : $"node {(Kind == ProcedureKind.AddNode ? "add" : "remove")} {Name}";

    public static ProcedureGoal ForRemovalOf(string node) =>
        new(ProcedureKind.RemoveNode, new(Id: default, node, Addresses: [], Port: 0));
}

/// <summary>
/// An administrator's request to add or remove a node, or to replace the key. It is answered by a
/// <see cref="ChangeDecided"/>. Once accepted, the procedure depends neither on the client nor on this node.
/// </summary>
/// <param name="Goal">What the procedure is to achieve.</param>
/// <param name="Timeout">The time within which the request is answered.</param>
/// <param name="IsForced">Overrides each objection that can be forced.</param>
/// <param name="IsDryRun">The request is only validated.</param>
/// <param name="By">The author shown in the revision history, such as <c>root@alice</c>.</param>
[Wire(40, 44), Since(FeatureLevel.Stages)]
internal sealed partial record RunProcedure(
    ProcedureGoal Goal, TimeSpan Timeout, bool IsForced = false, bool IsDryRun = false, [Max(255)] string By = "")
    : HostedRequest, IAuditedRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;

    /// <inheritdoc cref="ChangeState.Author"/>
    internal StateAuthor? Author { get; init; }

    /// <summary>The command for the audit trail, with control characters blanked; null for a dry run.</summary>
    internal override string? AuditText => IsDryRun
        ? null
        : string.Concat(Goal.Command.Select(each => char.IsControl(each) ? ' ' : each)) + (IsForced ? " --force" : "");

    ClientRequest IAuditedRequest.WithAuthor(StateAuthor author) => this with { Author = author };
}

/// <summary>
/// An administrator's request to cancel the open procedure. It is answered by a <see cref="ChangeDecided"/>.
/// </summary>
[Wire(40, 50), Since(FeatureLevel.Cancellations)]
internal sealed partial record CancelProcedure(TimeSpan Timeout, bool IsDryRun = false) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;

    internal override string? AuditText => IsDryRun ? null : "cluster cancel";
}

internal enum ProcedureState
{
    Running,

    /// <summary>The procedure is overdue. It continues when it can, unless another procedure replaces it.</summary>
    Stalled,
    Done,

    /// <summary>The procedure has ended without changing anything.</summary>
    Refused,

    /// <summary>A removal was given up. The node is still configured, but may have been drained or have left.</summary>
    Abandoned,
}

/// <summary>
/// The latest procedure, as stored in the replicated state. Its next step is derived from the configuration and the
/// view.
/// </summary>
/// <param name="Driver">The member that runs the steps while it is in the view.</param>
/// <param name="Generation">The generation in which it began. A recovery or a restore ends the procedure.</param>
/// <param name="Revision">The revision of the cluster file that the driver ran when it wrote this record.</param>
/// <param name="Remarks">Why the procedure did not succeed, or what is left for the operator to do.</param>
/// <param name="IsCancelled">
/// The driver must give the procedure up, unless its first revision is already committed.
/// </param>
/// <param name="Number">Counts the procedures of a generation from one; zero at earlier protocol levels.</param>
/// <param name="DefersVote">The new node is added without a vote at first (<see cref="NodeAdditionRound"/>).</param>
/// <param name="HasCaughtUp">That node has reported that it has caught up, so it can get its vote.</param>
/// <param name="OwedVotes">The nodes whose addition was replaced before it had given them their deferred vote.</param>
[Wire, Since(FeatureLevel.Stages)]
internal sealed partial record Procedure(
    ProcedureGoal Goal,
    TimeSpan Timeout,
    bool IsForced,
    [Max(1000)] string By,
    StateAuthor? Author,
    NodeId Driver,
    ulong Generation,
    ulong Revision,
    ProcedureState State,
    [Max(Procedure.MaxRemarks)] IReadOnlyList<Objection> Remarks,
    [Since(FeatureLevel.Cancellations)] bool IsCancelled = false,
    [Since(FeatureLevel.RefusedRotations)] ulong Number = 0,
    [Since(FeatureLevel.DeferredVotes)] bool DefersVote = false,
    [Since(FeatureLevel.DeferredVotes)] bool HasCaughtUp = false,
    [Since(FeatureLevel.DeferredVotes)] NodeSet OwedVotes = default)
{
    public const string Key = ClusterEntry.Prefix + "procedure";
    public const int MaxRemarks = 5;

    public bool IsOpen => State is ProcedureState.Running or ProcedureState.Stalled;
}
