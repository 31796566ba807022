using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>
/// Plugs an application under test into the testbed: starts it in each run, and checks its assertions as two
/// invariants. Runs execute one at a time, because they all share the thread pool.
/// </summary>
internal sealed class ApplicationSlice(Func<ISimulatedApplication> createApplication, SerialPool pool) : IProgramSource
{
    private ApplicationRun? _currentRun;

    /// <summary>The seed of the run that began last; null before the first.</summary>
    public ulong? Seed { get; private set; }

    /// <summary>The exception that failed the latest run, if any.</summary>
    public Exception? Fault => _currentRun?.Fault;

    public TestbedSlice Slice => new("application")
    {
        Programs = this,
        Promises =
        [
            new Promise(
                "APP-ALWAYS", "application-always", FailureKind.Safety,
                "the application throws no exception, and its assertions hold after each write", Help: "",
                _ => _currentRun is null ? null : new AlwaysChecker(_currentRun)),
            new Promise(
                "APP-EVENTUALLY", "application-eventually", FailureKind.Liveness,
                "after the last fault the application finishes its work", Help: "",
                _ => _currentRun is null ? null : new EventuallyChecker(_currentRun)),
        ],
    };

    /// <summary>
    /// Describes the eventual assertion that does not hold in the latest run. Returns null if all hold.
    /// </summary>
    public string? DescribeUnmetAssertion() => _currentRun?.DescribeUnmetAssertion();

    /// <summary>Creates the application for a new run. Returns the action to call after each simulated event.</summary>
    public Action Begin(World world, ActionScheduler script, ulong seed)
    {
        Seed = seed;
        _currentRun = new ApplicationRun(createApplication(), pool, world, script, seed);
        return _currentRun.Advance;
    }

    private sealed class AlwaysChecker(ApplicationRun run) : IChecker
    {
        // A change of this aspect makes the testbed call Look, which returns a violation or null.
        public Aspect Judges => Aspect.Scenario;

        public string? Look() => run.FailureMessage;
    }

    private sealed class EventuallyChecker(ApplicationRun run) : IChecker
    {
        // This checker has no safety condition. It only reports, in Missing, what has yet to happen.
        public Aspect Judges => Aspect.None;

        public string? Look() => null;

        public string? Missing() => run.DescribeUnmetAssertion();
    }
}
