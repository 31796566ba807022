using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Barriers (paper 4.3.5): clients go on only when all of them have reached the same point. This component checks the
/// requests. The replicated state carries them out by the rules of <see cref="CyclicBarrier"/>.
/// </summary>
/// <remarks>
/// A client that has joined a barrier is called a party. It enters the barrier to wait for the others, and may withdraw
/// to stop waiting. Stragglers are the nodes whose parties have not entered in time. A barrier waits for one of three
/// things: a count of parties, one party on each named node, or all parties that have joined.
/// <para>
/// A party is a session in the replicated state. This component turns a join into a <c>SessionRequest</c> that opens
/// the session, and each entry into a further request of that session.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class GroupBarriers(ClusterConfiguration configuration) : IComponent
{
    internal const string KeyPrefix = "barriers/";

    /// <summary>The code that the replicated state runs for the keys of barriers.</summary>
    public static StateProcedure Procedure { get; } =
        new SessionProcedure<BarrierHead, PartyEntry>(
            KeyPrefix, (state, key) => new CyclicBarrier(state, key), IsValidCall);

    public static ComponentKind Kind { get; } = new("barriers", "replicated", Family: 25)
    {
        Create = node => new GroupBarriers(node.Configuration),
        Messages =
            [JoinBarrier.Wire, EnterBarrier.Wire, BarrierTold.Wire, WithdrawFromBarrier.Wire, WithdrawalTaken.Wire],
        Hears = [typeof(Reconfigured)],
        Raises = [typeof(SessionRequest), typeof(SessionWithdrawal)],
        Commands = [typeof(JoinBarrier), typeof(EnterBarrier), typeof(WithdrawFromBarrier)],
    };

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case ClientRequest request when FindRequestError(request) is { } error:
                effects.Answer(request.Call, new ProgramRefused(RefusalReason.Invalid, error));
                break;
            case Reconfigured changed:
                configuration = changed.Next;
                break;
            case JoinBarrier join:
                OnJoin(join, effects);
                break;
            case EnterBarrier enter:
                effects.Raise(new SessionRequest(enter.Call, KeyPrefix, enter.Party, enter.Arrival.Pack()));
                break;
            case WithdrawFromBarrier withdraw:
                OnWithdrawFromBarrier(withdraw, effects);
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    private void OnWithdrawFromBarrier(WithdrawFromBarrier withdraw, Effects effects)
    {
        // This answer only confirms receipt. The party learns the outcome from the answer to its pending EnterBarrier
        // call, whose number is in Entry.
        effects.Answer(withdraw.Call, new WithdrawalTaken());
        var enterCall = withdraw.Call with { Number = withdraw.Entry };
        effects.Raise(new SessionWithdrawal(enterCall, KeyPrefix));
    }

    private void OnJoin(JoinBarrier join, Effects effects)
    {
        var nodes = NodeSet.Empty;
        // Validation has ensured that every name is known.
        foreach (var name in join.Nodes) nodes += configuration.FindNode(name) ?? default;
        var rules = new BarrierRules(join.Parties, join.Count, nodes, join.OnLoss);
        effects.Raise(new SessionRequest(join.Call, KeyPrefix + join.Barrier, Session: null, rules.Pack()));
    }

    /// <summary>Returns the reason why a request is invalid, or null if it is valid.</summary>
    private string? FindRequestError(ClientRequest request) => request switch
    {
        JoinBarrier { Parties: BarrierParties.Count, Count: < 1 or > SessionLimits.Programs } =>
            $"a barrier has from 1 to {SessionLimits.Programs} parties",
        JoinBarrier { Parties: BarrierParties.Nodes, Nodes: [] } => "a barrier of nodes needs their names",
        // A count or a list of nodes is given although the barrier is of another kind.
        JoinBarrier { Parties: not BarrierParties.Count, Count: not 0 }
            or JoinBarrier { Parties: not BarrierParties.Nodes, Nodes: not [] } =>
            "a barrier waits for a number of parties, for nodes or for all that have joined; name only one of these",
        // A barrier of all joined parties has no fixed places, so it cannot wait for a lost party's replacement.
        JoinBarrier { Parties: BarrierParties.Joined, OnLoss: PartyLoss.Wait } =>
            "no client can take the place of a lost one among all that have joined; break or shrink instead",
        JoinBarrier join when join.Nodes.FirstOrDefault(name => configuration.FindNode(name) is null) is { } name =>
            $"there is no node '{name}'",
        JoinBarrier join => SessionLimits.ObjectionToName(join.Barrier),
        EnterBarrier { Arrival.Timeout: { } timeout } when timeout < TimeSpan.Zero || timeout > SessionLimits.Timeout =>
            "a timeout is from zero to one day",
        EnterBarrier { Arrival.OnTimeout: BarrierTimeout.Fence } when !configuration.Properties.FencingEnabled =>
            "stragglers cannot be fenced, because this cluster runs without fencing",
        _ => null,
    };

    /// <summary>
    /// Validates a call that another node submits on behalf of a client, against the same limits as a local request.
    /// The call that opens a session is a join, and carries the barrier's rules. Other calls carry a party's arrival.
    /// </summary>
    private static bool IsValidCall(SessionCall call) => call.Step == SessionStep.Open
        ? call.Data.DecodesAs<BarrierRules>(AreRulesValid)
        : call.Data.DecodesAs<BarrierArrival>(HasValidTimeout);

    private static bool HasValidTimeout(BarrierArrival arrival) =>
        arrival.Timeout is not { } timeout || (timeout >= TimeSpan.Zero && timeout <= SessionLimits.Timeout);

    private static bool AreRulesValid(BarrierRules rules)
    {
        var hasValidNodes = rules.Parties == BarrierParties.Nodes ? !rules.Nodes.IsEmpty : rules.Nodes.IsEmpty;
        var hasValidCount = rules.Parties == BarrierParties.Count
            ? rules.Count is >= 1 and <= SessionLimits.Programs
            : rules.Count == 0;
        return hasValidNodes && hasValidCount;
    }
}
