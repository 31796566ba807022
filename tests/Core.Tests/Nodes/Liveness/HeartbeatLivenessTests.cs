using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests.Nodes;

public sealed class HeartbeatLivenessTests
{
    private const ulong Digest = 99 << 16;
    private static readonly NodeId Self = new(0);
    private static readonly NodeId Peer = new(1);
    private static readonly TimingOptions Timing = TimingOptions.Default;

    private readonly HeartbeatLiveness _liveness = new(Self, NodeSet.FirstNodes(2), Timing, Digest, _ => "peer");
    private readonly Effects _effects = new();
    private int _beatAt = 200;
    private bool _isDiskStalled;

    public HeartbeatLivenessTests() => Step(0, new Started(5, []), Self);

    [Fact]
    public void A_peer_is_silent_after_a_token_and_not_before()
    {
        Beat(0);
        BeatDue(1000);
        Assert.True(_liveness.Hears.Contains(Peer));
        BeatDue(1200);
        Assert.False(_liveness.Hears.Contains(Peer));
        Assert.Contains(Raised(), raised => raised is ConnectivityChanged);
    }

    [Theory]
    [InlineData(1, 1200, true)]
    [InlineData(1, 1400, false)]
    [InlineData(2, 1200, false)]
    public void Keep_alives_of_the_same_incarnation_prolong_a_heartbeat_by_a_quarter_of_a_token_at_most(
        ulong incarnation, int until, bool isHeard)
    {
        Beat(0);
        for (var now = 200; now <= until; now += 200)
        {
            Step(now - 100, new KeepAlive(incarnation), Peer);
            BeatDue(now);
        }

        Assert.Equal(isHeard, _liveness.Hears.Contains(Peer));
    }

    /// <summary>Its own delay counts against no other node.</summary>
    [Fact]
    public void A_node_that_was_stalled_does_not_suspect_its_peers()
    {
        Beat(0);
        Step(5000, Ocf.Nodes.BeatDue.Instance, Self); // The timer came 4.8 s late: so will the packets.
        Assert.True(_liveness.Hears.Contains(Peer));
    }

    [Fact]
    public void A_packet_of_an_earlier_incarnation_is_ignored()
    {
        Beat(0, incarnation: 7);
        Beat(900, incarnation: 6);
        BeatDue(1200);
        Assert.False(_liveness.Hears.Contains(Peer));
    }

    [Fact]
    public void A_heartbeat_that_a_later_one_has_overtaken_is_ignored()
    {
        Beat(0, round: 2);
        Beat(900, round: 1);
        BeatDue(1200);
        Assert.False(_liveness.Hears.Contains(Peer));
    }

    [Fact]
    public void A_peer_that_loses_many_heartbeats_is_doubted_until_the_link_is_good()
    {
        for (var i = 1; i <= 30; i++) BeatAndBeatDue(i, isLost: i % 2 == 0);
        Assert.True(_liveness.Hears.Contains(Peer));
        Assert.Equal(NodeSet.Of(Peer), _liveness.Doubts);
        for (var i = 31; i <= 45; i++) BeatAndBeatDue(i, isLost: false);
        Assert.Equal(NodeSet.Of(Peer), _liveness.Doubts);
        for (var i = 46; i <= 50; i++) BeatAndBeatDue(i, isLost: false);
        Assert.Equal(NodeSet.Empty, _liveness.Doubts);
    }

    [Fact]
    public void A_peer_that_was_silent_and_is_back_is_not_doubted()
    {
        Beat(0);
        BeatDue(3000);
        for (var i = 16; i <= 30; i++) BeatAndBeatDue(i, isLost: false);
        Assert.Equal(NodeSet.Empty, _liveness.Doubts);
    }

    [Fact]
    public void A_node_whose_disk_stalls_doubts_itself_and_tells_an_administrator()
    {
        _isDiskStalled = true;
        BeatDue(7000);
        Assert.Empty(_liveness.Warnings);
        BeatDue(8000);
        Assert.Equal(NodeSet.Of(Self), _liveness.Doubts);
        Assert.Contains("slow disk", Assert.Single(_liveness.Warnings));
    }

