using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using Microsoft.Coyote.Logging;
using Microsoft.Coyote.Runtime;
using Microsoft.Coyote.SystematicTesting;
using Ocf.Scenarios;
using Settings = Microsoft.Coyote.Configuration;

namespace Ocf.Sim.Coyote;

/// <summary>
/// Configures one engine of Coyote, Microsoft's systematic concurrency tester, and runs it. Each iteration of the
/// engine is one simulated run with another schedule.
/// </summary>
/// <remarks>
/// Ocf's own checkers judge each run. Their verdict is passed to Coyote's monitors, so that Coyote reports a bug and
/// stops. A native build has no monitors, and there this class stops the engine itself.
/// </remarks>
/// <param name="runOnce">Performs one run on the iteration's root operation, and returns its failure or null.</param>
internal sealed class CoyoteExploration(CoyoteSearch search, ulong seed, Func<Operations, Failure?> runOnce)
{
    /// <summary>Runs end by themselves, in virtual time, so Coyote's limits in steps must never be reached.</summary>
    private const uint MaxSteps = 1_000_000_000;

    /// <summary>
    /// The deadlock timeout, set to a day. By default Coyote treats one second without a scheduling point as a hang,
    /// which can happen on a busy machine.
    /// </summary>
    private const uint HangTimeoutMs = 24 * 60 * 60 * 1000;

    private int _startedRuns;
    private int _finishedRuns;
    private bool _isStopRequested;
    private bool _hasRunFailed;
    private ExceptionDispatchInfo? _callerException;

    /// <returns>True if every schedule has been tried, and none has failed.</returns>
    public bool Run()
    {
        using var engine = TestingEngine.Create(Configure(), (Action)RunIteration);
        engine.SetLogger(new TextWriterLogger(TextWriter.Null, VerbosityLevel.None));
        // The engine's own Stop() would return while the iteration still runs. So throw after the iteration instead:
        // the engine treats this exception as a request to end.
        engine.RegisterEndIterationCallBack(_ =>
        {
            if (_isStopRequested) throw new TaskCanceledException();
        });
        engine.Run();
        _callerException?.Throw();
        var bug = engine.TestReport.BugReports.FirstOrDefault();
        var hasCoyoteFoundBug = bug is not null;
        var doVerdictsDiffer = CoyoteMonitors.AreAvailable && _hasRunFailed != hasCoyoteFoundBug;
        if (_startedRuns != _finishedRuns || doVerdictsDiffer)
            throw new InvalidOperationException(
                $"Coyote and the checkers disagree about run {_startedRuns} of seed {seed}: "
                + $"{bug ?? "no monitor fails"}");
        return !_isStopRequested && !_hasRunFailed;
    }

    private void RunIteration()
    {
        // A depth-first search starts one iteration too many, and aborts it at its first scheduling point. Offer such
        // a point at once, so that this extra iteration ends before it is counted as a run.
        SchedulingPoint.Interleave();
        _isStopRequested = _startedRuns == search.Iterations;
        if (_isStopRequested) return;
        _startedRuns++;
        CoyoteMonitors.Register();
        Failure? failure;
        try
        {
            failure = runOnce(new Operations(search.Scheduler == CoyoteScheduler.DepthFirst));
        }
        catch (Exception fault) when (fault is not ThreadInterruptedException)
        {
            // Keep the caller's own exception, such as a cancellation, for later. Coyote would report it as a bug in
            // the cluster.
            _callerException = ExceptionDispatchInfo.Capture(fault);
            _isStopRequested = true;
            return;
        }

        _finishedRuns++;
        _hasRunFailed = failure is not null;
        // A failing monitor stops the engine. Without monitors, this class must stop it.
        _isStopRequested = _hasRunFailed && !CoyoteMonitors.AreAvailable;
        CoyoteMonitors.ReportVerdict(failure);
    }

    private Settings Configure()
    {
        var settings = Settings.Create()
            .WithTelemetryEnabled(false)
            .WithVerbosityEnabled(VerbosityLevel.None)
            .WithTraceAnalysisEnabled(false)
            // Hash the seed: Coyote increments it in each iteration, so adjacent seeds would share most schedules.
            // The shift keeps 30 bits of the hash.
            .WithRandomGeneratorSeed((uint)(StableHash.Mix(seed, 0) >> 34))
            .WithTestingIterations(uint.MaxValue)
            .WithMaxSchedulingSteps(MaxSteps, MaxSteps)
            .WithDeadlockTimeout(HangTimeoutMs)
            .WithPartiallyControlledConcurrencyAllowed(false)
            .WithSystematicFuzzingFallbackEnabled(false);
        var depth = (uint)search.Depth;
        return search.Scheduler switch
        {
            CoyoteScheduler.Portfolio => settings,
            CoyoteScheduler.Random => settings.WithRandomStrategy(),
            CoyoteScheduler.Probabilistic => settings.WithProbabilisticStrategy(depth),
            CoyoteScheduler.Prioritization => settings.WithPrioritizationStrategy(isFair: false, depth),
            CoyoteScheduler.DelayBounding => settings.WithDelayBoundingStrategy(isFair: false, depth),
            CoyoteScheduler.DepthFirst => WithDepthFirstStrategy(settings),
            _ => throw new InvalidOperationException($"Coyote has no scheduler {search.Scheduler}"),
        };
    }

    /// <summary>Coyote 1.7.11 has this strategy, but no public way to choose it.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "WithDFSStrategy")]
    private static extern Settings WithDepthFirstStrategy(Settings settings);
}
