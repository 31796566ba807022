using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>One check in a SARIF report. It always produces a rule, and also a result if it did not hold.</summary>
/// <param name="Rule">The id of the SARIF rule.</param>
/// <param name="Line">The line of the claim, or 1 for a check that applies to every scenario.</param>
/// <param name="Why">The causal chain and the active faults of the first failed run; null if there are none.</param>
/// <param name="RepeatCommand">The command line that repeats the run.</param>
internal sealed record SarifFinding(
    string Rule, string Title, string Help, int Line, Verdict Verdict, string Message, Why? Why, string RepeatCommand)
{
    /// <summary>
    /// Lists the checks of a scenario: its claims, its limits (bounds on a metric), its remarks (notes that the runs
    /// lack some expected evidence, which fail only under <c>--strict</c>), and one check that the runs were
    /// deterministic and hit no bug in Ocf.
    /// </summary>
    public static IEnumerable<SarifFinding> ListFor(ScenarioReport scenario)
    {
        foreach (var claim in scenario.Claims)
        {
            var firstFailure = claim.Failures.FirstOrDefault();
            yield return new SarifFinding(
                $"OCF/{claim.Id}",
                $"{claim.Kind}: {claim.Text}",
                ClaimHelp.HelpFor(claim, scenario.Testbed),
                Math.Max(1, claim.Line),
                // An unseen claim is a "sometimes" claim that no seed has satisfied yet. Other seeds still may.
                claim.IsUnseen ? Verdict.Held : claim.Verdict,
                Describe(claim, firstFailure),
                firstFailure?.Why,
                firstFailure?.Repeat ?? scenario.Repeat);
        }

        foreach (var limit in scenario.Limits)
            yield return new SarifFinding(
                $"OCF/limit/{limit.Limit.Metric}",
                $"limit: {string.Join(", ", limit.Limit.Bounds.Select(bound => $"{limit.Limit.Metric} {bound.Text}"))}",
                "The number, over all seeds, must keep within its bound.",
                limit.Limit.Line,
                // A metric that was never measured is not reported as a failure.
                limit.Actual is null ? Verdict.Held : limit.Verdict,
                limit.Explanation,
                Why: null,
                scenario.Repeat);

        foreach (var remark in scenario.Remarks.Where(_ => scenario.RemarksFail))
            yield return new SarifFinding(
                $"OCF/{remark.KindName}/{remark.Remark.Subject}",
                $"remark: {remark.KindName}",
                "The runs lack evidence that the scenario suggests, and --strict does not accept that.",
                Math.Max(1, remark.Remark.Line),
                Verdict.Failed,
                remark.Remark.Text,
                Why: null,
                scenario.Repeat);

        var isSound = scenario.Verdict is not (RunVerdict.Nondeterministic or RunVerdict.Bug);
        yield return new SarifFinding(
            "OCF/sound",
            "the same seed gives the same run, and Ocf itself does not break",
            "Something is wrong with Ocf, not with the scenario.",
            Line: 1,
            isSound ? Verdict.Held : Verdict.Failed,
            isSound ? "" : scenario.Note,
            Why: null,
            scenario.Repeat);
    }

    private static string Describe(ClaimReport claim, FailedRun? firstFailure)
    {
        if (firstFailure is null) return claim.Verdict == Verdict.Held ? "" : $"'{claim.Text}' came true in no run";
        var more = claim.FailureCount > 1 ? $" (and in {HumanFormat.Count(claim.FailureCount - 1, "more run")})" : "";
        return $"{firstFailure.Headline}{more}";
    }
}