    [Fact]
    public void A_node_says_that_its_processor_is_slow_while_many_timers_are_late()
    {
        var said = new List<bool>();
        for (var (beat, now) = (0, 0); beat < 26; beat++)
        {
            Step(now += beat < 5 ? 260 : 240, Ocf.Nodes.BeatDue.Instance, Self);
            said.Add(Sent().HasSlowProcessor);
        }

        Assert.Equal((4, 23), (said.IndexOf(true), said.LastIndexOf(true)));
    }

    /// <summary>The peer has held the question of round 2, which left at 1000 ms, for 300 ms.</summary>
    [Theory]
    [InlineData(2, 300_000, 40_000L)]
    [InlineData(2, 400_000, null)]
    [InlineData(3, 0, null)]
    public void A_round_trip_does_not_count_the_time_for_which_the_peer_held_the_answer(int round, int held, long? trip)
    {
        BeatDue(1200);
        Step(1340, new Heartbeat(1, Digest, NodeSet.Of(Self), 0, Round: 15, Echo: new Echo(Self, round, held)), Peer);
        Assert.Equal(trip, _liveness.Status.SingleOrDefault()?.Number);
        BeatDue(2000);
        Assert.Equal(new Echo(Peer, 7, 660_000), Sent().Echo);
    }

    [Theory]
    [InlineData(false, false, false)]
    [InlineData(true, false, true)]
    [InlineData(false, true, true)]
    public void A_lost_carrier_ends_a_contact_unless_it_is_back_or_the_peer_is_heard(
        bool isBack, bool beats, bool isHeard)
    {
        Beat(0);
        Step(100, new CarrierChanged(false), Self);
        if (isBack) Step(150, new CarrierChanged(true), Self);
        if (beats) Beat(190);
        BeatDue(800);
        Assert.Equal(isHeard, _liveness.Hears.Contains(Peer));
    }

    /// <summary>A link that comes and goes makes no view with each swing.</summary>
    [Fact]
    public void A_flapping_link_must_hold_longer_each_time()
    {
        var now = Flap(0);
        Beat(now);
        Assert.False(_liveness.Hears.Contains(Peer)); // One packet is not enough any more.
        Assert.Equal(NodeSet.Of(Peer), Returning());
        for (var later = 200; later <= 1000; later += 200) Beat(now + later);
        Assert.True(_liveness.Hears.Contains(Peer));
        Assert.Equal(NodeSet.Empty, Returning());
    }

    /// <summary>A new incarnation refutes what was held against the old one.</summary>
    [Fact]
    public void A_restarted_peer_need_not_wait_for_the_flaps_of_its_earlier_incarnation()
    {
        var now = Flap(0);
        Beat(now, incarnation: 2);
        Assert.True(_liveness.Hears.Contains(Peer));
    }

    [Theory]
    [InlineData(1 << 16, true)]
    [InlineData(1, false)]
    public void A_peer_with_another_configuration_is_kept_out_only_if_it_differs_in_vital_settings(
        ulong difference, bool isKeptOut)
    {
        Step(0, new Heartbeat(1, Digest + difference, NodeSet.Of(Self), 0), Peer);
        Assert.Equal(isKeptOut, !_liveness.Hears.Contains(Peer));
        Assert.Contains(new PeerDiffers(Peer, 1, isKeptOut) { OwnLevel = 1, Level = 1 }, Raised());
    }

    [Fact]
    public void A_new_disk_that_has_only_promised_a_level_asks_for_the_newer_configuration()
    {
        _liveness.Step(new Input(At(0), Self, new BeaconSet(0, 3, NodeSet.Empty, false)), new Effects());
        Step(0, new Heartbeat(1, Digest + (1 << 16), NodeSet.Of(Self), 0) { Level = 3, Newest = 3 }, Peer);
        var (changes, sent) = (new Ocf.Groups.ConfigurationChanges(TestConfiguration.Of(2, new())), new Effects());
        changes.Step(new Input(At(0), Self, Raised().OfType<PeerDiffers>().Single()), sent);
        Assert.IsType<Ocf.Groups.ChangeWanted>(sent[0].Event);
    }

