using Ocf.Configuration;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Monitoring;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>Each change is recorded once, however the node learns of it.</summary>
public sealed class RecorderTests
{
    private static readonly NodeId A = new(0), B = new(1);

    private static readonly ClusterConfiguration Cluster = new(
        "c", [new("a") { Zone = "east" }, new("b") { Zone = "west" }], new QuorumOptions(), TimingOptions.Default,
        ClusterProperties.Default, [], []);

    private readonly ChangeHistory _history = new(new ComponentContext(A, Cluster), () => 0);
    private long _read;

    [Fact]
    public void A_fencing_counts_once_and_not_at_all_if_it_is_older_than_the_incarnation()
    {
        var fencing = new FencingRecorder(_history);
        fencing.OnEntriesWritten([Published(1)]);
        fencing.Topic.HasCaughtUp = true;
        fencing.OnRaised(default, new FenceEnded(Attempt(2)));
        Assert.Equal(["fencing of b with pdu2 is confirmed"], Next());
        fencing.OnEntriesWritten([Published(1), Published(2), Published(3)]);
        Assert.Equal(["fencing of b with pdu3 is confirmed"], Next());
        fencing.OnEntriesWritten([Published(9)]);
        Assert.Equal(
            ["a has missed events of the topic cluster/fencing", "fencing of b with pdu9 is confirmed"], Next());
    }

    [Fact]
    public void The_last_check_of_a_device_counts_whichever_member_has_made_it()
    {
        var fencing = new FencingRecorder(_history);
        fencing.OnRaised(default, new DeviceCheckEnded("pdu", A, true));
        fencing.OnRaised(new Instant(TimeSpan.TicksPerSecond), new DeviceCheckEnded("pdu", B, false));
        Assert.Equal([new("pdu", 4, false)], fencing.GetDeviceChecks(new Instant(5 * TimeSpan.TicksPerSecond)));
    }

    [Fact]
    public void A_node_that_restarts_between_two_views_leaves_and_joins()
    {
        var views = new ViewRecorder(_history);
        views.OnQuorumDecided(Decided(1, true, 1, 1));
        Next();
        views.OnGoodbye(B, 1);
        views.OnQuorumDecided(Decided(2, true, 1, 2));
        Assert.Equal(["view 2.0: a, b", "b has left", "b is a member"], Next());
    }

    [Fact]
    public void Quorum_is_not_lost_while_a_witness_decides()
    {
        var views = new ViewRecorder(_history);
        views.OnQuorumDecided(Decided(1, true, 1, 1));
        Next();
        views.OnQuorumDecided(Decided(2, false, 1) with { IsPending = true });
        views.OnQuorumDecided(Decided(2, true, 1));
        Assert.Equal(["view 2.0: a", "b is lost", "a has no quorum in zone west"], Next());
    }

    [Fact]
    public void A_start_without_quorum_is_reported_once_if_it_lasts()
    {
        var views = new ViewRecorder(_history);
        views.OnQuorumDecided(Decided(1, false, 1));
        views.CheckFirstQuorum(new Instant(59 * TimeSpan.TicksPerSecond));
        Assert.DoesNotContain("a has no quorum", Next());
        views.CheckFirstQuorum(new Instant(60 * TimeSpan.TicksPerSecond));
        views.CheckFirstQuorum(new Instant(61 * TimeSpan.TicksPerSecond));
        Assert.Equal(["a has no quorum"], Next());
    }

    [Fact]
    public void A_fetched_state_gives_only_the_attributes_that_differ()
    {
        var attributes = new AttributeRecorder(_history);
        attributes.OnAttributesChanged(
            new([Of("same", "1"), Of("gone", "1"), Of("other", "1")], IsWhole: true, IsCurrent: true));
        attributes.OnAttributesChanged(new([Of("same", "1"), Of("other", "2")], IsWhole: true, IsCurrent: true));
        attributes.OnNodeModes(NodeSet.Of(B), NodeSet.Empty);
        Assert.Equal(["attribute gone of b was removed", "attribute other of b was set", "standby of b is on"], Next());

        static AttributeValue Of(string name, string value) => new(new(AttributeName.Permanent, "b", name), value);
    }

    private static QuorumDecided Decided(ulong epoch, bool isQuorate, params ulong[] incarnations) => new(
        new View(new ViewId(epoch, A), [.. incarnations.Select((each, i) => new Member(new((byte)i), each, 1))], []),
        isQuorate);

    private static FenceEntry Attempt(int number) =>
        new(B, A, A, $"pdu{number}", number, FenceOutcome.Confirmed, TimeSpan.Zero, "");

    private static StateEntry Published(int number)
    {
        var news = FenceHistoryWriter.CreateEvent(Attempt(number), Cluster);
        return new StateEntry(
            StateTopic.KeyOf(Topics.KeyOf(Topics.Fencing), (ulong)number), news.Text, 1, 1, null, false, [],
            new EventHeader(news.Subject, news.Id, 0, 0).Pack());
    }

    private string[] Next()
    {
        var batch = _history.Read(_read, withAttributes: true);
        _read = batch.Last;
        return [.. batch.Changes.Select(change => change.Text)];
    }
}
