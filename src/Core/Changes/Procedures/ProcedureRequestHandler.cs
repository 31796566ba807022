using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Serves the <see cref="RunProcedure"/> requests of this node's clients. A request waits for the running procedure and
/// is checked only afterwards, because two removals that are each safe could together cost the quorum
/// (scenario `two-removals-take-turns`).
/// </summary>
/// <remarks>
/// A procedure is a change of several steps, such as removing a node. The <see cref="ProcedureDriver"/> runs one at a
/// time, in attempts called "rounds". A client's call passes through these phases:
/// <list type="number">
/// <item>It waits until no other procedure is running.</item>
/// <item>It checks its procedure in a round that changes nothing.</item>
/// <item>It stores the procedure in the replicated log, for the driver to run.</item>
/// <item>It "follows" the procedure: it waits for the end, and answers with the result.</item>
/// </list>
/// A call that finds the same procedure running already goes straight to the last phase.
/// </remarks>
internal sealed class ProcedureRequestHandler(ChangeContext context, ProcedureDriver driver)
{
    private readonly List<Call> _calls = [];

    // Zero while the timer is not running.
    private long _timerId;

    public int Count => _calls.Count;

    public void Step(in Input input, Effects effects)
    {
        if (input.Event is RunProcedure request) OnRequest(input.Now, request, effects);
        foreach (var call in _calls) call.CheckRound?.Handle(input.Event);
        if (input.Event is not ChangeTimer timer || timer.Id != _timerId) return;
        // Discard the finished checks at each tick of the timer, so that waiting requests are checked again.
        _timerId = 0;
        foreach (var call in _calls.Where(each => each.CheckRound?.Result is not null)) call.CheckRound = null;
    }

    /// <summary>
    /// Drops the request of a client that has gone, if it is still waiting for another procedure. No status shows such
    /// a request, so it must not begin later.
    /// </summary>
    public void WithdrawCall(ClientCall endedCall)
    {
        if (_calls.Count > 0 && driver.LatestProcedure?.State == ProcedureState.Running)
            _calls.RemoveAll(each => each.Request.Call == endedCall && !each.WasSubmitted && !each.IsFollowing);
    }

    public void Advance(Instant now, Effects effects)
    {
        foreach (var call in _calls.ToArray())
        {
            var answer = AdvanceCall(call, effects);
            if (answer is null && now >= call.Deadline) answer = CreateTimeoutAnswer(call);
            if (answer is null) continue;
            effects.Answer(call.Request.Call, answer);
            _calls.Remove(call);
        }

        if (_calls.Count == 0 || _timerId != 0) return;
        _timerId = context.NextId();
        effects.After(context.Configuration.Timing.Heartbeat, new ChangeTimer(_timerId));
    }

    private void OnRequest(Instant now, RunProcedure request, Effects effects)
    {
        var refusal = ChangeQueue.FindRefusal(context, request.Timeout, _calls.Count);
        if (refusal is null && !context.IsQuorate)
            refusal = CreateAnswer(ChangeOutcome.Unavailable, [new("this node has no quorum; see 'ocf status'")]);
        if (refusal is null) _calls.Add(new Call(request, now + request.Timeout));
        else effects.Answer(request.Call, refusal);
    }

    /// <summary>
    /// Whether the procedure is the one that the call requests, so that the call can wait for its result.
    /// </summary>
    private static bool IsRequestedBy(Call call, Procedure? procedure)
    {
        var request = call.Request;
        if (procedure is null || procedure.Goal != request.Goal || request.IsDryRun) return false;
        // A cancelled procedure serves only the calls that followed it before the cancellation.
        var wasCancelledBeforeCall = procedure.IsCancelled && !call.IsFollowing;
        var lacksForce = request.IsForced && !procedure.IsForced;
        return !wasCancelledBeforeCall && !lacksForce;
    }

    /// <summary>
    /// Advances one call: it follows a running procedure with the same goal, or else waits for its turn, checks its own
    /// procedure and stores it. Returns the answer, or null while the call must wait.
    /// </summary>
    private ChangeDecided? AdvanceCall(Call call, Effects effects)
    {
        var request = call.Request;
        var latestProcedure = driver.LatestProcedure;
        var isAnyRunning = latestProcedure is { State: ProcedureState.Running };
        // A call begins to follow a procedure only while that is running, and then follows it to its end.
        call.IsFollowing = IsRequestedBy(call, latestProcedure) && (call.IsFollowing || isAnyRunning);
        call.HasEverFollowed |= call.IsFollowing;
        if (call.IsFollowing && latestProcedure is not null)
            return latestProcedure.IsOpen ? null : CreateFinalAnswer(latestProcedure);
        var mustWaitForTurn = isAnyRunning || driver.IsStoring;
        if (mustWaitForTurn || !context.IsQuorate) return null;

        var procedure = CreateProcedure(request);
        if (call.CheckRound is null or { IsOutdated: true } || !ReferenceEquals(call.ProcedureAtCheck, latestProcedure))
        {
            // A round that is given the node's components (Host.Stack) only checks the procedure, and changes nothing.
            call.CheckRound = driver.CreateRound(procedure, request.Host.Stack);
            call.ProcedureAtCheck = latestProcedure;
        }
        // A check that has ended was handled in an earlier step. It is repeated once the timer has discarded it.
        if (call.CheckRound.Result is not null) return null;
        call.CheckRound.Advance(effects);
        if (call.CheckRound.Result is not { } checkResult) return null;

        call.Remarks = call.CheckRound.Remarks;
        // The result Again asks for another check later. Reached means that the goal is met, so nothing is left to do.
        if (checkResult == RoundResult.Again) return null;
        if (checkResult == RoundResult.Reached) return CreateAnswer(ChangeOutcome.Unchanged, objections: []);
        // Refused promises that nothing was done. A procedure that the call followed earlier may have done something.
        if (checkResult != RoundResult.Acceptable)
            return CreateAnswer(call.HasEverFollowed ? ChangeOutcome.Unknown : ChangeOutcome.Refused, call.Remarks);
        if (request.IsDryRun) return CreateAnswer(ChangeOutcome.Acceptable, call.Remarks);
        SubmitProcedure(call, procedure, effects);
        return null;
    }

