using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Runs the steps of a scenario when their triggers fire (see <see cref="Trigger"/> and <see cref="Repeat"/>), in the
/// simulator or the lab. Each step has its own stream of random numbers.
/// </summary>
/// <remarks>
/// A step passes through these stages:
/// <list type="number">
/// <item><c>Arm</c>: the previous step activates it. A step with its own start time is scheduled instead.</item>
/// <item><c>FireWhenTrue</c> and <c>FireAfterDelay</c>: it waits for its condition, and then for its delay.</item>
/// <item><c>Fire</c>: one repetition is due. Unless chance skips it, <c>Run</c> starts an execution of the verb.</item>
/// <item><c>Finish</c>: the last execution has ended.</item>
/// </list>
/// Normally a step arms the next step when it first fires. A step whose verb "holds up" the scenario, such as
/// <c>rolling</c>, arms the next step only when it finishes.
/// </remarks>
internal sealed class StepDriver
{
    private readonly IScenarioHost _host;
    private readonly ClaimJudge _judge;
    private readonly StepState[] _steps;

    public StepDriver(IReadOnlyList<Step> steps, IScenarioHost host, ClaimJudge judge)
    {
        _host = host;
        _judge = judge;
        _steps =
            [.. steps.Select(step => new StepState(step, new RandomSource(host.Choices, "step", $"{step.Index}")))];
    }

    /// <summary>The last time at which a step started or ended.</summary>
    public TimeSpan LastActivity { get; private set; }

    /// <summary>Whether every step has finished, and none has yet to bring nodes back.</summary>
    public bool AllDone
    {
        get
        {
            foreach (var step in _steps)
                if (!step.IsDone)
                    return false;
            // A finished step may still have to bring nodes back.
            var isRecoveryPending = _host.IsRecoveryPending?.Invoke() == true;
            return !isRecoveryPending;
        }
    }

    /// <summary>
    /// Whether a step is running or is scheduled to repeat on a timer. Waiting for a condition does not count.
    /// </summary>
    public bool HasActiveSteps =>
        _steps.Any(step => step.ActiveExecutions > 0 || IsRepeatingOnTimer(step));

    private static bool IsRepeatingOnTimer(StepState step) =>
        step is { FireCount: > 0, IsDone: false, Step.Repeat.Every: not null };

    /// <summary>The first step that is still executing a verb that holds up the scenario; null for none.</summary>
    public Step? BlockingStep =>
        Array.Find(_steps, step => step is { ActiveExecutions: > 0, Step.Verb.Kind.HoldsUp: true })?.Step;

    /// <summary>The first step whose trigger has not fired.</summary>
    public Step? FirstUnstartedStep => Array.Find(_steps, step => step is { FireCount: 0, IsDone: false })?.Step;

    public bool IsDone(int step) => _steps[step].IsDone;

    /// <summary>Schedules the triggers that count from the start of the run, and arms the first step.</summary>
    public void Start()
    {
        foreach (var state in _steps)
        {
            // 'at' fires the step at a fixed time. 'from' and 'until' bound the time in which it may fire.
            var trigger = state.Step.Trigger;
            if (trigger.At is { } at) Schedule(state, at, () => Fire(state));
            if (trigger is { From: { } from, When: { } when }) Schedule(state, from, () => FireWhenTrue(state, when));
            if (trigger.Until is { } until) Schedule(state, until, () => Expire(state));
        }

        Arm(0);
    }

    /// <summary>Activates the trigger of a step, once the previous step has run or the run begins.</summary>
    private void Arm(int index)
    {
        if (index >= _steps.Length) return;
        var state = _steps[index];
        var trigger = state.Step.Trigger;
        var hasOwnStartTime = (trigger.At ?? trigger.From) is not null;
        if (hasOwnStartTime || state.RepeatsDuringAnotherStep || state.IsArmed) return;
        state.IsArmed = true;
        if (trigger.When is { } condition) FireWhenTrue(state, condition);
        else FireAfterDelay(state);
    }

    // The wait also ends if the step is finished meanwhile. Fire then does nothing.
    private void FireWhenTrue(StepState state, Condition condition) =>
        _host.RunWhen(() => state.IsDone || condition.Holds(_host.Facts), () => FireAfterDelay(state));

    private void FireAfterDelay(StepState state)
    {
        var node = FindNodeInTransition(state);
        Schedule(state, state.Step.Trigger.After, () => Fire(state, node));
    }

