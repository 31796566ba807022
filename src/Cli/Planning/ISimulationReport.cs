using System.Text.Json;
using Ocf.Resources.Scheduling;

namespace Ocf.Cli;

/// <summary>Runs hypothetical events in the simulator.</summary>
internal delegate ISimulationReport EventSimulator(
    HypotheticalCluster cluster, SchedulerInput input, InjectedEvents events);

/// <summary>
/// The result of simulating what happens after the events. <c>ocf simulate --over-time</c> prints it in addition to the
/// plan.
/// </summary>
internal interface ISimulationReport
{
    void WriteText(TextWriter output);

    void WriteJson(Utf8JsonWriter json);
}
