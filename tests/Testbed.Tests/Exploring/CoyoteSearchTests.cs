using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;
using Ocf.Sim.Coyote;
using Ocf.Testing;

namespace Ocf.Tests;

/// <summary>Coyote's schedulers steer the simulator, and what they find can be replayed.</summary>
public sealed class CoyoteSearchTests : IDisposable
{
    private const string Pair = """
        ocf: 1
        name: pair
        seeds: 1
        limit: 10m
        cluster:
          nodes: [n1, n2]
          quorum: {two-node: true}
          fencing: [{id: pdu, agent: "sim:power-switch", delay: {n2: 1s}}]
          resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

        """;

    private const string Budget = Pair + """
        steps: [{at: 0s, fault-budget: {faults: 1, mix: [crash], transitions: [view], calm: 2s}}]

        """;

    private const string Claim = """expect: {never: [{id: twice, that: "active(app) > 1"}]}""";

    private const string OneCrash = Budget + Claim;

    /// <summary>Of the three sets that can crash, only one breaks this.</summary>
    private const string Failing = Budget + """
        expect: {never: [{id: blackout, that: "not up(n1) and not up(n2)"}]}
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("ocf-coyote-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(CoyoteScheduler.Portfolio)]
    [InlineData(CoyoteScheduler.Random)]
    [InlineData(CoyoteScheduler.Probabilistic)]
    [InlineData(CoyoteScheduler.Prioritization)]
    [InlineData(CoyoteScheduler.DelayBounding)]
    public void One_engine_makes_different_runs_of_a_seed_and_the_same_ones_again(CoyoteScheduler scheduler)
    {
        // Without a budget, only the order of racing inputs can differ.
        const string Race = Pair + "steps: [{at: 1s, stop: {}}]\n" + Claim;
        var search = new CoyoteSearch(TimeSpan.FromMilliseconds(50)) { Scheduler = scheduler, Iterations = 8 };
        var (hashes, isExhausted) = Hashes(Race, search);
        Assert.Equal((8, false), (hashes.Count, isExhausted));
        Assert.True(hashes.Distinct().Count() > 2);
        Assert.Equal(hashes, Hashes(Race, search).Hashes);
    }

    [Fact]
    public void A_depth_first_search_makes_each_choice_of_a_budget_once()
    {
        var (hashes, isExhausted) = Hashes(OneCrash, DepthFirst(1000));
        var counted = Hashes(OneCrash, new Odometer()).Hashes;
        Assert.True(isExhausted);
        Assert.True(counted.Count > 3, "no crash has come at a transition");
        Assert.Equal(counted.Order(), hashes.Order());
        Assert.True(Hashes(OneCrash, DepthFirst(hashes.Count)).IsExhausted);
        Assert.False(Hashes(OneCrash, DepthFirst(hashes.Count - 1)).IsExhausted);
    }

    /// <summary>The nodes notice the cut a token later, long after the 20 ms that follow it.</summary>
    [Theory, Slow]
    [InlineData("coyote --scheduler dfs", "up to [1-9].* choice point(?s).*every order in the bounds was tried")]
    [InlineData("coyote --scheduler dfs --from 0s", "up to 0 choice points(?s).*not exhausted: no choice was met")]
    [InlineData("coyote --scheduler dfs --orders 1", "not exhausted: a failure or the limit of runs has ended 1 seed")]
    [InlineData("dfs --from 0s --span 0s", "assumed equal: .*\n  not exhausted: no choice was met")]
    public async Task A_depth_first_search_says_what_it_has_covered(string strategy, string expected)
    {
        var path = Path.Combine(_folder, "cut.yaml");
        File.WriteAllText(path, """
            ocf: 1
            name: cut
            cluster: {nodes: [n1, n2, n3], fencing: [{id: pdu, agent: "sim:power-switch"}]}
            steps: [{at: 10s, partition: [[n1], [n2, n3]], for: 5s}]
            expect: {invariants: [view-agreement]}
            """);
        var run = await ProgramRun.Of(["sim", "explore", path, "--seed", "1", "--strategy", .. strategy.Split(' ')]);
        Assert.Matches(expected, run.Output);
        Assert.NotEqual(run.Output.Contains("every order"), run.Output.Contains("not exhausted"));
    }

    /// <summary>The manual has the counts, which change with the protocols.</summary>
    [Theory, ReleaseOnly]
    [InlineData("a-pair-gets-any-two-faults")]
    [InlineData("three-nodes-get-any-fault-while-they-form")]
    [InlineData("three-nodes-get-any-two-faults")]
    public async Task A_small_bound_is_exhausted_without_a_failure(string name)
    {
        var run = await ProgramRun.Of(
            "sim", "explore", $"scenarios/exploration/{name}.yaml", "--seed", "1", "--strategy", "coyote",
            "--scheduler", "dfs", "--from", "0s");
        Assert.Equal(ExitCode.Success, run.ExitCode);
        Assert.Contains("every order in the bounds was tried for 1 seed", run.Output);
    }

    [Theory]
    [InlineData("never: [{id: runs, that: \"running(app)\"}]")]
    [InlineData("eventually: [{id: soon, that: \"running(app)\", within: 1ms}]")]
    public void A_monitor_of_safety_or_of_liveness_stops_the_engine(string claim)
    {
        var (hashes, isExhausted) = Hashes($"{Budget}expect: {{{claim}}}", new CoyoteSearch(Reordering.DefaultSlot));
        Assert.Equal((1, false), (hashes.Count, isExhausted));
    }

    [Fact]
    public void An_exception_of_the_caller_ends_the_search_and_reaches_the_caller()
    {
        var calls = 0;
        Assert.Throws<OperationCanceledException>(() => new CoyoteSearch(Reordering.DefaultSlot).Explore(1, (_, _) =>
        {
            calls++;
            throw new OperationCanceledException();
        }));
        Assert.Equal(1, calls);
    }

    [Fact]
    public async Task The_faults_that_Coyote_chose_are_repeated_replayed_and_shrunk_to_steps()
    {
        var path = Path.Combine(_folder, "pair.yaml");
        File.WriteAllText(path, Failing);
        var found = await ProgramRun.Of(
            "sim", "explore", path, "--runs", "50", "--strategy", "coyote", "--scheduler", "delay-bounding",
            "--results", _folder);
        Assert.Equal(ExitCode.ClaimFailed, found.ExitCode);
        Assert.Contains("coyote --slot 5ms --scheduler delay-bounding --depth 3 --iterations 50\n", found.Output);
        var trace = Assert.Single(Directory.GetFiles(Path.Combine(_folder, "traces")));
        Assert.Matches("the same run: .*\n  FAILED  blackout", (await ProgramRun.Of("sim", "replay", trace)).Output);
        var shrunk = await ProgramRun.Of("sim", "shrink", trace, "--runs", "20");
        Assert.Contains("crash: ", shrunk.Output);
        Assert.DoesNotContain("fault-budget", shrunk.Output);
    }

    [Theory]
    [InlineData("--scheduler", "dfs", "--scheduler needs --strategy coyote")]
    [InlineData("--iterations", "5", "--iterations needs --strategy coyote")]
    public async Task An_option_of_Coyote_is_not_ignored(string option, string value, string explanation)
    {
        var run = await ProgramRun.Of("sim", "explore", "scenarios/two-node-split-brain.yaml", option, value);
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Contains(explanation, run.Error);
    }

    [Theory]
    [InlineData("{faults: 1, mix: []}", "'mix' is empty")]
    [InlineData("{faults: 0, mix: [crash]}", "'faults'")]
    [InlineData("{faults: 1, mix: [crush]}", "crash")]
    [InlineData("{faults: 1, mix: [crash], transitions: [veiw]}", "view")]
    [InlineData("{faults: 1, mix: [witness-down]}", "the cluster has no arbiter and no quorum disk")]
    public void A_wrong_budget_is_explained(string budget, string explanation) => Assert.Contains(
        explanation,
        Assert.Throws<ScenarioException>(
            () => new ClusterTest().Explore($"{Pair}steps: [{{at: 0s, fault-budget: {budget}}}]\n{Claim}")).Message);

    [Fact]
    public void An_explored_failure_of_liveness_says_what_the_nodes_wait_for()
    {
        const string Never = """expect: {eventually: [{id: twice, that: "active(app) > 1", within: 5s}]}""";
        var test = new ClusterTest { FailureFolder = _folder };
        Assert.Contains("nodes at", Assert.Throws<ClusterTestException>(() => test.Explore(Budget + Never)).Message);
    }

    [Fact]
    public void A_cluster_test_leaves_a_trace_that_fails_in_the_same_way()
    {
        var test = new ClusterTest { FailureFolder = _folder };
        var found = Assert.Throws<ClusterTestException>(() => test.Explore(Failing));
        var again = Assert.Throws<ClusterTestException>(() => test.Replay(Path.Combine(_folder, "pair.trace")));
        Assert.Contains("blackout fails", found.Message);
        Assert.Equal((found.Message, found.Seed), (again.Message, again.Seed));
    }

    [Fact]
    public void A_cluster_test_says_what_it_has_covered()
    {
        var whole = new ClusterTest { Search = DepthFirst(1000) }.Explore(OneCrash);
        var part = new ClusterTest { Search = DepthFirst(2) }.Explore(OneCrash);
        Assert.True(whole is { IsExhausted: true, Runs: > 2 });
        Assert.Equal((false, 2), (part.IsExhausted, part.Runs));
    }

    [Fact]
    public void A_cluster_test_fails_if_no_run_shows_what_some_must()
    {
        var test = new ClusterTest { Search = DepthFirst(2) };
        var unseen = Budget + "expect: {sometimes: [{id: twice, that: \"active(app) > 1\"}]}";
        var failure = Assert.Throws<ClusterTestException>(() => test.Explore(unseen));
        Assert.Contains("'twice' came true in no run", failure.Message);
    }

    private static CoyoteSearch DepthFirst(int iterations) => new(Reordering.DefaultSlot)
    {
        Scheduler = CoyoteScheduler.DepthFirst, Iterations = iterations, Span = TimeSpan.Zero,
    };

    private static (List<ulong> Hashes, bool IsExhausted) Hashes(string text, ISearchStrategy search)
    {
        var read = ScenarioReader.Read(text, "test");
        var scenario = read.Value ?? throw new InvalidOperationException(string.Join('\n', read.Diagnostics));
        var hashes = new List<ulong>();
        var isExhausted = search.Explore(1, (choices, order) =>
        {
            var run = ScenarioRunner.Run(
                scenario, 1, RunOptions.Default with { Choices = _ => choices, Reordering = order });
            hashes.Add(run.TraceHash);
            return run;
        });
        return (hashes, isExhausted);
    }

    /// <summary>Counts through the choices of a budget without Coyote, with all inputs in the usual order.</summary>
    private sealed class Odometer : ISearchStrategy, IChoices, IDeliveryOrder
    {
        private readonly List<(long Chosen, long Last)> _digits = [];
        private readonly List<string> _domains = [];
        private SeededChoices _seeded = new(0);
        private int _next;

        public bool Explore(ulong seed, Func<IChoices, Reordering?, RunResult> run)
        {
            while (true)
            {
                (_seeded, _next) = (new SeededChoices(seed), 0);
                _domains.Clear();
                run(this, new Reordering(Reordering.DefaultSlot, () => this));
                while (_digits is [.., var (chosen, last)] && chosen == last) _digits.RemoveAt(_digits.Count - 1);
                if (_digits.Count == 0) return true;
                _digits[^1] = (_digits[^1].Chosen + 1, _digits[^1].Last);
            }
        }

        public int Open(string domain, string owner)
        {
            _domains.Add(domain);
            return _seeded.Open(domain, owner);
        }

        public long Choose(int stream, long count) => _domains[stream] switch
        {
            "budget-moment" => Digit(2) * (count - 1),
            "budget-move" => Digit(count),
            _ => _seeded.Choose(stream, count),
        };

        public int Next(IReadOnlyList<DueInput> due, long now, bool shared) => 0;

        private long Digit(long count)
        {
            if (_next == _digits.Count) _digits.Add((0, count - 1));
            return _digits[_next++].Chosen;
        }
    }
}
