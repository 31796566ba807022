namespace Ocf.Scenarios;

/// <summary>
/// Checks that the history of a workload's clients is linearizable. It does so only at the end of the run, because a
/// later operation may explain an earlier result.
/// </summary>
internal sealed class HistoryTracker(Scenario scenario, Claim claim, ClaimJudge judge) : ClaimTracker(scenario, claim)
{
    private readonly string _workload = scenario.Workloads[claim.Workload].Id;

    public override bool IsDecided => true;

    public override TimeSpan? NextDeadline => null;

    public override void Observe(TimeSpan now, IFacts facts)
    {
    }

    public override void OnStepStarted(int step, TimeSpan now)
    {
    }

    public override void OnStepFinished(int step, TimeSpan now)
    {
    }

    public override ClaimResult Finish(TimeSpan now)
    {
        var history = judge.Histories.FirstOrDefault(each => each.Workload == _workload)?.History;
        var answeredCount = history?.Operations.Count(operation => operation.IsOk) ?? 0;
        if (history is null || answeredCount == 0) return CreateUndecidedResult(now, "no operation was ever answered");
        // Worst is the most serious problem that the checker has found; null if the history is linearizable.
        var worstProblem = new LinearizabilityChecker(RegisterModel.Kind).Check(history).Worst;
        if (worstProblem is null)
            return CreateHeldResult(now, $"{answeredCount} of {history.Operations.Count} operations were answered");
        if (worstProblem.Verdict == Verdict.Undecided) return CreateUndecidedResult(now, worstProblem.Explanation);
        // Date the failure at the completion of the operation that cannot be linearized (Misfit), in nanoseconds.
        var at = new TimeSpan((worstProblem.Misfit?.Completion?.Time ?? 0) / TimeSpan.NanosecondsPerTick);
        return new ClaimResult(Claim, Verdict.Failed, FailureKind.Safety, at, worstProblem.Explanation, Seen: false);
    }
}
