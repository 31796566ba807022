using System.IO.Hashing;
using System.Text;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Adds up the runs of one scenario, in the order of their seeds. Keeps the first few failures of each claim, so that a
/// million seeds need no more memory than ten.
/// </summary>
internal sealed class ReportBuilder(Scenario scenario, string world, SeedSet seeds, CommandText command)
{
    private const int MaxFailuresShown = 5;

    private readonly OrderedDictionary<(string Kind, string Id), ClaimAccumulator> _claims = [];

    /// <summary>The hash over the trace hashes of all runs so far.</summary>
    private readonly XxHash3 _hash = new();

    private readonly ExcusedRuns _excused = new();
    private readonly RemarkTally _remarks = new();
    private SeedOutcome? _firstRun;
    private SeedOutcome? _firstFailedRun;
    private TimeSpan _virtualTime;
    private long _eventCount;
    private long _runCount;

    /// <summary>Describes the first run that hit a bug in Ocf itself; empty if none did.</summary>
    private string _firstBug = "";

    public void Add(SeedOutcome run)
    {
        _firstRun ??= run;
        if (run.Claims.Any(claim => claim.Verdict == Verdict.Failed)) _firstFailedRun ??= run;
        _runCount++;
        _excused.Add(run.Claims.Select(claim => claim.Invariant));
        _remarks.Add(run.Seed, run.Verdict, run.Remarks);
        _virtualTime += run.VirtualTime;
        _eventCount += run.Events;
        if (_firstBug == "" && run.Bug != "")
            _firstBug = $"seed {run.Seed}: {run.Bug}: {command.FormatForSeed(run.Seed)}";
        _hash.Append(Encoding.ASCII.GetBytes(run.TraceHash));
        foreach (var claim in run.Claims)
        {
            // A generated workload may add a claim that earlier seeds did not have.
            if (!_claims.TryGetValue((claim.Kind, claim.Id), out var tally))
            {
                tally = new ClaimAccumulator(claim);
                _claims.Add((claim.Kind, claim.Id), tally);
            }

            tally.Add(run.Seed, claim, MaxFailuresShown, command.FormatForSeed(run.Seed));
        }
    }

    /// <summary>Builds the report from all runs that were added.</summary>
    /// <param name="difference">How two runs of the same seed differed. Empty if none did.</param>
    public ScenarioReport Finish(TimeSpan wallTime, IReadOnlyList<LimitResult> limits, string difference = "")
    {
        var ranAllSeeds = seeds.ToString() == scenario.Seeds.ToString();
        var claims = _claims.Values.Select(claim => claim.Finish(ranAllSeeds)).ToArray();
        // Leave out what cannot be judged: a 'sometimes' claim that no seed has satisfied yet (IsUnseen), and a limit
        // that was never measured.
        var verdicts = claims.Where(claim => !claim.IsUnseen).Select(claim => claim.Verdict)
            .Concat(limits.Where(limit => limit.Actual is not null).Select(limit => limit.Verdict))
            .ToArray();
        var (verdict, note) = DecideVerdict(verdicts, difference);
        var shownRun = _firstFailedRun ?? _firstRun;
        return new ScenarioReport(
            world,
            scenario.FileName,
            scenario.Name,
            scenario.Summary,
            seeds,
            verdict,
            _virtualTime,
            wallTime,
            _eventCount,
            TraceHash,
            claims,
            limits,
            shownRun?.Story ?? [],
            note,
            command.FormatForSeeds(seeds))
        {
            ShownSeed = shownRun?.Seed ?? 0,
            Testbed = scenario.Testbed,
            Excused = _excused,
            Remarks = _remarks.GetReportable(_runCount),
            Outcome = scenario.Outcome,
            Histories = shownRun?.Histories ?? [],
        };
    }

    /// <summary>The trace hash of the only run, or the combined hash if there were several runs.</summary>
    private string TraceHash => _runCount == 1 && _firstRun is { } only
        ? only.TraceHash
        : Convert.ToHexStringLower(_hash.GetCurrentHash());

    /// <summary>Compares the verdicts of the claims and limits with the outcome that the scenario expects.</summary>
    private (RunVerdict Verdict, string Note) DecideVerdict(IReadOnlyList<Verdict> verdicts, string difference)
    {
        if (_firstBug != "") return (RunVerdict.Bug, _firstBug);
        if (difference != "") return (RunVerdict.Nondeterministic, difference);
        var failed = verdicts.Contains(Verdict.Failed);
        if (scenario.Outcome == Outcome.Unknown) return (RunVerdict.Passed, "an exploration: nothing is judged");
        if (scenario.Outcome == Outcome.Fail)
            return failed
                ? (RunVerdict.Passed, "a claim fails, as this scenario is meant to show")
                : (RunVerdict.Failed, "no claim failed, although this scenario is meant to show that one does");
        if (failed) return (RunVerdict.Failed, "");
        return verdicts.Contains(Verdict.Undecided) ? (RunVerdict.Undecided, "") : (RunVerdict.Passed, "");
    }

    /// <summary>Adds up one claim over all runs, and keeps the first few runs that got its worst verdict.</summary>
    private sealed class ClaimAccumulator(ClaimOutcome claim)
    {
        private readonly List<FailedRun> _failures = [];
        private readonly JudgementCounts _judgements = new();
        private Verdict _worstVerdict = Verdict.Held;
        private long _worstCount;

        /// <summary>
        /// For a <c>sometimes</c> claim, which must come true in at least one run: whether it has done so.
        /// </summary>
        private bool _wasSatisfied;

        public void Add(ulong seed, ClaimOutcome outcome, int maxFailures, string repeatCommand)
        {
            _judgements.Add(seed, outcome.Invariant);
            _wasSatisfied |= outcome.Seen;
            if (outcome.Verdict == Verdict.Held) return;
            if (IsWorse(outcome.Verdict))
            {
                // Report only the runs with the worst verdict: a failed run displaces the undecided ones.
                _worstVerdict = outcome.Verdict;
                _failures.Clear();
                _worstCount = 0;
            }

            if (outcome.Verdict != _worstVerdict) return;
            _worstCount++;
            if (_failures.Count >= maxFailures) return;
            _failures.Add(new FailedRun(seed, outcome.At, outcome.Failure, outcome.Explanation, repeatCommand)
            {
                Status = outcome.Status,
            });
        }

        /// <param name="ranAllSeeds">True if all of the scenario's own seeds were run.</param>
        public ClaimReport Finish(bool ranAllSeeds)
        {
            var id = claim.Id;
            var kind = claim.Kind;
            var text = claim.Text;
            var line = claim.Line;
            if (kind != ClaimReport.Sometimes)
                return new ClaimReport(
                    id, kind, text, line, _worstVerdict, _worstCount, _failures) { Judgements = _judgements };
            if (_wasSatisfied)
                return new ClaimReport(id, kind, text, line, Verdict.Held, FailureCount: 0, Failures: []);
            // A 'sometimes' claim that no run satisfied fails only if all of the scenario's seeds were run. With a
            // subset, it stays undecided, because one of the other seeds may satisfy it.
            return ranAllSeeds
                ? new ClaimReport(id, kind, text, line, Verdict.Failed, _worstCount, _failures)
                : new ClaimReport(id, kind, text, line, Verdict.Undecided, FailureCount: 0, Failures: []);
        }

        /// <summary>Compares with the worst verdict so far, in the order held, undecided, failed.</summary>
        private bool IsWorse(Verdict verdict) =>
            verdict != _worstVerdict && (_worstVerdict == Verdict.Held || verdict == Verdict.Failed);
    }
}
