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
    /// The run that the files show event by event: the first that failed, or else the first. It is repeated with
    /// recording on first use, so that no run is recorded needlessly.
    /// </summary>
    public RunResult ShownRun => field ??= Report.Options.StopAtBrokenClaim
        ? TracedRun.Run
        : ScenarioRunner.Run(Scenario, Report.ShownSeed, Report.Options with { Record = true });

    /// <summary>The choices made in the shown run, up to its first failure.</summary>
    public RunTrace Trace => TracedRun.Trace;

    public Recording Recording =>
        ShownRun.Recording ?? throw new InvalidOperationException("a run that was to be recorded was not");

    /// <summary>
    /// The shown run, repeated on first use to capture its trace. A trace ends at the first failure, so this run can
    /// serve as <see cref="ShownRun"/> only if the original run stopped there too.
    /// </summary>
    private (RunResult Run, RunTrace Trace) TracedRun => _tracedRun ??= RunTrace.Record(
        Scenario, Report.ShownSeed, RunOptions.Default with { Record = Report.Options.StopAtBrokenClaim },
        BuildIdentity.Identity, search: "");
}
