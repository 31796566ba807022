using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>
/// A call that broke an assertion of a procedure would stop every node, and again after each start. So the procedures
/// are given calls in any order, without a cluster.
/// </summary>
public sealed class SessionProcedureTests
{
    private readonly StateMachine _machine = new([GroupVoting.Procedure, GroupBarriers.Procedure]);
    private readonly StateEditor _editor;
    private readonly Random _random = new(1);
    private ulong _digest;

    public SessionProcedureTests() =>
        _editor = new(_machine, new ComponentContext(default, TestConfiguration.Of(4, new QuorumOptions())));

    /// <param name="digest">
    /// Of all states on the way. Members of two releases must come to the same ones, so it changes only with the level.
    /// </param>
    [Theory]
    [InlineData("barriers/b", 7978998869745736146UL)]
    [InlineData("votes/g", 7599386251440134323UL)]
    public void No_order_of_calls_ends_a_request_twice_or_leaves_an_entry_behind(string key, ulong digest)
    {
        for (var run = 0; run < 300; run++)
        {
            _editor.Notices.Clear();
            var kind = (BarrierParties)(run % 3);
            var rules = new BarrierRules(
                kind, kind == BarrierParties.Count ? 3 : 0, NodeSet.FirstNodes(kind == BarrierParties.Nodes ? 3 : 0),
                (PartyLoss)_random.Next(3));
            for (var step = 0; step < 60; step++) CallAtRandom(key, key == "votes/g" ? null : rules);
            for (var node = 0; node < 4; node++) Lose(new NodeId((byte)node));
            Assert.Distinct(_editor.Notices.OfType<SessionAnswer>().Where(told => told.IsLast).Select(told => told.To));
            Assert.Equal(0, _machine.Count);
        }

        Assert.Equal(digest, _digest);
    }

    [Theory]
    [InlineData(1, SessionLimits.Programs + 1)]
    [InlineData(5000, SessionLimits.Entries - SessionLimits.Programs)]
    public void Sessions_are_bounded_whatever_their_names_are(int names, int entries)
    {
        var open = new SessionCall(SessionStep.Open, 0, 0, new VoterEntry("", 0).Pack());
        for (var i = 0; i < entries && _editor.Notices is not [.., SessionAnswer { IsLast: true }]; i++)
            Call($"votes/\uffff{i % names}", default, open);
        Assert.Equal(entries, _machine.Count);
    }

    /// <summary>A frozen node can come back without ever having seen a view without quorum.</summary>
    [Fact]
    public void A_session_is_told_that_its_node_was_taken_for_lost()
    {
        Call("votes/g", default, new SessionCall(SessionStep.Open, 0, 0, new VoterEntry("", 1).Pack()));
        Lose(default);
        Assert.True(_editor.Notices[^1] is SessionAnswer(_, ProgramRefused { Reason: RefusalReason.Lost }, true));
    }

    private void CallAtRandom(string key, BarrierRules? rules)
    {
        ProgramCall[] open = [.. _machine.FindEntries(key, true).Select(entry => entry.Holder).OfType<ProgramCall>()];
        if (open.Length <= _random.Next(5))
        {
            var data = rules?.Pack() ?? new VoterEntry("", _random.Next(3)).Pack();
            Call(key, new NodeId((byte)_random.Next(4)), new SessionCall(SessionStep.Open, 0, 0, data));
            return;
        }

        var (node, _, session) = open[_random.Next(open.Length)];
        var timer = _editor.Notices.OfType<SessionTimer>().LastOrDefault(t => t.To.Number == session && t.Revision > 0);
        var step = _random.Next(2) == 0 ? SessionStep.Act : (SessionStep)_random.Next(1, 7);
        if (step == SessionStep.NodesOff && timer?.UntilOff.IsEmpty != false) step = SessionStep.Overdue;
        var about = timer?.Revision ?? 1;
        if (rules is not null && _random.Next(20) == 0)
            (step, about) = (SessionStep.NodesLost, (new NodeSet((ulong)_random.Next(16)) - node).Bits);
        var act = rules is null
            ? DrawVoterAct(open[0].Number).Pack()
            : new BarrierArrival("", TimeSpan.Zero, (BarrierTimeout)Math.Min(_random.Next(5), 2)).Pack();
        if (_random.Next(30) == 0) Lose(node);
        else Call(key, node, new SessionCall(step, session, about, act));
    }

    private VoterAct DrawVoterAct(ulong other)
    {
        var asked = _editor.Notices.OfType<SessionAnswer>().Select(told => told.Answer).OfType<VoteAsked>();
        if (asked.LastOrDefault() is { } last && _random.Next(3) > 0)
            return new(null, new Ballot(last.Number, last.Phase, (Vote)_random.Next(3)), []);
        TimeSpan? limit = _random.Next(5) == 0 ? null : TimeSpan.FromSeconds(1);
        return new(new Proposal("", limit, Needed: _random.Next(3), Expel: _random.Next(3) == 0 ? other : 0), null, []);
    }

    private void Call(string key, NodeId node, SessionCall call) => Apply(
        new ProgramCall(node, 1, _machine.LastApplied.Position + 1), new(StateActionKind.Call, key, Data: call.Pack()));

    private void Lose(NodeId node) => Apply(null, new StateAction(StateActionKind.NodeLeft, Node: node, Life: 1));

    private void Apply(ProgramCall? caller, StateAction action)
    {
        _machine.Apply(
            new LogEntry(new(Term: 1, _machine.LastApplied.Position + 1), caller, StateCommand.Of(action)), _editor);
        _digest = unchecked(_digest + _machine.Digest);
    }
}
