using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Serves the <see cref="RunProcedure"/> requests of this node's clients. A request waits for the running procedure and
/// is checked only afterwards, because two removals that are each safe could together cost the quorum
/// (two-removals-take-turns).
/// </summary>
internal sealed class ProcedureCalls(ChangeContext context, ProcedureDriver driver)
{
    private readonly List<Call> _calls = [];
    private long _timer;

    public int Count => _calls.Count;

    public void Step(in Input input, Effects effects)
    {
        if (input.Event is RunProcedure request) OnRequest(input.Now, request, effects);
        foreach (var call in _calls) call.Check?.Handle(input.Event);
        if (input.Event is not ChangeTimer timer || timer.Id != _timer) return;
        // Discard the finished checks at each tick of the timer, so that waiting requests are checked again.
        _timer = 0;
        foreach (var call in _calls.Where(each => each.Check?.End is not null)) call.Check = null;
    }

    /// <summary>
    /// Drops the request of a client that has gone, if it is still waiting for another procedure. No status shows such
    /// a request, so it must not begin later.
    /// </summary>
    public void Withdraw(ClientCall ended)
    {
        if (_calls.Count > 0 && driver.Last?.State == ProcedureState.Running)
            _calls.RemoveAll(each => each.Request.Call == ended && !each.IsStored && !each.Follows);
    }

    public void Advance(Instant now, Effects effects)
    {
        foreach (var call in _calls.ToArray())
        {
            var answer = Serve(call, effects);
            if (answer is null && now >= call.Due) answer = TimeOut(call);
            if (answer is null) continue;
            effects.Answer(call.Request.Call, answer);
            _calls.Remove(call);
        }

        if (_calls.Count == 0 || _timer != 0) return;
        _timer = context.NextId();
        effects.After(context.Configuration.Timing.Heartbeat, new ChangeTimer(_timer));
    }

    private void OnRequest(Instant now, RunProcedure request, Effects effects)
    {
        var refusal = ChangeQueue.RefusalOf(context, request.Timeout, _calls.Count);
        if (refusal is null && !context.IsQuorate)
            refusal = Answer(ChangeOutcome.Unavailable, [new("this node has no quorum; see 'ocf status'")]);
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
        var wasCancelledBeforeCall = procedure.IsCancelled && !call.Follows;
        var lacksForce = request.IsForced && !procedure.IsForced;
        return !wasCancelledBeforeCall && !lacksForce;
    }

    /// <summary>
    /// Advances one call: it follows a running procedure with the same goal, or else waits for its turn, checks its own
    /// procedure and stores it. Returns the answer, or null while the call must wait.
    /// </summary>
    private ChangeDecided? Serve(Call call, Effects effects)
    {
        var request = call.Request;
        var last = driver.Last;
        var isSame = IsRequestedBy(call, last);
        call.Follows = isSame && (call.Follows || last?.State == ProcedureState.Running);
        call.MayHaveBegun |= call.Follows;
        if (call.Follows && last is not null) return last.IsOpen ? null : ResultOf(last);
        if (last?.State == ProcedureState.Running || driver.IsStoring || !context.IsQuorate) return null;

        // The procedure gets 7/8 of the timeout, so that the driver's reasons for giving up still reach the client.
        var procedure = new Procedure(
            request.Goal, new TimeSpan(request.Timeout.Ticks - request.Timeout.Ticks / 8), request.IsForced, request.By,
            request.Author,
            context.Self,
            context.GenerationNumber,
            context.Revision,
            ProcedureState.Running,
            Remarks: []);
        if (call.Check is null or { IsOutdated: true } || !ReferenceEquals(call.CheckedAfter, last))
        {
            call.Check = driver.RoundOf(procedure, request.Host.Stack);
            call.CheckedAfter = last;
        }
        if (call.Check.End is not null) return null;
        call.Check.Advance(effects);
        if (call.Check.End is not { } end) return null;
        call.Remarks = call.Check.Remarks;
        // Again means that the check is repeated later, and Reached that the goal holds already.
        if (end == RoundEnd.Again) return null;
        if (end == RoundEnd.Reached) return Answer(ChangeOutcome.Unchanged, objections: []);
        if (end != RoundEnd.Acceptable)
            return Answer(call.MayHaveBegun ? ChangeOutcome.Unknown : ChangeOutcome.Refused, call.Remarks);
        if (request.IsDryRun) return Answer(ChangeOutcome.Acceptable, call.Remarks);
        driver.Store(procedure, effects);
        call.IsStored = true;
        // A procedure that is kept only in memory is stored at once, so the call follows it from now on.
        call.Follows = !driver.IsStoring;
        call.Remarks = [];
        return null;
    }

    private static ChangeDecided ResultOf(Procedure ended)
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

    private ChangeDecided TimeOut(Call call)
    {
        string why;
        if (call.Follows) why = "the cluster goes on with it";
        else if (driver.Last is { State: ProcedureState.Running } other) why = $"'{other.Goal.Command}' is under way";
        else why = "a quorum or a member has not answered";
        return Answer(
            call.IsStored || call.MayHaveBegun ? ChangeOutcome.Unknown : ChangeOutcome.Unavailable,
            [new($"timed out: {why}"), .. call.Follows ? driver.Last?.Remarks ?? [] : call.Remarks]);
    }

    private ChangeDecided Answer(ChangeOutcome outcome, IReadOnlyList<Objection> objections) => new(
        outcome,
        context.Revision,
        [.. objections.OrderBy(each => each.CanBeForced).Take(ChangeDecided.MaxListed)],
        RestartsFor: [],
        Reloadable: []);

    private sealed class Call(RunProcedure request, Instant due)
    {
        public RunProcedure Request => request;

        public Instant Due => due;

        /// <summary>The round that checks the requested procedure without changing anything.</summary>
        public ProcedureRound? Check { get; set; }

        /// <summary>
        /// The latest procedure when that check began. The check is repeated if another has followed.
        /// </summary>
        public Procedure? CheckedAfter { get; set; }

        /// <summary>The remarks of the last completed check.</summary>
        public IReadOnlyList<Objection> Remarks { get; set; } = [];

        /// <summary>Whether the procedure was submitted to the log, which may have dropped it.</summary>
        public bool IsStored { get; set; }

        /// <summary>Whether the latest procedure is the one that this call requested.</summary>
        public bool Follows { get; set; }

        /// <summary>
        /// Whether the call has ever followed a procedure, so that it cannot report that nothing was done.
        /// </summary>
        public bool MayHaveBegun { get; set; }
    }
}
