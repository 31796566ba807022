using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>Which time of earlier views counts in the wait for a watchdog. A period is one second.</summary>
public sealed class AbsencesTests
{
    private static readonly NodeId Peer = new(1);
    private static readonly NodeId Lost = new(2);

    private readonly Effects _effects = new();

    /// <summary>The peer and the lost node are a majority, and may have had a view without this node.</summary>
    [Theory]
    [InlineData(10, 7)]
    [InlineData(2, 15)]
    public void The_wait_lasts_until_no_majority_can_have_granted_a_lease(int ofPeer, int left)
    {
        var absences = AfterTenPeriods(FencingDevice.WatchdogAgent);
        absences.OnReport(Peer, Report(2, ofPeer));
        absences.OnView(View(2, 0, 1), NodeSet.Empty, _effects);
        Assert.Equal(left, PeriodsUntilReset(absences));
    }

    [Fact]
    public void A_report_of_an_earlier_view_does_not_count()
    {
        var absences = AfterTenPeriods(FencingDevice.WatchdogAgent);
        absences.OnView(View(2, 0, 1), NodeSet.Empty, _effects);
        absences.OnReport(Peer, Report(1, 10));
        Assert.Null(PeriodsUntilReset(absences));
    }

    [Fact]
    public void A_view_with_the_node_begins_the_count_again()
    {
        var absences = AfterTenPeriods(FencingDevice.WatchdogAgent);
        absences.OnView(View(2, 0, 2), NodeSet.Empty, _effects);
        absences.OnView(View(3, 0, 1), NodeSet.Empty, _effects);
        absences.OnReport(Peer, Report(3, 10));
        Assert.Equal(16, PeriodsUntilReset(absences));
    }

    [Fact]
    public void A_pill_must_be_as_old_as_the_timeout_too()
    {
        var absences = AfterTenPeriods(FencingDevice.PoisonPillAgent);
        Assert.Null(PeriodsUntilReset(absences));
        absences.OnPillWritten(Lost, 1, _effects);
        Assert.Equal(17, PeriodsUntilReset(absences));
    }

    private static View View(ulong epoch, params int[] nodes) =>
        TestViews.View(epoch, nodes) with { Level = FeatureLevel.AbsenceReports };

    private static AbsenceReport Report(ulong epoch, int seconds) =>
        new(View(epoch, 0).Id, Lost, TimeSpan.FromSeconds(seconds), false, TimeSpan.Zero);

    private AbsenceTracker AfterTenPeriods(string agent)
    {
        var cluster = TestConfiguration.Of(3, new QuorumOptions());
        var device = cluster.Fencing[0] with { Agent = agent, Timeout = TimeSpan.FromSeconds(16) };
        var absences = new AbsenceTracker(default, cluster with { Fencing = [device] });
        absences.OnView(View(1, 0, 1), NodeSet.Empty, _effects);
        absences.OnReport(Peer, Report(1, 0));
        Assert.Null(PeriodsUntilReset(absences, most: 10));
        return absences;
    }

    private int? PeriodsUntilReset(AbsenceTracker absences, int most = 40)
    {
        for (var period = 1; period <= most; period++)
        {
            var timers = Enumerable.Range(0, _effects.Count).Select(i => _effects[i].Event).ToList();
            _effects.Clear();
            foreach (var due in timers.OfType<AbsenceDue>())
                absences.OnPeriodElapsed(due, NodeSet.Empty, true, _effects);
            if (absences.HasBeenReset(Lost)) return period;
        }

        return null;
    }
}
