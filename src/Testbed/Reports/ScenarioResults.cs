using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>Provides the data from which the result files of one scenario are written.</summary>
/// <param name="run">The report of this scenario alone.</param>
internal sealed class ScenarioResults(Scenario scenario, RunReport run)
{
    private (RunResult Run, RunTrace Trace)? _tracedRun;

    /// <summary>The scenario as instantiated for the seed that is shown.</summary>
    public Scenario Scenario { get; } = scenario.For(run.Scenarios[0].ShownSeed);

    /// <summary>Whether each seed generates its own cluster.</summary>
    public bool HasVaryingClusters { get; } = scenario.Drawn is not null || scenario.Generator is not null;

    public RunReport Run { get; } = run;

    public ScenarioReport Report { get; } = run.Scenarios[0];

    /// <summary>
    /// The run that the files show event by event: that of the first seed that failed, or else of the first seed. The
    /// original runs are not recorded, so this seed is run again with recording on first use.
    /// </summary>
    public RunResult ShownRun => field ??= Report.Options.StopAtBrokenClaim
        ? TracedRun.Run
        : ScenarioRunner.Run(Scenario, Report.ShownSeed, Report.Options with { Record = true });

    /// <summary>The choices made in the shown run, up to its first failure.</summary>
    public RunTrace Trace => TracedRun.Trace;

    public Recording Recording =>
        ShownRun.Recording ?? throw new InvalidOperationException("a run that was to be recorded was not");

    /// <summary>
    /// The shown seed, run again on first use to capture its trace. Tracing always stops at the first failure. If the
    /// original run stopped there too (<c>StopAtBrokenClaim</c>), this run is also recorded, and serves as
    /// <see cref="ShownRun"/>. Otherwise <see cref="ShownRun"/> needs a separate run.
    /// </summary>
    private (RunResult Run, RunTrace Trace) TracedRun => _tracedRun ??= RunTrace.Record(
        Scenario, Report.ShownSeed, RunOptions.Default with { Record = Report.Options.StopAtBrokenClaim },
        BuildIdentity.Identity, search: "");
}
