using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Runs this node's heuristics commands for <see cref="WitnessClient"/>, one run at a time, and keeps the last result.
/// </summary>
internal sealed class HeuristicsRuns(Func<long> nextCall)
{
    private HeuristicsOptions _options = new();
    private long _call;
    private bool _isRunning;

    // The run in progress began before the last change of view or options, so its result must be discarded.
    private bool _isOutdated;

    public HeuristicsResult Result { get; private set; }

    /// <summary>Why the last run failed; empty if it passed.</summary>
    public string Fault { get; private set; } = "";

    public void Configure(HeuristicsOptions options, Effects effects)
    {
        if (options == _options) return;
        _options = options;
        Renew(effects);
    }

    /// <summary>
    /// Discards the result and starts a new run, because the fault that changed the view may also change the result.
    /// </summary>
    public void Renew(Effects effects)
    {
        Result = _options.Mode == HeuristicsMode.Off ? HeuristicsResult.Off : HeuristicsResult.Pending;
        _isOutdated = true;
        Run(effects);
    }

    public void OnDue(HeuristicsDue due, Effects effects)
    {
        if (due.After == _call) Run(effects);
    }

    public void OnReply(HeuristicsReply reply, Effects effects)
    {
        Invariant.That(_isRunning && reply.Id == _call, reply.Id, _call);
        _isRunning = false;
        if (_isOutdated)
        {
            Run(effects);
            return;
        }

        Result = reply.Fault == "" ? HeuristicsResult.Passed : HeuristicsResult.Failed;
        Fault = reply.Fault;
        if (_options.Mode == HeuristicsMode.On) effects.After(_options.Interval, new HeuristicsDue(_call));
    }

    private void Run(Effects effects)
    {
        if (_isRunning || _options.Mode == HeuristicsMode.Off) return;
        _call = nextCall();
        _isRunning = true;
        _isOutdated = false;
        effects.Ask(new HeuristicsCall(_call, _options.Commands, _options.Timeout));
    }
}
