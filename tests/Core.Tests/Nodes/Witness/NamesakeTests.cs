using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Nodes;

/// <summary>Clusters, generations and clones with one name, at an arbiter and on a quorum disk.</summary>
public sealed class NamesakeTests
{
    private static readonly PartitionReport Production = Quorate(0, cluster: 7);
    private static readonly PartitionReport Released = Claims.Whole(2);

    private readonly SortedDictionary<ulong, Record> _store = [];
    private VoteService _arbiter;
    private ulong _identity;
    private int _ms;

    public NamesakeTests() => _arbiter = new VoteService(() => ++_identity);

    [Theory]
    [InlineData(false), InlineData(true)]
    public void A_restored_copy_leaves_the_vote_to_the_original(bool isReleased)
    {
        var original = isReleased ? Released : Production;
        var enrolled = Poll(original).Identity;
        var drill = Quorate(900, cluster: 8);
        Assert.Equal(0UL, Poll(drill with { Provenance = new(0, false, true, null, 0) }).Identity);
        Assert.Equal(VoteOutcome.Granted, Claim(drill, Poll(drill).Identity, epoch: 901));
        Assert.Equal(Namesakes.OtherCluster, Poll(original).Namesakes);
        Restart();
        Assert.Equal(VoteOutcome.Granted, Claim(original, enrolled));
    }

    [Fact]
    public void A_cluster_keeps_its_votes_when_it_gets_an_identity()
    {
        var enrolled = Poll(Released).Identity;
        Assert.Equal(enrolled, Poll(Production).Identity);
        Assert.Equal(enrolled, Poll(Released).Identity);
        Assert.NotEqual(enrolled, Poll(Production with { Provenance = new(9, true, false, null, 0) }).Identity);
    }

    [Fact]
    public void The_last_recovery_is_served_whatever_its_number()
    {
        var (first, second) = (Quorate(900, 7, parent: 0), Quorate(800, 7, parent: 0));
        var enrolled = new[] { Production, first, second }.Select(each => Poll(each).Identity).ToArray();
        Restart();
        Assert.Equal(VoteOutcome.OlderGeneration, Claim(Production, enrolled[0]));
        Assert.Equal(VoteOutcome.OlderGeneration, Claim(first, enrolled[1]));
        Assert.Equal(VoteOutcome.Granted, Claim(second, enrolled[2]));
        Poll(first, wasSuperseded: true);
        Assert.Equal(VoteOutcome.Granted, Claim(first, enrolled[1]));
    }

    [Fact]
    public void A_recovered_generation_is_served_again_only_with_a_founder_of_its_successor()
    {
        Poll(Production);
        Poll(Quorate(900, 7, parent: 0) with { Members = new NodeSet(0b10) });
        var lost = Production with { Members = new NodeSet(0b01) };
        Assert.Equal(VoteOutcome.OlderGeneration, Poll(lost, wasSuperseded: true).Outcome);
        Assert.Equal(VoteOutcome.OlderGeneration, Poll(Production).Outcome);
        Assert.Equal(VoteOutcome.Noted, Poll(Production, wasSuperseded: true).Outcome);
    }

    [Fact]
    public void Histories_are_limited_and_one_that_polls_is_never_forgotten()
    {
        var enrolled = Poll(Production).Identity;
        for (var i = 1UL; i <= 30; i++)
        {
            Assert.Equal(enrolled, Poll(Production).Identity);
            Assert.Equal(VoteOutcome.Noted, Poll(Quorate(i, 100 + i)).Outcome);
            _ms += 2000;
        }

        Assert.Equal(VoteService.MaxHistories, _store.Count);
        Assert.Contains(VoteOutcome.Full, Enumerable.Range(50, 8).Select(i => Poll(Quorate((ulong)i, 99)).Outcome));
    }

    [Fact]
    public void A_process_is_a_copy_only_if_the_older_one_is_proved_to_run_beside_it()
    {
        var (older, younger) = (Quorate(0, 7, process: 1), Quorate(0, 7, process: 2));
        Poll(older);
        Poll(younger);
        Assert.Equal(2UL, Poll(older).Rival);
        Assert.Equal(VoteOutcome.Noted, Poll(younger).Outcome);
        Assert.Equal(Namesakes.Copy, Poll(older, rival: 2).Namesakes);
        Assert.Equal(VoteOutcome.Copy, Poll(younger).Outcome);
        _ms += 60_000;
        Assert.Equal(VoteOutcome.Noted, Poll(younger).Outcome);
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public void A_foreign_disk_is_abandoned_only_when_it_has_fallen_silent(bool isReleased)
    {
        var (tenancy, drill) = (new DiskTenantTracker(default), new VotePoll(Quorate(900, 8), Claims.Terms));
        for (var second = 0; second < 60; second++)
        {
            var beat = (ulong)Math.Min(second, 30);
            var sector = new QuorumSector(beat, isReleased ? Released : Production, VoteRegister.Empty);
            tenancy.OnRead(Claims.At(second * 1000), [null, sector], drill);
            Assert.Equal((Tenant.Foreign, second >= 42), (tenancy.Tenant, tenancy.IsAbandoned));
        }
    }

    private static PartitionReport Quorate(ulong generation, ulong cluster, ulong? parent = null, ulong process = 0) =>
        Claims.Whole(2) with { Generation = generation, Provenance = new(cluster, false, false, parent, process) };

    private void Restart() => (_arbiter = new VoteService(() => ++_identity)).Start(Claims.At(_ms), [.. _store.Values]);

    private VoteOutcome Claim(PartitionReport by, ulong identity, ulong epoch = 2) => Poll(
        Claims.Of(epoch, 0b01, identity: identity) with { Generation = by.Generation, Provenance = by.Provenance },
        timeoutMs: 0).Outcome;

    private VoteVerdict Poll(PartitionReport report, bool wasSuperseded = false, ulong rival = 0, int timeoutMs = 5000)
    {
        var (effects, caller) = (new Effects(), new ArbiterCaller("one", report.Members.Lowest));
        var poll = new VotePoll(report, Claims.Terms with { TimeoutMs = timeoutMs }, 0, rival, wasSuperseded);
        var verdict = _arbiter.HandleRequest(Claims.At(_ms += 10), caller, poll, effects);
        for (var i = 0; i < effects.Count; i++)
            if (effects[i].Event is Record record) _store[record.Key] = record;
            else _store.Remove(((RecordRange)effects[i].Event).First);
        return Assert.IsType<VoteVerdict>(verdict);
    }
}
