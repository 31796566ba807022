using Ocf.Groups;
using Ocf.Kernel;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Groups;

/// <summary>A message with a key is not heard twice.</summary>
public sealed class SpeechKeysTests
{
    private static readonly SayInGroup Hello =
        new("g", 0, [new Payload("hello"u8.ToArray())], false, false, Once: "key", Node: "n1", Life: 1);

    private readonly MiniCluster _cluster = Formed(3);
    private readonly ClientCall _member;

    public SpeechKeysTests() => _member = Join(_cluster.Nodes[0], "a", _cluster);

    private string[] Messages => Heard(_cluster.Nodes[0], _member)[1..];

    [Fact]
    public void A_repetition_is_answered_as_the_first_request()
    {
        var first = Ask(1, Hello);
        Assert.Equal(GroupOutcome.Done, OutcomeOf(1, Hello));
        Assert.Equal(GroupOutcome.Unknown, Outcome(_cluster.Nodes[1], first, _cluster));
        Assert.Equal(GroupOutcome.Done, OutcomeOf(1, Hello));
        Assert.Equal(["hello"], Messages);
    }

    [Fact]
    public void Another_node_or_incarnation_does_not_say_it_again()
    {
        Assert.Equal(GroupOutcome.Done, OutcomeOf(1, Hello));
        Assert.Equal(GroupOutcome.Unknown, OutcomeOf(2, Hello));
        _cluster.Nodes[1].Crash();
        _cluster.Nodes[1].Boot();
        _cluster.RunSeconds(5);
        Assert.Equal(GroupOutcome.Unknown, OutcomeOf(1, Hello));
        Assert.Equal(["hello"], Messages);
    }

    [Fact]
    public void A_refused_request_does_not_use_up_its_key()
    {
        Assert.Equal(GroupOutcome.Invalid, OutcomeOf(1, Hello with { Life = 0 }));
        Assert.Equal(GroupOutcome.Invalid, OutcomeOf(1, Hello with { Messages = [] }));
        Assert.Equal(GroupOutcome.Done, OutcomeOf(1, Hello));
        Assert.Equal(["hello"], Messages);
    }

    [Fact]
    public void A_part_takes_no_key()
    {
        var call = _member with { Number = _member.Number + 1 };
        _cluster.Nodes[0].Raise(Hello with { Node = "n0", Member = _member.Number, IsPart = true, Call = call });
        Assert.Equal(GroupOutcome.Invalid, Outcome(_cluster.Nodes[0], call, _cluster));
    }

    [Fact]
    public void Only_the_oldest_key_is_forgotten()
    {
        for (var i = 0; i <= 1000; i++) Ask(1, Hello with { Once = $"{i}" });
        OutcomeOf(1, Hello with { Once = "1" });
        Assert.Equal(1001, Messages.Length);
        OutcomeOf(1, Hello with { Once = "0" });
        Assert.Equal(1002, Messages.Length);
    }

    private ClientCall Ask(int node, SayInGroup say) =>
        StateClients.Ask(_cluster.Nodes[node], call => say with { Call = call });

    private GroupOutcome OutcomeOf(int node, SayInGroup say) => Outcome(_cluster.Nodes[node], Ask(node, say), _cluster);
}
