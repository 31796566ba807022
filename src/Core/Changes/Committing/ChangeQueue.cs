using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Processes the configuration changes requested by this node's clients and procedures, one at a time.
/// </summary>
internal sealed class ChangeQueue(ChangeContext context, RevisionFollower follower, NodeStages stages)
{
    /// <summary>The most requests of each kind that wait at one node.</summary>
    public const int MaxWaiting = 64;

    private readonly List<Waiting> _changes = [];

    // The current attempt to commit the first change in the queue.
    private ChangeAttempt? _attempt;

    // Whether an attempt of the first change may have committed it without learning the outcome.
    private bool _isInDoubt;

    // The device correction that fencing was last told to use, or null.
    private ClusterConfiguration? _correction;

    public int Count => _changes.Count;

    /// <summary>Returns the refusal for a request that cannot be queued on this node, or null if it can be.</summary>
    public static ChangeDecided? RefusalOf(ChangeContext node, TimeSpan timeout, int waiting)
    {
        if (node.IsRemote)
            return Failure(node, ChangeOutcome.Refused, "a remote node only runs resources: ask on a member");
        if (waiting >= MaxWaiting)
            return Failure(node, ChangeOutcome.Unavailable, $"{MaxWaiting} changes wait at this node; try again");
        if (timeout <= TimeSpan.Zero || timeout > ChangeState.MaxPatience)
            return Failure(node, ChangeOutcome.Invalid, "the timeout must be above zero, and at most an hour");
        return null;
    }

    /// <summary>Queues a change and starts its timeout, or refuses it at once.</summary>
    /// <param name="then">If given, receives the answer instead of the client.</param>
    public void Add(ChangeConfiguration request, Effects effects, Action<ChangeDecided>? then = null)
    {
        var change = new Waiting(context.NextId(), context.View?.Id, request, then);
        if (RefusalOf(context, request.Timeout, Count) is { } refusal)
        {
            change.Answer(refusal, effects);
            return;
        }

        _changes.Add(change);
        effects.After(request.Timeout, new ChangeTimer(change.Timer));
    }

    public void Step(in Input input, Effects effects)
    {
        _attempt?.StepTrials(input, effects);
        switch (input.Event)
        {
            case ChangeConfiguration request:
                Add(request, effects);
                break;
            case ComponentCommandDone done when done.Purpose == _attempt:
                OnCommandDone(done, _attempt, effects);
                break;
            case Reply reply:
                _attempt?.OnReply(reply, effects);
                break;
            case ChangeTimer timer:
                OnTimer(timer.Id, effects);
                break;
        }
    }

    private void OnCommandDone(ComponentCommandDone done, ChangeAttempt attempt, Effects effects)
    {
        _isInDoubt |= attempt.MayHaveCommitted && done.Result.Outcome == StateOutcome.Unknown;
        attempt.OnCommandDone(done, effects);
    }

    /// <summary>Works on the changes in order, until one has to wait or the queue is empty.</summary>
    public void Advance(Effects effects)
    {
        while (_changes is [var first, ..])
        {
            _attempt?.Advance(effects);
            if (_attempt is null or { IsVoid: true })
            {
                // A step of a procedure is not retried, and does not start in a later view, because another member may
                // drive the procedure in that view and may have ended it.
                if (first.Request.IsOfProcedure && (_attempt is not null || first.View != context.View?.Id))
                {
                    End(
                        index: 0,
                        Failure(context, ChangeOutcome.Unknown, "the members or the file have changed"),
                        effects);
                    continue;
                }

                _attempt = new ChangeAttempt(context, follower, stages, first.Request);
                _attempt.Begin(effects);
            }

            if (_attempt.Answer is not { } answer) break;
            if (_isInDoubt && answer.Outcome is not (ChangeOutcome.Committed or ChangeOutcome.Unchanged))
                answer = answer with { Outcome = ChangeOutcome.Unknown };
            End(index: 0, answer, effects);
        }

        ReportCorrection(effects);
    }

    private static ChangeDecided Failure(ChangeContext node, ChangeOutcome outcome, string why) =>
        new(outcome, node.Revision, [new Objection(why)], RestartsFor: [], Reloadable: []);

    private void OnTimer(long id, Effects effects)
    {
        var index = _changes.FindIndex(each => each.Timer == id);
        if (index < 0) return;
        var attempt = index == 0 ? _attempt : null;
        var isUnknown = attempt is not null && (_isInDoubt || attempt.MayHaveCommitted);
        var why = $"timed out: {attempt?.Delay ?? "earlier changes are under way"}";
        End(index, Failure(context, isUnknown ? ChangeOutcome.Unknown : ChangeOutcome.Unavailable, why), effects);
    }

    /// <summary>
    /// Reports the current attempt's device correction to fencing. A correction ends with its attempt, so a failed
    /// change leaves nothing behind.
    /// </summary>
    private void ReportCorrection(Effects effects)
    {
        if (ReferenceEquals(_correction, _attempt?.Correction)) return;
        _correction = _attempt?.Correction;
        if (_correction is not null)
            effects.Raise(new RevisionProgress("a change waits for fencing, which uses its device settings meanwhile"));
        effects.Raise(new DevicesCorrected(_correction));
    }

    private void End(int index, ChangeDecided answer, Effects effects)
    {
        _changes[index].Answer(answer, effects);
        _changes.RemoveAt(index);
        if (index == 0)
        {
            _attempt = null;
            _isInDoubt = false;
        }
    }

    /// <summary>A queued request, with the id of its timeout timer and the view in which it arrived.</summary>
    private sealed record Waiting(long Timer, ViewId? View, ChangeConfiguration Request, Action<ChangeDecided>? Then)
    {
        public void Answer(ChangeDecided answer, Effects effects)
        {
            if (Then is null) effects.Answer(Request.Call, answer);
            else Then(answer);
        }
    }
}
