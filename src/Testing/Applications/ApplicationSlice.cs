using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Testing;

/// <summary>
/// Plugs an application under test into the testbed: starts it in each run, and checks its assertions as two
/// invariants. Runs execute one at a time, because they all share the thread pool.
/// </summary>
internal sealed class ApplicationSlice(Func<ISimulatedApplication> create, SerialPool pool) : IProgramSource
{
    private ApplicationRun? _current;

    /// <summary>The seed of the run that began last; null before the first.</summary>
    public ulong? Seed { get; private set; }

    /// <summary>The exception that failed the latest run, if any.</summary>
    public Exception? Fault => _current?.Fault;

    public TestbedSlice Slice => new("application")
    {
        Programs = this,
        Promises =
        [
            new Promise(
                "APP-ALWAYS", "application-always", FailureKind.Safety,
                "the application throws no exception, and its assertions hold after each write", Help: "",
                _ => _current is null ? null : new AlwaysChecker(_current)),
            new Promise(
                "APP-EVENTUALLY", "application-eventually", FailureKind.Liveness,
                "after the last fault the application finishes its work", Help: "",
                _ => _current is null ? null : new EventuallyChecker(_current)),
        ],
    };

    /// <summary>
    /// Describes the eventual assertion that does not hold in the latest run. Returns null if all hold.
    /// </summary>
    public string? FindMissing() => _current?.FindMissing();

    /// <summary>Creates the application for a new run. Returns the action to call after each simulated event.</summary>
    public Action Begin(World world, Script script, ulong seed)
    {
        Seed = seed;
        _current = new ApplicationRun(create(), pool, world, script, seed);
        return _current.Advance;
    }

    private sealed class AlwaysChecker(ApplicationRun run) : IChecker
    {
        public Aspect Judges => Aspect.Scenario;

        public string? Look() => run.FailureMessage;
    }

    private sealed class EventuallyChecker(ApplicationRun run) : IChecker
    {
        public Aspect Judges => Aspect.None;

        public string? Look() => null;

        public string? Missing() => run.FindMissing();
    }
}