    /// <summary>
    /// Returns the node that <c>$node</c> stands for in a step that waits for a transition (a moment in a protocol,
    /// such as a vote). At most one node is in the transition, because each event belongs to a single node. For other
    /// steps the result is arbitrary and unused.
    /// </summary>
    private NodeId FindNodeInTransition(StepState state)
    {
        if (state.IsDone || _host.Facts is not ITransitionTruth truth) return default;
        foreach (var transition in Transition.FindReferencedBy(state.Step.Trigger.When))
            if (truth.NodesAt(transition) is { IsEmpty: false } nodes)
                return nodes.Lowest;
        return _host.Cluster.AllNodes.Lowest;
    }

    /// <summary>
    /// Ends a step at its <c>until</c> time, so that a condition that never comes true does not block the run or the
    /// following steps.
    /// </summary>
    private void Expire(StepState state)
    {
        state.IsLastExecution = true;
        state.IsExpired = true;
        if (state.ActiveExecutions > 0 || state.IsDone) return;
        Finish(state);
        // A step that never fired has not armed its successor yet.
        if (state.FireCount == 0) Arm(state.Step.Index + 1);
    }

    private void Schedule(StepState state, SpanDistribution delay, Action action) =>
        _host.Schedule(state.RandomSource.DrawTime(delay), action);

    /// <summary>Performs one repetition of a step, and schedules the next one.</summary>
    /// <remarks><paramref name="node"/> is the value of <c>$node</c> in the step.</remarks>
    private void Fire(StepState state, NodeId node = default)
    {
        if (state.IsDone || state.IsExpired) return;
        var repeat = state.Step.Repeat;
        // During is the index of the enclosing step, for whose duration this step repeats; -1 if there is none.
        var hasEnclosingStepEnded = repeat is { During: >= 0 } && _steps[repeat.During].IsDone;
        if (hasEnclosingStepEnded)
        {
            Finish(state);
            return;
        }

        state.FireCount++;
        LastActivity = _host.Now;
        state.IsLastExecution = repeat is null || repeat.Times == state.FireCount;

        // A repetition that 'chance' skips still counts, and may be the one that finishes the step.
        var shouldRun = repeat is null || state.RandomSource.Happens(repeat.Chance);
        if (shouldRun) Run(state, node);
        else if (state is { IsLastExecution: true, ActiveExecutions: 0 }) Finish(state);
        if (state.FireCount == 1) ArmFollowingSteps(state);
        if (!state.IsLastExecution && repeat is not null) ScheduleRepetition(state, repeat, node);
    }

    private void Run(StepState state, NodeId node)
    {
        state.ActiveExecutions++;
        // Stop waiting for an earlier step to bring nodes back, because this step may mean to leave the cluster down.
        _host.IsRecoveryPending = null;
        _host.NotifyChanged();
        _judge.StepRan(state.Step.Index, _host.Now);
        StepExecution.Start(_host, state.Step, state.RandomSource, node, OnDone, _judge.RecordDecision);

        void OnDone()
        {
            LastActivity = _host.Now;
            state.ActiveExecutions--;
            if (state is { IsLastExecution: true, ActiveExecutions: 0 }) Finish(state);
        }
    }

    /// <summary>
    /// Starts the steps that repeat during this one, and arms the next step unless it must wait for this one to finish.
    /// </summary>
    private void ArmFollowingSteps(StepState state)
    {
        foreach (var other in _steps)
            if (other.RepeatsDuringAnotherStep && other.Step.Repeat is { Every: { } every } repeat
                && repeat.During == state.Step.Index)
                Schedule(other, every, () => Fire(other));
        if (!state.Step.Verb.Kind.HoldsUp) Arm(state.Step.Index + 1);
    }

    private void ScheduleRepetition(StepState state, Repeat repeat, NodeId node)
    {
        if (repeat.Every is { } every)
        {
            Schedule(state, every, () => Fire(state, node));
            return;
        }

        // Without an interval, only a step with a condition and 'once: false' fires again.
        if (state.Step.Trigger.When is not { } condition || repeat.Once)
        {
            state.IsLastExecution = true;
            if (state.ActiveExecutions == 0) Finish(state);
            return;
        }

        // The condition must become false before it can trigger the step again.
        _host.RunWhen(() => state.IsDone || !condition.Holds(_host.Facts), () => FireWhenTrue(state, condition));
    }

    private void Finish(StepState state)
    {
        if (state.IsDone) return;
        state.IsDone = true;
        _host.NotifyChanged();
        _judge.StepDone(state.Step.Index, _host.Now);
        if (state.Step.Verb.Kind.HoldsUp) Arm(state.Step.Index + 1);

        // The steps that repeat during this one end with it, unless they are in the middle of an execution.
        foreach (var other in _steps)
            if (other is { IsDone: false, ActiveExecutions: 0, Step.Repeat: { } repeat }
                && repeat.During == state.Step.Index)
                Finish(other);
    }
}