    private Procedure CreateProcedure(RunProcedure request)
    {
        // The procedure gets 7/8 of the timeout, so that the driver's reasons for giving up still reach the client.
        var procedureTimeout = new TimeSpan(request.Timeout.Ticks - request.Timeout.Ticks / 8);
        return new Procedure(
            request.Goal,
            procedureTimeout,
            request.IsForced,
            request.By,
            request.Author,
            context.Self,
            context.GenerationNumber,
            context.Revision,
            ProcedureState.Running,
            Remarks: [],
            Number: context.Level >= FeatureLevel.RefusedRotations ? (driver.LatestProcedure?.Number ?? 0) + 1 : 0,
            DefersVote: NodeAdditionRound.MustDeferVote(context, request.Goal, driver.LatestProcedure),
            OwedVotes: NodeAdditionRound.FindNodesOwedVote(context.Configuration, driver.LatestProcedure));
    }

    /// <summary>Hands a procedure that has passed its check to the driver.</summary>
    private void SubmitProcedure(Call call, Procedure procedure, Effects effects)
    {
        driver.Store(procedure, effects);
        call.WasSubmitted = true;
        // Normally the driver is now writing to the log, and the call follows the procedure once it appears there. If
        // the driver is not writing, it keeps the procedure only in memory and has begun it, so follow it at once.
        call.IsFollowing = !driver.IsStoring;
        call.Remarks = [];
    }

    private static ChangeDecided CreateFinalAnswer(Procedure ended)
    {
        var outcome = ended.State switch
        {
            ProcedureState.Done => ChangeOutcome.Committed,
            ProcedureState.Refused => ChangeOutcome.Refused,
            _ => ChangeOutcome.Unknown,
        };
        var objections = ended.Remarks;
        if (ended.State == ProcedureState.Abandoned)
            objections =
                [new($"the removal was given up; start {ended.Goal.Name} again if it has left"), .. ended.Remarks];
        return new(outcome, ended.Revision, objections, RestartsFor: [], Reloadable: []);
    }

    private ChangeDecided CreateTimeoutAnswer(Call call)
    {
        string reason;
        if (call.IsFollowing) reason = "the cluster goes on with it";
        else if (driver.LatestProcedure is { State: ProcedureState.Running } other)
            reason = $"'{other.Goal.Command}' is under way";
        else reason = "a quorum or a member has not answered";
        var outcome = call.WasSubmitted || call.HasEverFollowed ? ChangeOutcome.Unknown : ChangeOutcome.Unavailable;
        var remarks = call.Remarks;
        if (call.IsFollowing) remarks = driver.LatestProcedure?.Remarks ?? [];
        return CreateAnswer(outcome, [new($"timed out: {reason}"), .. remarks]);
    }

    private ChangeDecided CreateAnswer(ChangeOutcome outcome, IReadOnlyList<Objection> objections) => new(
        outcome,
        context.Revision,
        [.. objections.OrderBy(each => each.CanBeForced).Take(ChangeDecided.MaxListed)],
        RestartsFor: [],
        Reloadable: []);

    /// <summary>A client's request that has not been answered yet.</summary>
    private sealed class Call(RunProcedure request, Instant deadline)
    {
        public RunProcedure Request => request;

        public Instant Deadline => deadline;

        /// <summary>The round that checks the requested procedure without changing anything.</summary>
        public ProcedureRound? CheckRound { get; set; }

        /// <summary>
        /// The driver's latest procedure when the check began. The check is repeated if that procedure has changed.
        /// </summary>
        public Procedure? ProcedureAtCheck { get; set; }

        /// <summary>The remarks of the last completed check.</summary>
        public IReadOnlyList<Objection> Remarks { get; set; } = [];

        /// <summary>Whether the procedure was submitted to the log, which may have dropped it.</summary>
        public bool WasSubmitted { get; set; }

        /// <summary>Whether the latest procedure is the one that this call requested.</summary>
        public bool IsFollowing { get; set; }

        /// <summary>
        /// Whether the call has ever followed a procedure, so that it cannot report that nothing was done.
        /// </summary>
        public bool HasEverFollowed { get; set; }
    }
}
