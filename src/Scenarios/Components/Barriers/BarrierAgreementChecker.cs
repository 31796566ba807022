using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S11 (barrier-agreement): a generation of a barrier ends in the same way for all its parties, and no party
/// passes before all have entered. A client never enters twice with the same text, so the text identifies an arrival.
/// </summary>
/// <remarks>
/// A party is a client of the barrier, and an arrival is one entry of a party. A generation here is one use of the
/// barrier, from the first arrival to its outcome. Each check returns null, or describes a violation in words that
/// follow the client's name. The base class's <c>MatchesFirstSeen</c> records the first value for a key, and returns
/// whether a later value equals it.
/// </remarks>
internal sealed class BarrierAgreementChecker(IProgramTruth truth) : ClientChecker<BarrierAgreementChecker.Party>(truth)
{
    // Stands for the generation of an arrival that was withdrawn, and so has passed in none.
    private const ulong NoGeneration = 0;

    // The first reported outcome of each generation.
    private readonly Dictionary<(ulong Barrier, ulong Generation), BarrierTold> _outcomes = [];

    // Every arrival so far.
    private readonly HashSet<(ulong Party, string Text)> _entered = [];

    // By arrival: the generation in which it passed, or NoGeneration if it was withdrawn.
    private readonly Dictionary<(ulong Party, string Text), ulong> _generationByArrival = [];

    protected override Party? CreateClientState(Message firstMessage) =>
        firstMessage is JoinBarrier join ? new Party(join) : null;

    protected override string? DescribeAwaitedAnswer(Party client) =>
        client.ArrivalText is null ? null : "its release or timeout";

    protected override string? CheckMessage(Party client, Message exchanged)
    {
        switch (exchanged)
        {
            case EnterBarrier { Arrival.Text: var text }:
                client.ArrivalText = text;
                _entered.Add((client.Id, text));
                return null;
            case BarrierTold { Outcome: BarrierOutcome.Joined } response:
                client.Id = response.Party;
                client.Barrier = response.Barrier;
                return null;
            case BarrierTold response:
                var arrival = (client.Id, client.ArrivalText ?? "");
                client.ArrivalText = null;
                // An arrival that was withdrawn must not appear in the release that any other party has seen.
                if (response.Outcome == BarrierOutcome.Withdrawn)
                    return MatchesFirstSeen(_generationByArrival, arrival, NoGeneration)
                        ? null
                        : "has withdrawn, and others have passed with it";
                // The parties get equal answers except for their own id, so clear that before comparing.
                if (!MatchesFirstSeen(_outcomes, (response.Barrier, response.Generation), response with { Party = 0 }))
                    return $"is told another end of generation {response.Generation} than other parties are";
                if (response.Outcome == BarrierOutcome.PartyLost && client.Rules.OnLoss != PartyLoss.Break)
                    return $"is told that a loss has broken '{client.Rules.Barrier}', which is to shrink or wait";
                if (response.Outcome != BarrierOutcome.Released) return null;
                return response.Parties.Any(party => (party.Id, party.Text) == arrival)
                    ? CheckRelease(client.Rules, response)
                    : "passes with a generation that it has not entered";
            default:
                return null;
        }
    }

    /// <summary>Checks that a release lists only parties that have entered, and all that the rules demand.</summary>
    private string? CheckRelease(JoinBarrier rules, BarrierTold released)
    {
        foreach (var (id, node, text) in released.Parties)
        {
            // The party must have entered, and that arrival must not have been withdrawn or have passed before.
            var wasWaiting = _entered.Contains((id, text))
                && MatchesFirstSeen(_generationByArrival, (id, text), released.Generation);
            if (!wasWaiting) return $"passes with a party on {node} that does not wait at the barrier";
        }

        // A barrier that shrinks releases fewer parties after a loss, so completeness cannot be demanded.
        if (rules.OnLoss == PartyLoss.Shrink) return null;
        // Ids grow in the order of joining. A party with a higher id than all released parties may have joined after
        // the release, so only the earlier parties are expected in it.
        var highestId = released.Parties.Max(party => party.Id);
        var earlierParties = Clients.Where(each => each.Barrier == released.Barrier && each.Id <= highestId);
        var isComplete = rules.Parties switch
        {
            BarrierParties.Count => released.Parties.Count == rules.Count,
            BarrierParties.Nodes => released.Parties.Select(party => party.Node).ToHashSet().SetEquals(rules.Nodes),
            // The barrier waits for every client that has joined it.
            _ => earlierParties.All(each => released.Parties.Any(party => party.Id == each.Id)),
        };
        return isComplete ? null : $"passes '{rules.Barrier}' before all parties have entered";
    }

    /// <summary>What the checker knows about one client of a barrier.</summary>
    internal sealed class Party(JoinBarrier rules)
    {
        public JoinBarrier Rules => rules;

        /// <summary>The party's id, from the answer to its join; zero before that answer.</summary>
        public ulong Id { get; set; }

        /// <summary>The barrier's id, from the same answer.</summary>
        public ulong Barrier { get; set; }

        /// <summary>The text with which the party entered; null while it is not waiting.</summary>
        public string? ArrivalText { get; set; }
    }
}
