using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Runs this node's heuristics commands for <see cref="WitnessClient"/>, one run at a time, and keeps the last result.
/// </summary>
internal sealed class HeuristicsRunner(Func<long> nextCallId)
{
    private HeuristicsOptions _options = new();
    private long _lastCallId;
    private bool _isRunning;

    // The run in progress began before the last change of view or options, so its result must be discarded.
    private bool _isRunOutdated;

    public HeuristicsResult Result { get; private set; }

    /// <summary>Why the last run failed; empty if it passed.</summary>
    public string Fault { get; private set; } = "";

    public void Configure(HeuristicsOptions options, Effects effects)
    {
        if (options == _options) return;
        _options = options;
        Restart(effects);
    }

    /// <summary>
    /// Discards the result and starts a new run, because the fault that changed the view may also change the result.
    /// </summary>
    public void Restart(Effects effects)
    {
        Result = _options.Mode == HeuristicsMode.Off ? HeuristicsResult.Off : HeuristicsResult.Pending;
        _isRunOutdated = true;
        StartRunIfIdle(effects);
    }

    public void OnTimer(HeuristicsDue due, Effects effects)
    {
        // The timer names the run after which it was set, and is stale if another run has begun since.
        var isTimerCurrent = due.After == _lastCallId;
        if (isTimerCurrent) StartRunIfIdle(effects);
    }

    public void OnReply(HeuristicsReply reply, Effects effects)
    {
        Invariant.That(_isRunning && reply.Id == _lastCallId, reply.Id, _lastCallId);
        _isRunning = false;
        if (_isRunOutdated)
        {
            StartRunIfIdle(effects);
            return;
        }

        Result = reply.Fault == "" ? HeuristicsResult.Passed : HeuristicsResult.Failed;
        Fault = reply.Fault;

        // Only the mode On repeats the commands periodically. In any other mode the next run waits for Restart.
        if (_options.Mode == HeuristicsMode.On) effects.After(_options.Interval, new HeuristicsDue(_lastCallId));
    }

    private void StartRunIfIdle(Effects effects)
    {
        if (_isRunning || _options.Mode == HeuristicsMode.Off) return;
        _lastCallId = nextCallId();
        _isRunning = true;
        _isRunOutdated = false;
        effects.Ask(new HeuristicsCall(_lastCallId, _options.Commands, _options.Timeout));
    }
}
