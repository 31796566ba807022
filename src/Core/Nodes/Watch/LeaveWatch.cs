using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Asks programs on this node before it carries out an order to leave (paper 4.2.3): first whether it may, and then to
/// finish their work. A program that dies or does not reply in time agrees. Without programs nothing waits.
/// </summary>
/// <remarks>
/// The times are shares of the order's own time: a tenth for the question and a half for the work. So a program that
/// hangs leaves half of the time for the resources to move, before a stop is given up and the node is fenced.
/// </remarks>
public sealed class LeaveWatch : IComponent, IDescribed, IReported
{
    private const int MaxWarnings = 10;

    // A service manager allows half an hour for a stop, because a database may need that.
    private static readonly TimeSpan LongestStep = TimeSpan.FromMinutes(2);

    public static ComponentKind Kind { get; } = new("leave-watch", "local", 35)
    {
        RunsOnRemoteNodes = true,
        Create = _ => new LeaveWatch(),
        Messages = [WatchLeave.Wire, LeaveStepTold.Wire, FinishLeaveStep.Wire],
        Hears = [typeof(LeaveProposed), typeof(Departing), typeof(CallEnded), typeof(QuorumDecided)],
        Raises = [typeof(LeaveDecided)],
        Tells = [typeof(LeaveHeldUp)],
        Commands = [typeof(CallEnded)],
    };

    // The names of the programs.
    private readonly SortedDictionary<ClientCall, string> _watchers = [];
    private readonly SortedSet<ClientCall> _awaited = [];
    private LeaveStepTold _current = new(LeaveStep.Staying, 0);

    // The shortest of the open orders; null while no order waits for programs.
    private TimeSpan? _patience;
    private bool _lacksQuorum;

    /// <summary>How many programs watch.</summary>
    public int Watchers => _watchers.Count;

    public IEnumerable<string> Warnings =>
        from call in _awaited.Take(MaxWarnings)
        select OneLine(_current.Step == LeaveStep.Validate
            ? $"asks the program '{_watchers[call]}' whether it may leave"
            : $"waits for the program '{_watchers[call]}' before it leaves");

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case WatchLeave watch:
                _watchers.Add(watch.Call, watch.Program);
                if (_patience is not null) _awaited.Add(watch.Call);
                effects.Answer(watch.Call, _current, isLast: false);
                break;
            case LeaveProposed proposed:
                OnProposed(proposed, effects);
                break;
            case FinishLeaveStep finish:
                OnFinished(finish, effects);
                effects.Answer(finish.Call, _current, isLast: true);
                break;
            case CallEnded ended when _watchers.Remove(ended.Call):
                if (_awaited.Remove(ended.Call)) GoOn(effects);
                break;
            case LeaveStepOverdue overdue when overdue.Number == _current.Number && _patience is not null:
                foreach (var late in _awaited.Take(MaxWarnings))
                    effects.Raise(new LeaveHeldUp(OneLine($"waits no longer for the program '{_watchers[late]}'")));
                _awaited.Clear();
                GoOn(effects);
                break;
            case QuorumDecided decided:
                // Without quorum a node may be powered off soon, unless it has left by then.
                _lacksQuorum = !decided.Quorate;
                if (_lacksQuorum && _patience is not null && _current.Step == LeaveStep.Start) Decide("", effects);
                break;
            case Departing:
                Tell(LeaveStep.Completed, effects);
                break;
        }

        Invariant.That((_patience is null) == (_awaited.Count == 0));
    }

    public void Describe(StateText state) => state.Add("programs that watch", Watchers);

    private void OnProposed(LeaveProposed proposed, Effects effects)
    {
        Invariant.That(proposed.Patience > TimeSpan.Zero);
        if (_patience is null && _current.Step != LeaveStep.Staying) return; // The node leaves already.
        var isShorter = _patience is null || proposed.Patience < _patience;
        if (isShorter) _patience = proposed.Patience;
        var step = proposed.MayBeVetoed ? LeaveStep.Validate : LeaveStep.Start;
        if (_current.Step < step) Begin(step, effects);
        else if (isShorter) Supervise(effects);
    }

    private void OnFinished(FinishLeaveStep finish, Effects effects)
    {
        var watch = finish.Call with { Number = finish.Watch };
        if (finish.Number != _current.Number || !_awaited.Remove(watch)) return;
        Invariant.That(_patience is not null);
        if (finish.Veto == "" || _current.Step != LeaveStep.Validate)
        {
            GoOn(effects);
            return;
        }

        Tell(LeaveStep.Aborted, effects);
        _current = _current with { Step = LeaveStep.Staying };
        Decide(OneLine($"the program '{_watchers[watch]}' objects: {finish.Veto}"), effects);
    }

    private void Begin(LeaveStep step, Effects effects)
    {
        Invariant.That(step > _current.Step);
        Tell(step, effects);
        _awaited.Clear();
        if (step == LeaveStep.Validate || !_lacksQuorum) _awaited.UnionWith(_watchers.Keys);
        foreach (var warning in Warnings) effects.Raise(new LeaveHeldUp(warning));
        if (_awaited.Count > 0) Supervise(effects);
        else GoOn(effects);
    }

    private void Supervise(Effects effects)
    {
        Invariant.That(_patience is not null);
        var ticks = _patience.GetValueOrDefault().Ticks / (_current.Step == LeaveStep.Validate ? 10 : 2);
        effects.After(new TimeSpan(Math.Min(ticks, LongestStep.Ticks)), new LeaveStepOverdue(_current.Number));
    }

    private void GoOn(Effects effects)
    {
        Invariant.That(_current.Step is LeaveStep.Validate or LeaveStep.Start);
        if (_awaited.Count > 0) return;
        if (_current.Step == LeaveStep.Validate) Begin(LeaveStep.Start, effects);
        else Decide("", effects);
    }

    private void Decide(string veto, Effects effects)
    {
        Invariant.That((veto == "") == (_current.Step == LeaveStep.Start));
        _patience = null;
        _awaited.Clear();
        effects.Raise(new LeaveDecided(veto));
    }

    private void Tell(LeaveStep step, Effects effects)
    {
        Invariant.That(_current.Step != LeaveStep.Completed);
        _current = new LeaveStepTold(step, _current.Number + 1);
        foreach (var call in _watchers.Keys) effects.Answer(call, _current, isLast: false);
    }

    /// <summary>What a program says is shown in the terminal of an administrator.</summary>
    private static string OneLine(string text) =>
        string.Concat(text.Select(static each => char.IsControl(each) ? ' ' : each));
}
