using Ocf.Arbitration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Tests.Nodes;

namespace Ocf.Tests;

/// <summary>An arbiter persists before it answers, keeps clusters apart, and has limits.</summary>
public sealed class ArbiterHostTests : IArbiterPorts, IDisk
{
    private readonly SortedDictionary<ulong, Record> _store = [];
    private readonly List<string> _answers = [];
    private ArbiterHost _host;
    private ulong _identity;
    private long _written;

    public ArbiterHostTests() => _host = new ArbiterHost(this, this, []);

    Instant IArbiterPorts.Now => default;

    int IDisk.Level { set => Assert.Equal(ProtocolLevel.Newest, value); }

    [Fact]
    public void A_vote_is_durable_before_any_answer_shows_it_and_outlasts_a_restart()
    {
        Ask("one", Claims.Of(2, 0b01));
        Ask("one", Claims.Of(2, 0b01));
        Assert.Empty(_answers);
        _host.OnDurable(_written);
        _host = new ArbiterHost(this, this, [.. _store.Values]);
        Ask("one", Claims.Of(3, 0b10));
        Assert.Equal(["Granted", "Granted", "Behind"], _answers);
    }

    [Fact]
    public void A_forgotten_cluster_has_to_enrol_again_and_others_keep_their_votes()
    {
        Ask("one", Claims.Of(2, 0b01));
        Ask("two", Claims.Of(2, 0b10, identity: 2));
        _host.ForgetCluster("one");
        Ask("one", Claims.Of(3, 0b10));
        _host.OnDurable(_written);
        Assert.Equal(["Granted", "Granted", "NotEnrolled"], _answers);
        Assert.Equal([2UL, 3UL], _store.Keys);
        Assert.Equal(["one {}", "two {1}"], _host.Clusters.Select(each => $"{each.Name} {each.GrantedTo}"));
    }

    [Fact]
    public void Clusters_and_waiting_answers_are_limited()
    {
        for (var i = 0; i <= ArbiterHost.MaxHeldAnswers; i++) Ask($"c{i}", Claims.Whole(2));
        Assert.Equal(["the disk of the arbiter does not answer"], _answers);
        _host.OnDurable(_written);
        Assert.Equal((VoteService.MaxClusters, "Full"), (_store.Count, _answers[^1]));
    }

    [Fact]
    public void A_message_that_is_no_request_is_refused()
    {
        _host.OnRequest(new ArbiterCaller("one", default), new AllSeen(default), this);
        Assert.Equal(["the arbiter does not know this request; upgrade it"], _answers);
    }

    ulong IArbiterPorts.NewIdentity() => ++_identity;

    void IArbiterPorts.Answer(object call, Message? answer, string error) =>
        _answers.Add(answer is VoteVerdict verdict ? verdict.Outcome.ToString() : error);

    void IDisk.Write(long sequence, Record record) => (_written, _store[record.Key]) = (sequence, record);

    void IDisk.Delete(long sequence, RecordRange range) => (_written, _) = (sequence, _store.Remove(range.First));

    private void Ask(string cluster, PartitionReport report) => _host.OnRequest(
        new ArbiterCaller(cluster, report.Members.Lowest), new VotePoll(report, Claims.Terms with { TimeoutMs = 0 }),
        this);
}