    [Theory]
    [InlineData(5, 1, 28)]
    [InlineData(32, 365, 33)]
    public void A_heartbeat_is_short(int nodes, int days, int bytes)
    {
        var writer = new WireWriter();
        var beacon = new ViewId(100, Self).Packed;
        var round = (ulong)days * 86_400;
        var beat = new Heartbeat(9, ulong.MaxValue, NodeSet.FirstNodes(nodes), beacon, 1, 2, 2, round);
        Codec.Encode(beat, writer);
        Assert.Equal(bytes, writer.Length);
        writer.Clear();
        Codec.Encode(beat with { Echo = new Echo(Peer, 7, 999_999) }, writer);
        Assert.Equal(bytes + 10, writer.Length);
    }

    [Fact]
    public void A_node_that_leaves_is_noticed_at_once()
    {
        Beat(0);
        Step(10, new Goodbye(1), Peer);
        Assert.False(_liveness.Hears.Contains(Peer));
    }

    /// <summary>A peer that missed the goodbye would take this node for lost.</summary>
    [Fact]
    public void A_node_that_leaves_says_goodbye_until_its_peer_has_heard_it()
    {
        Beat(0);
        Step(10, new LeftCluster(), Self);
        BeatDue(200);
        Assert.Equal(new Goodbye(5), _effects[0].Event);
        Assert.DoesNotContain(Raised(), raised => raised is GoodbyeSaid);
        Step(250, new Heartbeat(1, Digest, NodeSet.Empty, 0), Peer);
        Assert.Contains(Raised(), raised => raised is GoodbyeSaid);
    }

    [Fact]
    public void A_node_that_leaves_waits_a_token_at_most_for_its_peer()
    {
        Beat(0);
        Step(10, new LeftCluster(), Self);
        BeatDue(1000);
        Assert.DoesNotContain(Raised(), raised => raised is GoodbyeSaid);
        BeatDue(1200);
        Assert.Contains(Raised(), raised => raised is GoodbyeSaid);
    }

    [Fact]
    public void What_no_node_of_the_cluster_can_say_is_ignored()
    {
        Beat(0, incarnation: 0);
        Step(0, new Goodbye(0), Peer);
        Step(0, new Heartbeat(1, Digest, NodeSet.FirstNodes(3), 0), Peer);
        Assert.Equal(NodeSet.Empty, _liveness.Hears);
        Assert.Empty(Raised());
        Beat(10);
        Assert.Equal(NodeSet.Of(Peer), _liveness.Hears);
    }

    private int Flap(int now)
    {
        Beat(now);
        BeatDue(now + 1200);
        Assert.False(_liveness.Hears.Contains(Peer));
        return now + 1300;
    }

    private void Beat(int milliseconds, ulong incarnation = 1, ulong round = 0) =>
        Step(milliseconds, new Heartbeat(incarnation, Digest, NodeSet.Of(Self), 0, Round: round), Peer);

    private void BeatAndBeatDue(int number, bool isLost)
    {
        if (!isLost) Beat(number * 200 - 100);
        BeatDue(number * 200);
    }

    /// <summary>All timers up to that time come when they should.</summary>
    private void BeatDue(int milliseconds)
    {
        for (; _beatAt <= milliseconds; _beatAt += 200) Step(_beatAt, Ocf.Nodes.BeatDue.Instance, Self);
    }

    private void Step(int milliseconds, Event happened, NodeId from)
    {
        _effects.Clear();
        _liveness.Step(new Input(At(milliseconds), from, happened), _effects);
        if (!_isDiskStalled && Raised().OfType<DiskAsked>().Any())
            _liveness.Step(new Input(At(milliseconds), Self, DiskAnswered.Instance), new Effects());
    }

    private Heartbeat Sent() =>
        Enumerable.Range(0, _effects.Count).Select(index => _effects[index].Event).OfType<Heartbeat>().Single();

    private NodeSet Returning() => Assert.Single(Raised().OfType<ConnectivityChanged>()).Connectivity.Returning;

    private IEnumerable<Event> Raised() =>
        from index in Enumerable.Range(0, _effects.Count)
        where _effects[index].Kind == EffectKind.Raise
        select _effects[index].Event;

    private static Instant At(int milliseconds) => new(milliseconds * TimeSpan.TicksPerMillisecond);
}
