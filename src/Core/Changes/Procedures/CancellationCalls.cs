using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Serves the <see cref="CancelProcedure"/> requests of this node's clients. It only marks the procedure as cancelled.
/// The driver ends it, because only the driver knows whether a revision is about to enter the log.
/// </summary>
internal sealed class CancellationCalls(ChangeContext context, RevisionFollower follower, ProcedureDriver driver)
{
    private readonly List<Call> _calls = [];

    public int Count => _calls.Count;

    public void Step(in Input input, Effects effects)
    {
        if (input.Event is CancelProcedure request) OnRequest(request, effects);
        if (input.Event is not ChangeTimer timer || _calls.Find(each => each.Timer == timer.Id) is not { } call) return;
        End(call, Answer(ChangeOutcome.Unknown, $"timed out: '{call.Goal.Command}' has not ended yet"), effects);
    }

    public void Advance(Effects effects)
    {
        if (_calls.Count == 0) return;
        foreach (var call in _calls.ToArray())
            if (Serve(call, effects) is { } answer)
                End(call, answer, effects);
    }

    private void OnRequest(CancelProcedure request, Effects effects)
    {
        var answer = ChangeQueue.RefusalOf(context, request.Timeout, Count) ?? FindClusterRefusal();
        if (answer is not null || driver.Last is not { IsOpen: true } open)
        {
            effects.Answer(request.Call, answer ?? Answer(ChangeOutcome.Unchanged, "no procedure is under way"));
            return;
        }

        _calls.Add(new Call(request, open.Goal, context.NextId()));
        effects.After(request.Timeout, new ChangeTimer(_calls[^1].Timer));
    }

    /// <summary>Returns the refusal if the cluster cannot cancel anything now; else null.</summary>
    private ChangeDecided? FindClusterRefusal()
    {
        if (!context.IsQuorate) return Answer(ChangeOutcome.Unavailable, "this node has no quorum; see 'ocf status'");
        if (context.Level < FeatureLevel.Cancellations)
            return Answer(ChangeOutcome.Refused, $"that needs protocol level {FeatureLevel.Cancellations}");
        return null;
    }

    /// <summary>Advances one cancellation. Returns its answer, or null while it must wait.</summary>
    private ChangeDecided? Serve(Call call, Effects effects)
    {
        var command = call.Goal.Command;
        if (driver.Last is not { } last || last.Goal != call.Goal)
            return Answer(ChangeOutcome.Unknown, $"another procedure has followed '{command}'; see 'ocf status'");
        if (last.State == ProcedureState.Done) return Answer(ChangeOutcome.Refused, $"'{command}' has finished");
        if (!last.IsOpen) return Answer(ChangeOutcome.Committed, $"'{command}' is cancelled{Aftermath(call.Goal)}");
        if (follower.Running is null || !follower.IsAtRest) return null;
        if (!driver.CanCancel)
            return Answer(ChangeOutcome.Refused, $"'{command}' has changed the configuration, and has to finish");
        if (call.Request.IsDryRun) return Answer(ChangeOutcome.Acceptable, $"'{command}' would be cancelled");
        if (!last.IsCancelled && !driver.IsStoring && context.IsCurrent)
            driver.Store(last with { IsCancelled = true }, effects);
        return null;
    }

    private static string Aftermath(ProcedureGoal goal) =>
        goal.Kind == ProcedureKind.RemoveNode ? $"; start {goal.Name} again if it has left" : "";

    private void End(Call call, ChangeDecided answer, Effects effects)
    {
        _calls.Remove(call);
        effects.Answer(call.Request.Call, answer);
    }

    private ChangeDecided Answer(ChangeOutcome outcome, string text) =>
        new(outcome, context.Revision, [new Objection(text)], RestartsFor: [], Reloadable: []);

    private sealed record Call(CancelProcedure Request, ProcedureGoal Goal, long Timer);
}
