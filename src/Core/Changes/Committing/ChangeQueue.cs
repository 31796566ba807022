using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Processes the configuration changes requested by this node's clients and procedures, one at a time. A procedure is a
/// change of several steps, such as adding a node. The first change in the queue gets one <see cref="ChangeAttempt"/>
/// after another, until an attempt decides it or its timeout expires.
/// </summary>
internal sealed class ChangeQueue(ChangeContext context, RevisionFollower follower, NodeStageTracker stages)
{
    /// <summary>The most requests of each kind that wait at one node.</summary>
    public const int MaxQueuedRequests = 64;

    private readonly List<Waiting> _changes = [];

    // The current attempt to commit the first change in the queue.
    private ChangeAttempt? _attempt;

    // Whether an attempt of the first change may have committed it without learning the outcome.
    private bool _mayHaveCommitted;

    // The device correction that was last reported to fencing, or null. A device correction is the running
    // configuration with the fence device settings of a file that cannot be committed until a peer is fenced.
    private ClusterConfiguration? _reportedCorrection;

    public int Count => _changes.Count;

    /// <summary>Returns the refusal for a request that cannot be queued on this node, or null if it can be.</summary>
    public static ChangeDecided? FindRefusal(ChangeContext context, TimeSpan timeout, int queuedCount)
    {
        if (context.IsRemote)
            return CreateFailure(context, ChangeOutcome.Refused, "a remote node only runs resources: ask on a member");
        if (queuedCount >= MaxQueuedRequests)
            return CreateFailure(
                context, ChangeOutcome.Unavailable, $"{MaxQueuedRequests} changes wait at this node; try again");
        if (timeout <= TimeSpan.Zero || timeout > ChangeState.MaxPatience)
            return CreateFailure(context, ChangeOutcome.Invalid, "the timeout must be above zero, and at most an hour");
        return null;
    }

    /// <summary>Queues a change and starts its timeout, or refuses it at once.</summary>
    /// <param name="onDecided">If given, receives the answer instead of the client.</param>
    public void Add(ChangeConfiguration request, Effects effects, Action<ChangeDecided>? onDecided = null)
    {
        var change = new Waiting(context.NextId(), context.View?.Id, request, onDecided);
        if (FindRefusal(context, request.Timeout, Count) is { } refusal)
        {
            change.SendAnswer(refusal, effects);
            return;
        }

        _changes.Add(change);
        effects.After(request.Timeout, new ChangeTimer(change.TimerId));
    }

    public void Step(in Input input, Effects effects)
    {
        _attempt?.StepPeerChecks(input, effects);
        switch (input.Event)
        {
            case ChangeConfiguration request:
                Add(request, effects);
                break;
            // Purpose is the object that issued the command, so results for earlier attempts are ignored.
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
        _mayHaveCommitted |= attempt.MayHaveCommitted && done.Result.Outcome == StateOutcome.Unknown;
        attempt.OnCommandDone(done, effects);
    }

    /// <summary>Works on the changes in order, until one has to wait or the queue is empty.</summary>
    public void Advance(Effects effects)
    {
        while (_changes is [var first, ..])
        {
            _attempt?.Advance(effects);
            if (_attempt is null or { IsInvalidated: true })
            {
                // Fail a step of a procedure instead of retrying it, or starting it in a later view. In that view
                // another member may be driving the procedure, and may already have ended it.
                var isRetry = _attempt is not null;
                var hasViewChanged = first.ArrivalView != context.View?.Id;
                if (first.Request.IsProcedureStep && (isRetry || hasViewChanged))
                {
                    CompleteChange(
                        index: 0,
                        CreateFailure(context, ChangeOutcome.Unknown, "the members or the file have changed"),
                        effects);
                    continue;
                }

                _attempt = new ChangeAttempt(context, follower, stages, first.Request);
                _attempt.Begin(effects);
            }

            if (_attempt.Answer is not { } answer) break;
            // If an earlier attempt may have committed the change, a refusal by this attempt proves nothing.
            if (_mayHaveCommitted && answer.Outcome is not (ChangeOutcome.Committed or ChangeOutcome.Unchanged))
                answer = answer with { Outcome = ChangeOutcome.Unknown };
            CompleteChange(index: 0, answer, effects);
        }

        ReportCorrection(effects);
    }

    private static ChangeDecided CreateFailure(ChangeContext context, ChangeOutcome outcome, string reason) =>
        new(outcome, context.Revision, [new Objection(reason)], RestartsFor: [], Reloadable: []);

    private void OnTimer(long id, Effects effects)
    {
        var index = _changes.FindIndex(each => each.TimerId == id);
        if (index < 0) return;
        var attempt = index == 0 ? _attempt : null;
        var isOutcomeUnknown = attempt is not null && (_mayHaveCommitted || attempt.MayHaveCommitted);
        var reason = $"timed out: {attempt?.WaitReason ?? "earlier changes are under way"}";
        CompleteChange(index,
            CreateFailure(context, isOutcomeUnknown ? ChangeOutcome.Unknown : ChangeOutcome.Unavailable, reason),
            effects);
    }

    /// <summary>
    /// Reports the current attempt's device correction to fencing. A correction ends with its attempt, so a failed
    /// change leaves nothing behind.
    /// </summary>
    private void ReportCorrection(Effects effects)
    {
        if (ReferenceEquals(_reportedCorrection, _attempt?.DeviceCorrectedConfiguration)) return;
        _reportedCorrection = _attempt?.DeviceCorrectedConfiguration;
        if (_reportedCorrection is not null)
            effects.Raise(new RevisionProgress("a change waits for fencing, which uses its device settings meanwhile"));
        effects.Raise(new DevicesCorrected(_reportedCorrection));
    }

    private void CompleteChange(int index, ChangeDecided answer, Effects effects)
    {
        _changes[index].SendAnswer(answer, effects);
        _changes.RemoveAt(index);
        if (index == 0)
        {
            _attempt = null;
            _mayHaveCommitted = false;
        }
    }

    /// <summary>A queued request, with the id of its timeout timer and the view in which it arrived.</summary>
    private sealed record Waiting(
        long TimerId, ViewId? ArrivalView, ChangeConfiguration Request, Action<ChangeDecided>? OnDecided)
    {
        public void SendAnswer(ChangeDecided answer, Effects effects)
        {
            if (OnDecided is null) effects.Answer(Request.Call, answer);
            else OnDecided(answer);
        }
    }
}
