using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Nodes;

/// <summary>Which side of a split gets the vote, and when.</summary>
[Slow]
public sealed class VoteServiceTests
{
    private readonly Effects _effects = new();
    private VoteService _service = new(() => 1);
    private VoteTerms _terms = Claims.Terms;

    /// <param name="states">What a node can be: disconnected (x), or passing (+), failing (-) or without (o).</param>
    [Theory]
    [InlineData(false, "x+-o")]
    [InlineData(true, "x+-")]
    [InlineData(true, "xo")]
    public void In_every_split_of_up_to_six_nodes_only_the_preferred_side_wins(bool isLms, string states)
    {
        var rows = new[] { "" };
        for (var count = 1; count <= 6; count++)
        {
            rows = [.. rows.SelectMany(row => states.Select(state => row + state))];
            foreach (var sides in SplitsOf(count).Where(split => split.Length > 1))
            {
                var claimants = Array.FindAll(sides, side => isLms || 2 * side.Count == count);
                foreach (var (index, row) in (claimants.Length == 0 ? [] : rows).Index())
                {
                    _terms = Claims.Terms with
                    {
                        PrefersLarger = isLms, PrefersHighest = index % 5 == 1,
                        TieBreaker = new NodeSet(index % 5 == 2 ? 0b10UL : 0),
                    };
                    var (expected, winners) = (Preferred(claimants, row), WinnersOf(sides, claimants, row));
                    if (winners != expected) Assert.Fail($"{string.Join(' ', sides)} {row}: {winners}, not {expected}");
                }
            }
        }
    }

    [Fact]
    public void A_survivor_waits_only_for_the_lease_of_its_dead_peer()
    {
        BeginPair();
        Assert.Equal(VoteOutcome.Deferred, Poll(1199, 1, Claims.Of(2, 0b10)));
        Assert.Equal(VoteOutcome.Granted, Poll(1200, 1, Claims.Of(2, 0b10)));
    }

    [Fact]
    public void No_claim_waits_for_a_closed_connection()
    {
        BeginPair();
        _service.OnDisconnected(new ArbiterCaller("one", default));
        Assert.Equal(VoteOutcome.Granted, Poll(700, 1, Claims.Of(2, 0b10)));
    }

    [Fact]
    public void A_claim_that_a_dead_node_left_with_a_paused_arbiter_gets_no_vote()
    {
        BeginPair();
        Assert.Equal(VoteOutcome.Deferred, Poll(5000, 0, Claims.Of(2, 0b01)));
        Assert.Equal(VoteOutcome.Deferred, Poll(5000, 1, Claims.Of(3, 0b10)));
        Assert.Equal(VoteOutcome.Deferred, Poll(5500, 1, Claims.Of(3, 0b10)));
        Assert.Equal(VoteOutcome.Granted, Poll(5700, 1, Claims.Of(3, 0b10)));
    }

    [Fact]
    public void A_rival_that_forms_no_view_delays_the_vote_by_the_timeout()
    {
        BeginPair();
        for (var ms = 1000; ms <= 11_000; ms += 500)
        {
            Poll(ms, 0, Claims.Whole(2));
            Assert.Equal(ms < 11_000 ? VoteOutcome.Deferred : VoteOutcome.Granted, Poll(ms, 1, Claims.Of(2, 0b10)));
        }
    }

    private static IEnumerable<NodeSet[]> SplitsOf(int count) => count == 0
        ? [[]]
        : from split in SplitsOf(count - 1)
          from place in Enumerable.Range(0, split.Length + 1)
          select split.Append(NodeSet.Empty)
              .Select((side, i) => i == place ? side + new NodeId((byte)(count - 1)) : side)
              .Where(side => !side.IsEmpty).ToArray();

    private NodeSet Preferred(NodeSet[] claimants, string row) => (
        from side in claimants
        let states = side.Select(node => row[node.Index])
        let connected = states.Count(state => state != 'x')
        where connected > 0
        orderby connected + states.Count(state => state == '+') - states.Count(state => state == '-'),
            side.Count, connected, side.Overlaps(_terms.TieBreaker),
            _terms.PrefersHighest ? (long)side.Bits : -side.Lowest.Index
        select side).LastOrDefault();

    /// <summary>Two rounds of polls before the split, and two after it.</summary>
    private NodeSet WinnersOf(NodeSet[] sides, NodeSet[] claimants, string row)
    {
        var (winners, whole) = (NodeSet.Empty, Claims.Whole(row.Length));
        _service = new VoteService(() => 1);
        for (var round = 0; round < 4; round++)
        foreach (var side in sides)
        foreach (var node in side)
        {
            if (row[node.Index] == 'x') continue;
            var report = round < 2 ? whole : Claims.Of(2UL + side.Lowest.Index, side.Bits);
            var result = row[node.Index] switch
            {
                '+' => HeuristicsResult.Passed,
                '-' => HeuristicsResult.Failed,
                _ => HeuristicsResult.Off,
            };
            report = report with { Heuristics = result, Claim = claimants.Contains(side) ? report.Claim : null };
            if (Poll(round * 500, node.Index, report) == VoteOutcome.Granted) winners |= side;
        }

        return winners;
    }

    private void BeginPair()
    {
        for (byte i = 0; i < 4; i++) Poll(i / 2 * 500, (byte)(i % 2), Claims.Whole(2));
    }

    private VoteOutcome? Poll(int ms, byte node, PartitionReport report)
    {
        _effects.Clear();
        var caller = new ArbiterCaller("one", new NodeId(node));
        var response = _service.HandleRequest(Claims.At(ms), caller, new VotePoll(report, _terms), _effects);
        return (response as VoteVerdict)?.Outcome;
    }
}
