using Ocf.Changes;

namespace Ocf.Cli;

/// <summary>Sends the one request that adds or removes a node, or replaces the key, and reports the answer.</summary>
internal sealed class ProcedureClient(RunningCluster cluster, ProcedureGoal goal, bool isForced)
{
    public static string Describe(Objection objection) =>
        $"{(objection.CanBeForced ? "only with --force" : "refused")}: {objection.Why}";

    /// <summary>Returns the exit code for a request that was not carried out.</summary>
    public static int ExitCodeOf(ChangeOutcome outcome) => outcome switch
    {
        ChangeOutcome.Unknown => ExitCode.Indeterminate,
        ChangeOutcome.Invalid => ExitCode.NoSuchObject,
        _ => ExitCode.Unsatisfied,
    };

    /// <summary>Does a dry run, and returns its answer even if that is a refusal.</summary>
    public Task<ChangeDecided> CheckAsync() => SendAsync(isDryRun: true);

    /// <summary>Sends the request. Throws unless the procedure is done or, for a dry run, would be accepted.</summary>
    public async Task<ChangeDecided> RunAsync(bool isDryRun = false)
    {
        var decision = await SendAsync(isDryRun);
        var reasons = decision.Objections.Where(IsBlocking).ToList();
        return decision.Outcome switch
        {
            ChangeOutcome.Committed or ChangeOutcome.Unchanged or ChangeOutcome.Acceptable => decision,
            ChangeOutcome.Unknown => throw new CommandFailure(
                cluster.IsOverdue ? ExitCode.Timeout : ExitCode.Indeterminate,
                $"{goal.Command} is not finished: {string.Join("; ", reasons.Select(each => each.Why))}"),
            _ => throw new CommandFailure(
                ExitCode.Unsatisfied, string.Join("\nocf: ", reasons.Select(Describe).Append("nothing was changed"))),
        };
    }

    /// <summary>Returns whether the objection blocks the procedure, given the use of <c>--force</c>.</summary>
    public bool IsBlocking(Objection objection) => !objection.CanBeForced || !isForced;

    private Task<ChangeDecided> SendAsync(bool isDryRun) =>
        cluster.Client.Configuration.RunProcedureAsync(
            new RunProcedure(goal, cluster.RemainingTime, isForced, isDryRun), cluster.Stop);
}
