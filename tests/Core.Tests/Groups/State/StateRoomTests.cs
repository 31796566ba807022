using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>Whatever has filled the replicated state, the cluster has room for its own entries.</summary>
public sealed class StateRoomTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);
    private static readonly string Large = new('x', StateLimits.Value);

    private readonly MiniCluster _cluster = new(1);

    private MiniNode Node => _cluster.Nodes[0];

    [Theory]
    [InlineData("set", "data/")]
    [InlineData("set", "cluster/mine/")]
    [InlineData("set", "elections/")]
    [InlineData("set", "leases/")]
    [InlineData("set", TransactionEntries.CommitPrefix)]
    [InlineData("hold", "elections/")]
    [InlineData("publish", "topic")]
    [InlineData("put", "queue")]
    public void An_application_cannot_take_the_reserves(string verb, string prefix)
    {
        _cluster.BootAll().RunSeconds(5);
        var count = 0;
        while (Outcome(Request($"{prefix}{count}")) == StateOutcome.Done) count++;
        Assert.InRange(count, 250, 550);
        _cluster.Fill();
        AssertAdministrable();

        ClientRequest Request(string name) => verb switch
        {
            "set" => Setting(name, Large),
            "hold" => new HoldEntry(name, Large, IsExclusive: true),
            "publish" => new PublishEvent(name, Large, "", "", 0, null, "", Timeout),
            _ => new PutInQueue(name, Large, 0, "", Timeout),
        };
    }

    [Fact]
    public void A_log_of_level_2_keeps_its_refusals_and_its_full_state_is_administrable_at_level_3()
    {
        Node.Speaks = new LevelRange(1, 2);
        _cluster.BootAll().RunSeconds(5);
        _cluster.Fill();
        Assert.Equal(StateOutcome.Full, Outcome(Setting("cluster/refused", Large)));
        Node.Speaks = LevelRange.Ours;
        Node.Restart();
        _cluster.RunSeconds(10);
        Assert.Equal("", Node.Read("cluster/refused"));
        AssertAdministrable();
    }

    [Fact]
    public void The_status_warns_before_the_state_is_full_and_a_full_state_takes_what_needs_no_room()
    {
        _cluster.BootAll().RunSeconds(5);
        var state = Assert.IsType<ReplicatedState>(Node.Stack?.Of<ReplicatedState>());
        for (var i = 0; !state.Warnings.Any(); i++) Assert.Equal(StateOutcome.Done, Outcome(Setting($"k{i}", Large)));
        Assert.Contains(new StatusValue(StateLimits.PercentUsed, 80), state.Status);
        _cluster.Fill();
        Assert.Equal(StateOutcome.Done, Outcome(Setting("k0", Large)));
        Assert.Equal(StateOutcome.Done, Outcome(new ChangeState([], [new("m0", Large), new("k0", null)], "", Timeout)));
        Assert.Equal(StateOutcome.Full, Outcome(Setting("k0", Large)));
        Assert.Equal(StateOutcome.Done, Outcome(Setting("m0", null)));
        Assert.Equal(StateOutcome.Done, Outcome(Setting("k0", Large)));
    }

    private static ChangeState Setting(string key, string? value) => new([], [new(key, value)], "", Timeout);

    private void AssertAdministrable()
    {
        var text = new string('x', 500);
        var lease = new LeaseTerms(text[..200], Timeout);
        Assert.Equal(StateOutcome.Full, Outcome(Setting("more", text)));
        ClientRequest[] needed =
        [
            Setting(ConfigurationChanges.KeyOf(1), Large),
            Setting(new AttributeName(AttributeName.Transient, "n0", "score").Key, text),
            lease.Candidacy(text), lease.Candidacy(text), Setting(lease.RenewalKey, ""),
        ];
        Assert.All(needed, request => Assert.Equal(StateOutcome.Done, Outcome(request)));
    }

    private StateOutcome Outcome(ClientRequest request)
    {
        var answer = new TestClient(_cluster, 0).Ask(request).Told[^1];
        return answer is HoldTold hold ? hold.Outcome : Assert.IsType<StateChanged>(answer).Result.Outcome;
    }
}
