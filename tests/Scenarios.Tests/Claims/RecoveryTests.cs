using Ocf.Scenarios;
using static Ocf.Tests.FakeFacts;

namespace Ocf.Tests;

/// <summary>The claim <c>recovers</c>, and the remark on an <c>eventually</c> that is used in its place.</summary>
public sealed class RecoveryTests
{
    private const int Cut = 0;
    private const int LaterStep = 1;
    private const string Recovers = "recovers: [{that: running(vip), after: cut, within: 30s}]";
    private const string Eventually = "eventually: [{that: running(vip), after: cut, within: 30s}]";

    private readonly FakeFacts _facts = new(3);

    [Fact]
    public void It_is_not_fulfilled_before_its_fault_has_taken_effect()
    {
        var judge = Begin(Recovers);
        Observe(judge, (10, true));
        Assert.False(judge.AllDecided);
        Assert.Equal(At(40), judge.NextDeadline);
        Observe(judge, (14, false), (40, false));
        var result = Assert.Single(judge.Finish(At(41)));
        Assert.Equal((Verdict.Failed, FailureKind.Liveness, At(40)), (result.Verdict, result.Kind, result.At));
        Assert.Equal("not true 30s after step 'cut': running(vip) is false", result.Explanation);
    }

    [Fact]
    public void It_holds_whatever_happens_before_its_deadline()
    {
        var judge = Begin(Recovers);
        Observe(judge, (10, true), (14, false), (20, true), (25, false), (39, true), (40, true));
        Assert.True(judge.AllDecided);
        Assert.Equal(Verdict.Held, judge.Finish(At(45))[0].Verdict);
    }

    [Fact]
    public void It_fails_if_the_condition_does_not_stay_true()
    {
        var judge = Begin(Recovers);
        Observe(judge, (40, true), (55, false), (56, true));
        var result = judge.Finish(At(60))[0];
        Assert.Equal((Verdict.Failed, At(55)), (result.Verdict, result.At));
        Assert.Contains("did not stay so", result.Explanation);
    }

    [Fact]
    public void It_is_undecided_if_the_run_ends_before_its_deadline()
    {
        var judge = Begin(Recovers);
        Observe(judge, (10, true), (39, true));
        Assert.Equal(Verdict.Undecided, judge.Finish(At(39))[0].Verdict);
    }

    [Fact]
    public void Each_run_of_its_step_sets_a_new_deadline()
    {
        var judge = Begin(Recovers);
        Observe(judge, (40, true));
        judge.StepRan(Cut, At(50));
        Observe(judge, (51, false));
        Assert.Equal((false, At(80)), (judge.AllDecided, judge.NextDeadline));
        Observe(judge, (80, true));
        Assert.Equal(Verdict.Held, judge.Finish(At(81))[0].Verdict);
    }

    [Fact]
    public void It_keeps_the_run_going_until_its_window_closes_and_ignores_what_follows()
    {
        var judge = Begin(Recovers.Replace("30s", "30s, until: 2m"));
        Observe(judge, (40, true));
        Assert.Equal((false, At(120)), (judge.AllDecided, judge.NextDeadline));
        Observe(judge, (120, true), (121, false));
        Assert.True(judge.AllDecided);
        Assert.Equal(Verdict.Held, judge.Finish(At(122))[0].Verdict);
    }

    [Theory]
    [InlineData("within: 5s, hold: 1s", "'hold' does not belong to 'recovers'")]
    [InlineData("within: 5s, until: 5s", "ends before its deadline")]
    [InlineData("after: cut", "of 'recovers' lacks 'within'")]
    public void A_claim_that_cannot_be_judged_is_refused(string keys, string expected) =>
        Assert.Contains(expected, Sample.ErrorOf(Sample.Text(expect: $"recovers: [{{that: stable, {keys}}}]")));

    [Theory]
    [InlineData(14, 0, true), InlineData(14, 45, true), InlineData(50, 0, true)]
    [InlineData(14, 39, false), InlineData(0, 0, false)]
    public void An_eventually_that_was_true_at_once_gets_a_remark_unless_it_is_true_again_in_time(
        int downAt, int upAt, bool hasRemark)
    {
        var judge = Begin(Eventually);
        Observe(judge, (10, true));
        if (downAt > 0) Observe(judge, (downAt, false));
        if (upAt > 0) Observe(judge, (upAt, true));
        Assert.Equal(Verdict.Held, judge.Finish(At(60))[0].Verdict);
        Assert.Equal(hasRemark, HasRemark(judge));
    }

    [Fact]
    public void What_a_later_step_does_gets_no_remark()
    {
        var judge = Begin(Eventually);
        Observe(judge, (10, true));
        judge.StepRan(LaterStep, At(25));
        Observe(judge, (25, false), (50, false));
        Assert.False(HasRemark(judge));
    }

    private static TimeSpan At(double seconds) => TimeSpan.FromSeconds(seconds);

    private static ClaimJudge Begin(string claims)
    {
        var judge = new ClaimJudge(Sample.WithClaims(claims));
        judge.StepRan(Cut, At(10));
        return judge;
    }

    private bool HasRemark(ClaimJudge judge) => judge
        .ListRemarks(new Dictionary<string, IReadOnlyList<long>>(), _facts)
        .Any(remark => remark.Kind == RemarkKind.HeldBeforeFault);

    private void Observe(ClaimJudge judge, params (double Seconds, bool IsRunning)[] observations)
    {
        foreach (var (seconds, isRunning) in observations)
        {
            _facts.Active[0] = isRunning ? Set(1) : default;
            judge.Observe(At(seconds), _facts);
        }
    }
}
