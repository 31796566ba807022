using System.Diagnostics.CodeAnalysis;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>An operator's command, such as standby or move, submitted by a client on this node.</summary>
/// <param name="Node">The node that the command applies to. Empty means the client's own node.</param>
/// <param name="Subject">
/// The resource or group that the command is about, for the actions that have one. If the command has no idempotency
/// key (<paramref name="Once"/>), the id of a unique clone or a bundle means each of its instances.
/// </param>
/// <param name="Patience">The timeout for the answer, at most an hour.</param>
/// <param name="IsToBeCarriedOut">
/// Whether the answer waits until the cluster has executed the command. Otherwise it waits only until no crash can undo
/// the command.
/// </param>
/// <param name="Once">
/// An idempotency key chosen by the client: a second command with the same key changes nothing, and gets the answer of
/// the first. Empty if there is no key. A leave command never has one.
/// </param>
/// <param name="Life">
/// Required for a leave command: the incarnation of the member that is to leave. Any other incarnation of that node
/// stays.
/// </param>
/// <param name="IsRetry">
/// Whether an earlier attempt with the same idempotency key got no answer. If the cluster remembers the key, it repeats
/// the answer. If it is certain that the command never ran, it runs it. Otherwise it does nothing, and answers that the
/// outcome is unknown.
/// </param>
/// <param name="Lifetime">The time after which a move or ban expires; zero for never.</param>
/// <param name="IsForced">
/// For a leave command: clients on that node cannot veto it. For a move: it stays in force even if it cannot happen.
/// </param>
/// <param name="IsForAnyLife">
/// Whether a leave command that names no incarnation applies to the first one found. Never repeat such a command.
/// </param>
/// <param name="IsMove">
/// For a ban: whether it is meant to move the group away. It then fails unless another node runs the group afterwards.
/// </param>
[Wire(7, 11), Since(2), ReleasedAt(2, 3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OrderGiven(
    OperatorAction Action,
    [Max(255)] string Node,
    [Max(WireBounds.Id)] string Subject,
    TimeSpan Patience,
    bool IsToBeCarriedOut,
    [Max(OperatorState.MaxOnce)] string Once = "",
    ulong Life = 0,
    [Since(3)] bool IsRetry = false,
    [Since(3)] TimeSpan Lifetime = default,
    [Since(3)] bool IsForced = false,
    [Since(3)] bool IsForAnyLife = false,
    [Since(FeatureLevel.CheckedMoves)] bool IsMove = false) : HostedRequest
{
    /// <summary>The maximum length of <see cref="Subject"/>.</summary>
    public const int MaxSubject = WireBounds.Id;

    /// <summary>The longest timeout that a command may have.</summary>
    public static readonly TimeSpan MaxPatience = TimeSpan.FromHours(1);

    public override ClientAccess Needs => ClientAccess.Administer;

    /// <summary>The command in the syntax of the command line, for the audit trail.</summary>
    internal override string AuditText
    {
        get
        {
            var word = OperatorActionKind.Of(Action).Word;
            var arguments = $"{Subject} {Node}".Trim();
            return $"{word} {arguments}".Trim()
                + (Lifetime == TimeSpan.Zero ? "" : $" --lifetime {Lifetime.Ticks / TimeSpan.TicksPerSecond}s")
                + (IsForced ? " --force" : "");
        }
    }
}

/// <summary>The answer to an <see cref="OrderGiven"/>: the outcome of the client's command.</summary>
/// <param name="Why">A human-readable reason, if the command was not done.</param>
/// <param name="WasSoAlready">
/// The command is done, and is known to have changed nothing (NO_OP in SA Forum's cluster membership service). False if
/// that is not certain.
/// </param>
/// <param name="IsNotFound">It is refused because it names a node or subject that does not exist.</param>
/// <param name="IsWithdrawn">A move was tried before it was refused, so the group may have restarted.</param>
[Wire(7, 12), Since(2), ReleasedAt(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OrderAnswered(
    OperatorOutcome Outcome, [Max(400)] string Why, bool WasSoAlready, [Since(3)] bool IsNotFound,
    [Since(FeatureLevel.Findings)] bool IsWithdrawn) : ClientAnswer
{
    /// <summary>Creates an answer with the fields of protocol level 2.</summary>
    [SuppressMessage("ApiDesign", "RS0027", Justification = "The longer overloads have no optional parameters.")]
    public OrderAnswered(OperatorOutcome Outcome, string Why, bool WasSoAlready = false)
        : this(Outcome, Why, WasSoAlready, IsNotFound: false, IsWithdrawn: false)
    {
    }

    /// <summary>Deconstructs the answer into the fields of protocol level 2.</summary>
    public void Deconstruct(out OperatorOutcome Outcome, out string Why, out bool WasSoAlready) =>
        (Outcome, Why, WasSoAlready, _, _) = this;

    internal override string AuditOutcome => FormatOutcome(Outcome, Why);
}

/// <summary>
/// Waits until the coordinator has nothing left to do. It changes nothing, and is answered like a command.
/// </summary>
/// <param name="Timeout">The time within which it is answered, at most an hour.</param>
[Wire(7, 46), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record AwaitSettled(TimeSpan Timeout) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;
}

/// <summary>
/// Makes all nodes of the view leave, this one last. Clients can delay that but cannot veto it. The request is answered
/// like a command.
/// </summary>
/// <param name="Timeout">The time within which it is answered, at most an hour.</param>
[Wire(7, 57), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record StopCluster(TimeSpan Timeout) : ClientRequest
{
    internal override string AuditText => "cluster stop";

    public override ClientAccess Needs => ClientAccess.Administer;
}
