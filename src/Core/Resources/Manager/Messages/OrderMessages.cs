using System.Diagnostics.CodeAnalysis;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>An operator's command that a client on this node gives.</summary>
/// <param name="Node">The node that it is about; that of the client if it is empty.</param>
/// <param name="Subject">
/// The resource or group that it is about, for the actions that have one. Without a key, the id of a unique clone or a
/// bundle means each of its instances.
/// </param>
/// <param name="Patience">The time within which it is answered, at most an hour.</param>
/// <param name="IsToBeCarriedOut">
/// Whether the answer waits until the cluster has carried it out, and not only until no crash can undo it.
/// </param>
/// <param name="Once">
/// Chosen by the client: a second command with the same text changes nothing, and is answered as the first. Empty
/// for none, and for a command to leave.
/// </param>
/// <param name="Life">
/// Of a command to leave, which needs it: the incarnation of the member that is meant. No other incarnation of the node
/// leaves.
/// </param>
/// <param name="IsRetry">
/// An earlier attempt with this key got no answer. Unless the cluster has the key, or is certain that it never carried
/// the command out, it does nothing and answers that the outcome is unknown.
/// </param>
/// <param name="Lifetime">After which a move or ban ends by itself; zero for never.</param>
/// <param name="IsForced">
/// Of a command to leave: clients on that node cannot veto it. Of a move: it stays in force even if it cannot happen.
/// </param>
/// <param name="IsForAnyLife">
/// A command to leave without an incarnation means the first that is found. Never repeat it.
/// </param>
/// <param name="IsMove">Of a ban: it fails as a move does, unless another node then runs the group.</param>
[Wire(7, 11), Since(2), ReleasedAt(2, 3)]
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
    public const int MaxSubject = WireBounds.Id;

    public static readonly TimeSpan MaxPatience = TimeSpan.FromHours(1);

    public override ClientAccess Needs => ClientAccess.Administer;

    internal override string Audited => $"{OperatorActionKind.Of(Action).Word} {$"{Subject} {Node}".Trim()}".Trim()
        + (Lifetime == TimeSpan.Zero ? "" : $" --lifetime {Lifetime.Ticks / TimeSpan.TicksPerSecond}s")
        + (IsForced ? " --force" : "");
}

/// <summary>What became of a client's command.</summary>
/// <param name="Why">A clause for people, if it was not done.</param>
/// <param name="WasSoAlready">
/// It is done, and is known to have changed nothing: NO_OP in SA Forum's CLM. False where that is not certain.
/// </param>
/// <param name="IsNotFound">It is refused because it names a node or subject that does not exist.</param>
/// <param name="IsWithdrawn">A move was tried before it was refused, so the group may have restarted.</param>
[Wire(7, 12), Since(2), ReleasedAt(3)]
public sealed partial record OrderAnswered(
    OperatorOutcome Outcome, [Max(400)] string Why, bool WasSoAlready, [Since(3)] bool IsNotFound,
    [Since(FeatureLevel.Findings)] bool IsWithdrawn) : ClientAnswer
{
    /// <summary>With the fields of protocol level 2.</summary>
    [SuppressMessage("ApiDesign", "RS0027", Justification = "The longer overloads have no optional parameters.")]
    public OrderAnswered(OperatorOutcome Outcome, string Why, bool WasSoAlready = false)
        : this(Outcome, Why, WasSoAlready, false, false)
    {
    }

    public void Deconstruct(out OperatorOutcome Outcome, out string Why, out bool WasSoAlready) =>
        (Outcome, Why, WasSoAlready, _, _) = this;

    internal override string Audited => Worded(Outcome, Why);
}

/// <summary>Changes nothing, and is answered as a command: done when the coordinator has nothing left to do.</summary>
/// <param name="Timeout">The time within which it is answered, at most an hour.</param>
[Wire(7, 46), Since(3)]
public sealed partial record AwaitSettled(TimeSpan Timeout) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;
}

/// <summary>
/// Has all nodes of the view leave, this one last. Clients can delay that and cannot veto it. Answered as a command.
/// </summary>
/// <param name="Timeout">The time within which it is answered, at most an hour.</param>
[Wire(7, 57), Since(3)]
public sealed partial record StopCluster(TimeSpan Timeout) : ClientRequest
{
    internal override string Audited => "cluster stop";

    public override ClientAccess Needs => ClientAccess.Administer;
}
