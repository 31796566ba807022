using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the JUnit report for build servers. A test suite is a scenario. A test case is a claim rather than a seed,
/// because hundreds of seeds would flood the page.
/// </summary>
internal static class JUnitReport
{
    public static void Write(RunReport report, Stream stream) => JUnitDocument.Write(
        report.Scenarios.Select(scenario => ToTestSuite(scenario, report.StartedAt)), report.WallTime, stream);

    /// <summary>
    /// Returns why an invariant's test case is skipped: the exemptions that applied and the parts that were not
    /// checked, or else that no run did anything that could violate the invariant.
    /// </summary>
    public static string SkipReason(JudgementCounts judgements) =>
        string.Join(", ", judgements.Exemptions.Keys.Concat(judgements.UnjudgedParts)) is { Length: > 0 } reasons
            ? $"not judged: {reasons}"
            : "not exercised";

    /// <summary>
    /// Returns the test case for a remark, which names evidence that a run lacks. The case is a failure if
    /// <paramref name="fails"/> is true, and is otherwise skipped.
    /// </summary>
    public static JUnitCase ToTestCase(ReportedRemark remark, bool fails) => new(
        $"{remark.KindName} {remark.Remark.Subject}", fails ? JUnitResult.Failure : JUnitResult.Skipped, "remark",
        remark.Text);

    private static JUnitSuite ToTestSuite(ScenarioReport scenario, DateTimeOffset startedAt)
    {
        var suite = new JUnitSuite(scenario.Name, scenario.FileName, scenario.WallTime, [.. CreateTestCases(scenario)])
        {
            StartedAt = startedAt,
            Properties = [.. CreateProperties(scenario)],
        };
        return suite.WithOverallResult(scenario.Verdict == RunVerdict.Passed, scenario.Note);
    }

    private static IEnumerable<(string, string)> CreateProperties(ScenarioReport scenario)
    {
        yield return ("seeds", scenario.Seeds.ToString());
        if (scenario.World == ScenarioReport.Simulated)
        {
            yield return ("virtual-seconds", JUnitDocument.FormatSeconds(scenario.VirtualTime));
            yield return ("trace-hash", scenario.TraceHash);
        }

        // Repeat is the command line that reproduces the runs.
        yield return ("repeat", scenario.Repeat);
    }

    /// <summary>
    /// Returns a test case for each claim, each measured limit on a metric, and each remark. A simulated scenario also
    /// gets a test case for its determinism.
    /// </summary>
    private static IEnumerable<JUnitCase> CreateTestCases(ScenarioReport scenario)
    {
        // An unseen claim is a 'sometimes' claim that no seed has satisfied yet, although other seeds may.
        foreach (var claim in scenario.Claims.Where(claim => !claim.IsUnseen)) yield return ToTestCase(claim);
        foreach (var limit in scenario.Limits.Where(limit => limit.Actual is not null))
            yield return new JUnitCase(
                $"limit {limit.Limit.Metric}", ToJUnitResult(limit.Verdict), "limit", limit.Explanation,
                scenario.Repeat);
        foreach (var remark in scenario.Remarks) yield return ToTestCase(remark, scenario.RemarksFail);
        if (scenario.World != ScenarioReport.Simulated) yield break;
        yield return new JUnitCase(
            "same seed, same trace",
            scenario.Verdict == RunVerdict.Nondeterministic ? JUnitResult.Failure : JUnitResult.Passed,
            "nondeterministic",
            scenario.Note,
            scenario.Repeat);
    }

    private static JUnitCase ToTestCase(ClaimReport claim)
    {
        // A vacuous claim is an invariant that passes although no run has judged it.
        if (claim.IsVacuous) return new JUnitCase(claim.Id, JUnitResult.Skipped, Message: SkipReason(claim.Judgements));
        var type = claim.Failures.FirstOrDefault()?.Kind?.ToString().ToLowerInvariant() ?? claim.Kind;
        var runs = string.Join("\n", claim.Failures.Select(Describe));
        return new JUnitCase(claim.Id, ToJUnitResult(claim.Verdict), type, claim.Text, runs);
    }

    private static JUnitResult ToJUnitResult(Verdict verdict) => verdict switch
    {
        Verdict.Held => JUnitResult.Passed,
        Verdict.Failed => JUnitResult.Failure,
        _ => JUnitResult.Error,
    };

    private static string Describe(FailedRun run) =>
        $"{run.Headline}\n{string.Concat(run.Details.Select(line => $"  {line}\n"))}{run.Repeat}";
}
