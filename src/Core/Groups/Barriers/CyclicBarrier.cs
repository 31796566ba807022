using Ocf.Kernel;
using Party = Ocf.Groups.Session<Ocf.Groups.PartyEntry>;

namespace Ocf.Groups;

/// <summary>
/// The state machine of one barrier (paper 4.3.5). As in POSIX the barrier is reusable. A broken barrier ends the
/// sessions of all its parties, so that no party enters later and waits alone.
/// </summary>
/// <remarks>
/// A party is a client that has joined the barrier. <c>Members</c> lists the parties (not the nodes of a view), and
/// <c>Head</c> is the barrier's own state. The barrier is used in rounds, called generations:
/// <list type="number">
/// <item>The first party to enter begins the generation. <c>Head.Begun</c> is that revision, or zero before it.</item>
/// <item>The parties wait until the generation is complete. The barrier's rule requires a <c>Count</c> of parties, one
/// party on each of its <c>Nodes</c>, or all parties that had <c>Joined</c> when the generation began.</item>
/// <item>All are released together, and may enter again.</item>
/// </list>
/// A node that the generation still waits for is a <i>straggler</i>. When a party's timeout expires, the party
/// withdraws, breaks the barrier, or has the stragglers fenced. In the last case the party is the <i>accuser</i>, and
/// the stragglers are <i>condemned</i> until they are known off.
/// </remarks>
internal sealed class CyclicBarrier(StateEditor state, string key)
    : SessionStateMachine<BarrierHead, PartyEntry>(state, key)
{
    /// <summary>The barrier breaks if stragglers are not known to be off after this time.</summary>
    private static readonly TimeSpan FenceTimeout = TimeSpan.FromMinutes(2);

    /// <summary>The parties that have entered and are not yet released, in the order of their entry.</summary>
    private IEnumerable<Party> WaitingParties =>
        Members.Where(party => party.Data.Arrival is not null).OrderBy(party => party.Data.Entered);

    /// <summary>The nodes that the generation still waits for. Empty if the barrier only counts parties.</summary>
    private NodeSet Stragglers => Head.Rules.Parties == BarrierParties.Joined
        ? NodesOf(Members.Where(party => HasJoinedBeforeGeneration(party) && party.Data.Arrival is null))
        : Head.Nodes - NodesOf(WaitingParties);

    protected override void OnJoin(Payload data)
    {
        var rules = data.Unpack<BarrierRules>();
        // The first party creates the barrier, and sets its rules.
        if (Members.Count == 0) Head = new BarrierHead(rules, State.Revision, Generation: 1, rules.Count, rules.Nodes);
        Invariant.That(Head.Generation > 0);
        if (rules != Head.Rules)
        {
            Refuse(RefusalReason.OtherRules, "the barrier exists with other parties, or another rule for lost ones");
        }
        else if (rules.Parties == BarrierParties.Nodes && !rules.Nodes.Contains(State.Caller.Node))
        {
            Refuse(RefusalReason.Invalid, "this node is not among the nodes of the barrier");
        }
        else
        {
            var party = AddSession(new PartyEntry());
            SendAnswer(party.Call, CreateAnswer(BarrierOutcome.Joined, party));
            // Have this party's node report the loss of any node of the barrier, even one that has no party yet.
            if (rules is { Parties: BarrierParties.Nodes, OnLoss: not PartyLoss.Wait })
                State.Notices.Add(new SessionWatch(party.Call, rules.Nodes));
        }
    }

    /// <summary>Handles a party's request to enter. Its <c>Arrival</c> is set for as long as it waits.</summary>
    protected override void OnRequest(Party sender, Payload data)
    {
        Invariant.That(sender.IsOpen && sender.Call.Node == State.Caller.Node);
        var arrival = data.Unpack<BarrierArrival>();
        if (sender.Data.Arrival is not null)
        {
            Refuse(RefusalReason.Busy, "this party has entered the barrier already");
        }
        else if (arrival.OnTimeout == BarrierTimeout.Fence && Head.Rules.Parties == BarrierParties.Count)
        {
            Refuse(RefusalReason.Invalid, "a barrier with a number of parties knows no stragglers; name their nodes");
        }
        else
        {
            sender.Data = new PartyEntry(arrival, State.Caller, State.Revision);
            SetTimer(sender, arrival.Timeout);
        }
    }

    protected override void OnCancel(Party party, ulong requestNumber)
    {
        if (party.Data.Request.Number == requestNumber)
            EndWait(party, CreateAnswer(BarrierOutcome.Withdrawn, party));
    }

    /// <summary>
    /// Handles the end of a party's timeout or, if <paramref name="areNodesOff"/>, the report to the accuser that the
    /// condemned nodes are off.
    /// </summary>
    protected override void OnTimer(Party voter, bool areNodesOff)
    {
        Invariant.That(voter.Data.Arrival is not null && (!areNodesOff || voter.Id == Head.Accuser));
        var timeoutAction = voter.Data.Arrival.OnTimeout;
        var stragglers = Stragglers;
        if (areNodesOff)
        {
            OnStragglersFenced(voter);
        }
        else if (timeoutAction == BarrierTimeout.Withdraw)
        {
            EndWait(voter, CreateAnswer(BarrierOutcome.Withdrawn, voter, stragglers));
        }
        else if (timeoutAction == BarrierTimeout.Break || voter.Id == Head.Accuser)
        {
            // For the accuser, the timer means that the fencing has taken too long.
            BreakBarrier(BarrierOutcome.TimedOut, stragglers);
        }
        else if (!Head.Condemned.IsEmpty)
        {
            // Another party has already requested the fencing, so wait for its result.
            SetTimer(voter, FenceTimeout);
        }
        else
        {
            RequestFencing(voter, stragglers);
        }
    }

    protected override void OnMembersGone(IReadOnlyList<Party> goneMembers, bool hasDied)
    {
        Invariant.That(goneMembers.All(party => !party.IsOpen));
        foreach (var party in goneMembers) RemoveSession(party);
        // Condemned nodes are expected to die, so they do not count as a loss.
        var lost = NodesOf(goneMembers) - Head.Condemned;
        if (!hasDied || lost.IsEmpty) return;
        if (Head.Rules.OnLoss == PartyLoss.Break) BreakBarrier(BarrierOutcome.PartyLost, lost);
        if (Head.Rules.OnLoss != PartyLoss.Shrink) return;
        // Lower the required count by the lost parties, but not below the number of parties that remain. If the count
        // is 3, losing one of three parties lowers it to 2, whereas losing one of four leaves it at 3.
        var countWithoutLostParties = Head.Count - goneMembers.Count;
        var shrunkCount = Math.Min(Head.Count, Math.Max(countWithoutLostParties, Members.Count));
        var nodesWithoutParties = lost - NodesOf(Members);
        Head = Head with { Count = shrunkCount, Nodes = Head.Nodes - nodesWithoutParties };
    }

    /// <summary>
    /// Handles the loss of nodes that have no party. A node that has parties is handled with them, in
    /// <see cref="OnMembersGone"/>.
    /// </summary>
    protected override void OnNodesLost(NodeSet nodes)
    {
        Invariant.That(!nodes.Contains(State.Caller.Node));
        var lost = (nodes & Head.Nodes) - NodesOf(Members) - Head.Condemned;
        if (lost.IsEmpty) return;
        if (Head.Rules.OnLoss == PartyLoss.Break) BreakBarrier(BarrierOutcome.PartyLost, lost);
        if (Head.Rules.OnLoss == PartyLoss.Shrink) Head = Head with { Nodes = Head.Nodes - lost };
    }

    /// <summary>
    /// Releases every generation that is complete. While stragglers are being fenced nobody is released, and the
    /// barrier breaks if the accuser stops waiting.
    /// </summary>
    protected override void ApplyRules()
    {
        Invariant.That(Head.Condemned.IsEmpty == (Head.Accuser == 0));
        if (!Head.Condemned.IsEmpty)
        {
            if (!WaitingParties.Any(party => party.Id == Head.Accuser))
                BreakBarrier(BarrierOutcome.TimedOut, Head.Condemned);
            return;
        }

        while (WaitingParties.Any())
        {
            if (!WaitingParties.Any(IsInCurrentGeneration)) BeginGeneration();
            // The waiting parties that this generation would release.
            Party[] parties = Head.Rules.Parties switch
            {
                BarrierParties.Count => [.. WaitingParties.Take(Head.Count)],
                BarrierParties.Nodes =>
                    [.. WaitingParties.Where(IsInCurrentGeneration).DistinctBy(party => party.Call.Node)],
                _ => [.. WaitingParties.Where(IsInCurrentGeneration)],
            };
            // Only one of these two tests matters for a given barrier. A barrier that counts parties never has
            // stragglers, and any other barrier has a Head.Count of zero.
            var isComplete = parties.Length >= Head.Count && Stragglers.IsEmpty;
            if (!isComplete) return;
            Release(parties);
        }

        // No party is waiting, so no generation is in progress.
        Head = Head with { Begun = 0 };
    }

    private static NodeSet NodesOf(IEnumerable<Party> parties) =>
        parties.Aggregate(NodeSet.Empty, (nodes, party) => nodes + party.Call.Node);

    /// <summary>Compares two revisions: a party's id is the revision at which it joined.</summary>
    private bool HasJoinedBeforeGeneration(Party party) => party.Id <= Head.Begun;

    /// <summary>Whether a generation is in progress, and the party belongs to it.</summary>
    private bool IsInCurrentGeneration(Party party) => Head.Begun > 0 && Head.Rules.Parties switch
    {
        BarrierParties.Joined => HasJoinedBeforeGeneration(party),
        BarrierParties.Nodes => Head.Nodes.Contains(party.Call.Node),
        _ => true,
    };

    /// <summary>
    /// Begins a generation. If lost parties have shrunk the barrier, new parties let it grow back towards its rules.
    /// </summary>
    private void BeginGeneration() => Head = Head with
    {
        Begun = State.Revision,
        Count = Math.Clamp(Members.Count, Head.Count, Head.Rules.Count),
        Nodes = Head.Nodes | (Head.Rules.Nodes & NodesOf(Members)),
    };

    private void Release(Party[] parties)
    {
        Invariant.That(Head.Begun > 0 && Head.Condemned.IsEmpty);
        Invariant.That(parties.Length > 0);
        Invariant.That(Head.Rules.Parties != BarrierParties.Count || parties.Length == Head.Count);
        BarrierParty[] releasedParties =
        [
            .. from party in parties
               select new BarrierParty(party.Id, State.GetNodeName(party.Call.Node), party.Data.Arrival?.Text ?? ""),
        ];
        foreach (var party in parties)
            EndWait(party, CreateAnswer(BarrierOutcome.Released, party) with { Parties = releasedParties });
        Head = Head with { Generation = Head.Generation + 1, Begun = 0 };
    }

    /// <summary>Asks the party's client to fence the stragglers, or breaks the barrier if that is unsafe.</summary>
    private void RequestFencing(Party accuser, NodeSet stragglers)
    {
        Invariant.That(Head.Condemned.IsEmpty && Head.Rules.Parties != BarrierParties.Count);
        Invariant.That(!stragglers.IsEmpty);
        // One party that comes too early must not switch off the rest of the cluster. So fence only a single node, or
        // fewer nodes than have arrived.
        var arrivedNodes = NodesOf(WaitingParties) - stragglers;
        var areStragglersFew = stragglers.Count == 1 || stragglers.Count < arrivedNodes.Count;
        if (!areStragglersFew || stragglers.Contains(accuser.Call.Node))
        {
            BreakBarrier(BarrierOutcome.TimedOut, stragglers);
            return;
        }

        Head = Head with { Condemned = stragglers, Accuser = accuser.Id };
        SendAnswer(accuser.Data.Request, CreateAnswer(BarrierOutcome.Fence, accuser, stragglers));
        SetTimer(accuser, FenceTimeout, stragglers);
    }

    private void OnStragglersFenced(Party accuser)
    {
        Invariant.That(!Head.Condemned.IsEmpty && !Head.Condemned.Contains(accuser.Call.Node));
        foreach (var party in Members.FindAll(each => Head.Condemned.Contains(each.Call.Node)))
            RemoveSession(party, new ProgramRefused(RefusalReason.Lost, "this node was fenced as a straggler"));
        Head = Head with { Nodes = Head.Nodes - Head.Condemned, Condemned = NodeSet.Empty, Accuser = 0 };
        // Restart the accuser's timeout, because another party may have withdrawn meanwhile and delay the release.
        SetTimer(accuser, accuser.Data.Arrival?.Timeout);
    }

    /// <summary>Ends the sessions of all parties with the outcome, and names the nodes that caused it.</summary>
    private void BreakBarrier(BarrierOutcome outcome, NodeSet nodes)
    {
        Invariant.That(outcome is BarrierOutcome.TimedOut or BarrierOutcome.PartyLost);
        foreach (var party in Members.ToArray()) RemoveSession(party, CreateAnswer(outcome, party, nodes));
    }

    private void EndWait(Party party, BarrierTold answer)
    {
        Invariant.That(party.Data.Arrival is not null);
        SendAnswer(party.Data.Request, answer, isLast: true);
        party.Data = new PartyEntry();
        SetTimer(party, delay: null);
    }

    private BarrierTold CreateAnswer(BarrierOutcome outcome, Party party, NodeSet nodes = default)
    {
        Invariant.That(outcome != BarrierOutcome.Fence || nodes == Head.Condemned);
        return new BarrierTold(
            outcome, Head.Created, Head.Generation, party.Id, Parties: [], nodes.Select(State.GetNodeName));
    }
}
