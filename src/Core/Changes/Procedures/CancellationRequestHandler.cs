using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Serves the <see cref="CancelProcedure"/> requests of this node's clients. A procedure is a change of several steps,
/// such as removing a node. This class only marks the procedure as cancelled, and waits for its end. The member that
/// runs the steps (the driver) ends it, because only that member knows whether a revision is about to enter the log.
/// </summary>
internal sealed class CancellationRequestHandler(
    ChangeContext context, RevisionFollower follower, ProcedureDriver driver)
{
    private readonly List<Call> _pendingCancellations = [];

    public int Count => _pendingCancellations.Count;

    public void Step(in Input input, Effects effects)
    {
        if (input.Event is CancelProcedure request) OnRequest(request, effects);
        if (input.Event is ChangeTimer timer) OnTimeout(timer, effects);
    }

    private void OnTimeout(ChangeTimer timer, Effects effects)
    {
        if (_pendingCancellations.Find(each => each.TimerId == timer.Id) is not { } cancellation) return;
        var answer = CreateAnswer(ChangeOutcome.Unknown, $"timed out: '{cancellation.Goal.Command}' has not ended yet");
        CompleteCancellation(cancellation, answer, effects);
    }

    /// <summary>Advances every pending cancellation, and answers those whose outcome is now known.</summary>
    public void Advance(Effects effects)
    {
        if (_pendingCancellations.Count == 0) return;
        foreach (var cancellation in _pendingCancellations.ToArray())
            if (AdvanceCancellation(cancellation, effects) is { } answer)
                CompleteCancellation(cancellation, answer, effects);
    }

    private void OnRequest(CancelProcedure request, Effects effects)
    {
        var refusal = ChangeQueue.FindRefusal(context, request.Timeout, Count) ?? FindClusterRefusal();
        if (refusal is not null || driver.LatestProcedure is not { IsOpen: true } openProcedure)
        {
            effects.Answer(request.Call, refusal ?? CreateAnswer(ChangeOutcome.Unchanged, "no procedure is under way"));
            return;
        }

        _pendingCancellations.Add(new Call(request, openProcedure.Goal, context.NextId()));
        effects.After(request.Timeout, new ChangeTimer(_pendingCancellations[^1].TimerId));
    }

    /// <summary>Returns the refusal if the cluster cannot cancel anything now; else null.</summary>
    private ChangeDecided? FindClusterRefusal()
    {
        if (!context.IsQuorate)
            return CreateAnswer(ChangeOutcome.Unavailable, "this node has no quorum; see 'ocf status'");
        if (context.Level < FeatureLevel.Cancellations)
            return CreateAnswer(ChangeOutcome.Refused, $"that needs protocol level {FeatureLevel.Cancellations}");
        return null;
    }

    /// <summary>Advances one cancellation. Returns its answer, or null while it must wait.</summary>
    private ChangeDecided? AdvanceCancellation(Call cancellation, Effects effects)
    {
        var command = cancellation.Goal.Command;
        if (driver.LatestProcedure is not { } procedure || procedure.Goal != cancellation.Goal)
            return CreateAnswer(ChangeOutcome.Unknown, $"another procedure has followed '{command}'; see 'ocf status'");
        if (procedure.State == ProcedureState.Done)
            return CreateAnswer(ChangeOutcome.Refused, $"'{command}' has finished");
        // The procedure has ended without finishing, so the cancellation has succeeded.
        if (!procedure.IsOpen)
            return CreateAnswer(
                ChangeOutcome.Committed, $"'{command}' is cancelled{GetFollowUpAdvice(cancellation.Goal)}");
        // CanCancel depends on the running file, so wait until that file is read and no revision is being applied.
        if (follower.RunningFile is null || !follower.IsIdleOrAwaitingRemoval) return null;
        if (!driver.CanCancel)
            return CreateAnswer(ChangeOutcome.Refused, $"'{command}' has changed the configuration, and has to finish");
        if (cancellation.Request.IsDryRun)
            return CreateAnswer(ChangeOutcome.Acceptable, $"'{command}' would be cancelled");
        // Store the mark unless it is there already, or cannot be written yet. Then wait for the driver to act on it.
        if (!procedure.IsCancelled && !driver.IsStoring && context.IsStateCurrent)
            driver.Store(procedure with { IsCancelled = true }, effects);
        return null;
    }

    private static string GetFollowUpAdvice(ProcedureGoal goal) =>
        goal.Kind == ProcedureKind.RemoveNode ? $"; start {goal.Name} again if it has left" : "";

    private void CompleteCancellation(Call cancellation, ChangeDecided answer, Effects effects)
    {
        _pendingCancellations.Remove(cancellation);
        effects.Answer(cancellation.Request.Call, answer);
    }

    private ChangeDecided CreateAnswer(ChangeOutcome outcome, string text) =>
        new(outcome, context.Revision, [new Objection(text)], RestartsFor: [], Reloadable: []);

    /// <summary>An unanswered request, with the goal of the procedure that was open when it arrived.</summary>
    private sealed record Call(CancelProcedure Request, ProcedureGoal Goal, long TimerId);
}
