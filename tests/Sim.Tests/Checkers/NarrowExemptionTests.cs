using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;
using static Ocf.Sim.Tests.ExemptionRuns;

namespace Ocf.Sim.Tests;

/// <summary>An exemption covers its case, and no bug beside it.</summary>
public sealed class NarrowExemptionTests
{
    private const string Switch = "fencing: [{id: pdu, agent: 'sim:power-switch'}]";

    private static readonly NodeId First = new(0);
    private static readonly NodeId Second = new(1);

    [Fact]
    public void A_pair_with_fencing_is_judged_by_what_each_half_takes_for_off()
    {
        var text = Text(
            "nodes: [n1, n2], quorum: {two-node: true}, fencing: [{id: pdu, agent: 'sim:power-switch', off-takes: 3s}]",
            "{at: 5s, partition: halves}");
        var bug = Planting.In("fencing", site =>
        {
            var asked = NodeSet.Empty;
            return Planting.Lame<FencingChanged>(
                site.Sound, changed => changed with { KnownOff = changed.KnownOff | (asked |= changed.Pending) });
        });
        Assert.Equal(Judgement.Held, Judge("S3", text, new RunOptions()));
        Assert.Equal(Judgement.Failed, Judge("S3", text, bug));
    }

    [Fact]
    public void A_standby_makes_the_stop_of_a_former_primary_due_although_none_is_ordered()
    {
        var text = Text(
            $"nodes: [n1, n2, n3], {Switch}", "{at: 10s, standby: primary(db)}",
            more: "{id: db, agent: 'ocf:heartbeat:db2', clone: {promotable: true}}")
            + "\nagents: [{agent: 'ocf:heartbeat:db2', demote: 100ms, primary-until-stopped: true}]";
        var bug = Planting.In("instantiation", site =>
        {
            var wasPrimary = false;
            return Planting.Lame<ResourceReport>(site.Sound, report =>
            {
                wasPrimary |= report.Status.State == ResourceState.Promoted;
                return wasPrimary && report is { Resource: "db", Status.State: ResourceState.Started }
                    ? report with { Status = report.Status with { State = ResourceState.Stopped } }
                    : report;
            });
        });
        Assert.Equal(Judgement.Held, Judge("S1", text, new RunOptions()));
        Assert.Equal(Judgement.Failed, Judge("S1", text, bug));
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void One_change_excuses_no_move_there_and_back(bool hasSecondChange, bool isCaught)
    {
        var trips = new RoundTripDetector(new SettlingTracker());
        trips.RecordChange(10);
        if (hasSecondChange) trips.RecordChange(11);
        trips.RecordExcusedStop(0, First, 20);
        Assert.False(trips.CompletesRoundTrip(0, Second, instances: 1));
        trips.RecordExcusedStop(0, Second, 30);
        Assert.Equal(isCaught, trips.CompletesRoundTrip(0, First, instances: 1));
    }

    [Fact]
    public void The_failure_of_an_agent_is_no_new_fault_of_another_node()
    {
        var faults = new FaultTimeTracker(2);
        faults.OnFault(10);
        faults.OnAgentFailed(First, 20);
        Assert.Equal(
            (20, 10, 0), (faults.GetLastFaultTime(First), faults.GetLastFaultTime(Second), faults.LastMachineFaultAt));
        faults.OnLinksChanged();
        Assert.Equal(20, faults.GetLastFaultTime(Second));
    }

    private static Judgement Judge(string id, string text, RunOptions options) => ScenarioRunner
        .Run(ScenarioTexts.Read(text), 1, options with { StopAtFailure = false })
        .Promises.Single(each => each.Promise.Id == id).Judgement;
}
