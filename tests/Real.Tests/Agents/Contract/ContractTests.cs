using Ocf.Real;

namespace Ocf.Tests;

/// <summary>What the test of an agent finds. Each rule is proved by an agent with one mistake.</summary>
public sealed class ContractTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly AgentBench _bench;

    public ContractTests() => _bench = new AgentBench(_folder.Path);

    public void Dispose()
    {
        _bench.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task An_agent_that_keeps_its_contract_passes()
    {
        var rules = await RunAsync(ModelAgent.Body());
        Assert.Equal(
            "meta-data not-running validate-all stop-stopped start start-started unknown-action reload notify stop " +
            "promote promote-promoted demote demote-demoted start-killed stop-killed two-at-once one-left without-file",
            string.Join(' ', rules.Select(rule => rule.Id)));
        Assert.All(rules, rule => Assert.Equal((rule.Id, RuleVerdict.Held, ""), (rule.Id, rule.Verdict, rule.Detail)));
        Assert.False(File.Exists(_folder.At("r")));
    }

    [Theory]
    [InlineData("installed", "[ $1 != monitor ] || exit 5")]
    [InlineData("not-running", "[ $1 != monitor ] || exit 0")]
    [InlineData("validate-all", "[ $1 != validate-all ] || exit 2")]
    [InlineData("stop-stopped", "[ $1 != stop ] || [ -e $f ] || exit 7")]
    [InlineData("start", "[ $1 != start ] || exit 0")]
    [InlineData("start", "[ $1 != start ] || echo 8 > $f")]
    [InlineData("start-started", "[ $1 != start ] || [ ! -e $f ] || exit 1")]
    [InlineData("unknown-action", "[ $1 != ocf-unknown-action ] || exit 0")]
    [InlineData("reload", "[ $1 != reload ] || rm $f")]
    [InlineData("notify", "[ $1 != notify ] || exit 1")]
    [InlineData("stop", "[ $1 != stop ] || exit 0")]
    [InlineData("promote", "[ $1 != promote ] || exit 0")]
    [InlineData("demote", "[ $1 != demote ] || exit 0")]
    [InlineData("demote-demoted", "[ $1 != demote ] || grep -q 8 $f || exit 1")]
    [InlineData("two-at-once", "[ $1 != start ] || [ ${f%2} = $f ] || [ ! -e ${f%2} ] || exit 1")]
    [InlineData("one-left", "[ $1 != stop ] || rm -f ${f%2}")]
    [InlineData("without-file", "[ $1 != validate-all ] || exit 0")]
    [InlineData("meta-data", "", "required=\"1\"", "needed=\"1\"")]
    [Slow]
    public async Task Every_mistake_is_found(string id, string mistake, string text = " ", string instead = " ")
    {
        var rules = await RunAsync(ModelAgent.Body(mistake).Replace(text, instead));
        Assert.Equal(id, rules.First(rule => rule.Verdict == RuleVerdict.Failed).Id);
    }

    /// <summary>The test takes the lock for the start, so that a kill at any moment leaves it behind.</summary>
    [Fact]
    public async Task A_stop_that_fails_on_the_lock_of_a_killed_start_is_found()
    {
        var body = ModelAgent.Body("""
            [ $1 != start ] || { sleep 0.1; [ ! -e $f.lock ] || { sleep 90; rmdir $f.lock; }; }
            [ $1 != stop ] || [ ! -e $f.lock ] || exit 1
            """);
        var rules = await RunAsync(body, report: rule =>
        {
            if (rule.Id == "demote-demoted") Directory.CreateDirectory(_folder.At("r.lock"));
            if (rule.Id == "start-killed") Directory.Delete(_folder.At("r.lock"));
        });
        Assert.Equal("start-killed", rules.First(rule => rule.Verdict == RuleVerdict.Failed).Id);
    }

    [Fact]
    public async Task What_runs_already_is_not_touched()
    {
        File.WriteAllText(_folder.At("r"), "0");
        var rules = await RunAsync(ModelAgent.Body());
        Assert.Equal(("not-running", RuleVerdict.Failed), (rules[^1].Id, rules[^1].Verdict));
        Assert.True(File.Exists(_folder.At("r")));
    }

    [Fact]
    public async Task An_agent_with_roles_can_be_tested_without_them()
    {
        var rules = await RunAsync(
            ModelAgent.Body("[ -z \"$OCF_RESKEY_CRM_meta_promotable\" ] || exit 6"), hasRoles: false);
        Assert.All(rules, rule => Assert.Equal((rule.Id, RuleVerdict.Held), (rule.Id, rule.Verdict)));
        Assert.DoesNotContain(rules, rule => rule.Id == "promote");
    }

    [Fact]
    public async Task Two_that_cannot_differ_are_not_run_at_once()
    {
        var rules = await RunAsync(ModelAgent.Body(), other: "");
        var rule = rules.Single(each => each.Verdict == RuleVerdict.Skipped);
        Assert.Equal("they cannot have the same file; try --other file=VALUE", rule.Detail);
    }

    [Fact]
    public async Task A_rule_without_an_action_of_its_own_takes_no_time()
    {
        var rules = await RunAsync(ModelAgent.Body(), other: "");
        Assert.Equal(
            ["meta-data", "two-at-once"], rules.Where(rule => rule.Took == TimeSpan.Zero).Select(rule => rule.Id));
    }

    [Fact]
    public async Task Two_of_which_nobody_knows_whether_they_differ_are_not_run_at_once()
    {
        var rules = await RunAsync(ModelAgent.Body().Replace(" unique=\"1\"", ""), other: "");
        var rule = rules.Single(each => each.Verdict == RuleVerdict.Skipped);
        Assert.Equal("with the same parameters they may be one resource; try --other NAME=VALUE", rule.Detail);
    }

    [Fact]
    public async Task An_interrupted_test_stops_what_it_has_started()
    {
        using var stop = new CancellationTokenSource();
        await Assert.ThrowsAsync<OperationCanceledException>(() => RunAsync(
            ModelAgent.Body(), stop: stop.Token, report: rule =>
            {
                if (rule.Id != "start") return;
                Assert.True(File.Exists(_folder.At("r")));
                stop.Cancel();
            }));
        Assert.False(File.Exists(_folder.At("r")));
    }

    private async Task<IReadOnlyList<RuleResult>> RunAsync(
        string body, string other = "r2", bool hasRoles = true, Action<RuleResult>? report = null,
        CancellationToken stop = default)
    {
        _folder.Script("resource.d/test/model", body);
        var agent = await _bench.DescribeAsync(new AgentName("test", "model"));
        var resource = new TestedResource([KeyValuePair.Create("file", _folder.At("r"))])
        {
            Other = other == "" ? [] : [KeyValuePair.Create("file", _folder.At(other))],
            MayHaveRoles = hasRoles,
        };
        return await ContractTest.RunAsync(_bench, agent, resource, report ?? (_ => { }), stop);
    }
}
