using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Tests.Locks;

/// <summary>A release is answered only when the master has it, which here is the other node for one name.</summary>
public sealed class ReleaseTests
{
    private readonly Dictionary<ClientCall, ClientAnswer> _answers = [];
    private readonly LockPair _pair;
    private ulong _calls;

    public ReleaseTests() => _pair = new LockPair(answered => _answers[answered.Call] = answered.Answer);

    public static MatrixTheoryData<string, string> Releases => new(["x", "y"], ["release", "end", "purge"]);

    [Theory, MemberData(nameof(Releases))]
    public void A_try_on_the_other_node_succeeds_as_soon_as_a_release_is_answered(string name, string kind)
    {
        // More rounds than the window of messages has.
        for (var round = 0; round < 600; round++)
        {
            var node = round % 2;
            var held = Take(node, name);
            if (kind != "release") _pair.Ask(node, new CallEnded(held, HasDied: kind == "purge"));
            var own = LockPair.Configuration.NameOf(new NodeId((byte)node));
            var release = Ask(
                node, kind == "purge" ? new PurgeLocks(0, name, own, "") : new ReleaseLock(held.Number, default));
            while (!_answers.ContainsKey(release)) Assert.Equal(1, _pair.Deliver(1));
        }
    }

    [Theory, InlineData("x"), InlineData("y")]
    public void A_release_that_is_lost_is_answered_in_the_next_view(string name)
    {
        Ask(1, new ReleaseLock(Take(1, name).Number, default));
        _pair.Deliver();
        var release = Ask(0, new ReleaseLock(Take(0, name).Number, default));
        _pair.Lose();
        _pair.ChangeView();
        Assert.Equal(LockOutcome.Done, Assert.IsType<LockTold>(_answers[release]).Outcome);
        Take(1, name);
    }

    private ClientCall Take(int node, string name)
    {
        var call = Ask(node, new TakeLock(name, LockMode.Exclusive, TimeSpan.Zero, "", "", (uint)LockFlags.Persistent));
        _pair.Deliver();
        Assert.Equal(LockOutcome.Granted, Assert.IsType<LockTold>(_answers[call]).Outcome);
        return call;
    }

    private ClientCall Ask(int node, ClientRequest request)
    {
        var call = new ClientCall(1, ++_calls);
        _pair.Ask(node, request with { Call = call });
        return call;
    }
}
