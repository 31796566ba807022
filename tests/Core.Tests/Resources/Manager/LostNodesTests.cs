using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>S2: n2 was idle in the first view, has not reported in the second, and is lost in the third.</summary>
public sealed class LostNodesTests
{
    private static readonly NodeId Silent = new(2);

    private readonly ManagerView _view = new(TestResources.Cluster(3, 1), default);
    private readonly MemberReports _reports;
    private readonly LostNodeTracker _lost;

    public LostNodesTests()
    {
        (_reports, _lost) = (new MemberReports(_view), new LostNodeTracker(_view));
        Begin(incarnation: 1);
        Report(ResourceState.Stopped);
    }

    [Theory]
    [InlineData(1, true, false)]
    [InlineData(2, true, true)]
    [InlineData(1, false, true)]
    public void A_node_stays_idle_only_in_the_same_incarnation_and_without_a_view_between(
        ulong incarnation, bool isNext, bool mayRun)
    {
        Begin(incarnation, isNext);
        Begin(incarnation: 0);
        Assert.Equal(mayRun, _lost.PossibleHosts[0].Contains(Silent));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_later_report_counts_also_if_it_is_incomplete(bool isComplete)
    {
        Begin(incarnation: 1);
        Report(ResourceState.Started, isComplete);
        Begin(incarnation: 0);
        Assert.True(_lost.PossibleHosts[0].Contains(Silent));
    }

    /// <param name="incarnation">That of n2; zero for a view without it.</param>
    private void Begin(ulong incarnation, bool isNext = true)
    {
        Member[] members = [new(new NodeId(0), 1, 1), new(new NodeId(1), 1, 1), new(Silent, incarnation, 1)];
        var view = new View(
            new ViewId(_view.Id.Epoch + 1, default), incarnation == 0 ? members[..2] : members, new ulong[3], 2,
            isNext ? _view.Id.Packed : 0);
        _view.Apply(new QuorumDecided(view, true));
        _lost.OnViewBegun(view, _reports, new PendingActionTracker(_view, _reports), _ => false);
        _reports.BeginView(view);
    }

    private void Report(ResourceState state, bool isComplete = true)
    {
        _reports.Table.Set(Silent, 0, _reports.Table[Silent, 0] with { State = state });
        _reports.RecordPart(Silent, new NodeReport(_view.Id, 0, [default]));
        if (isComplete)
            _reports.ApplyMemberReport(Silent, new MemberReport(_view.Id, default, false, OperatorState.Initial));
    }
}
