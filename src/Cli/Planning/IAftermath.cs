using System.Text.Json;
using Ocf.Resources.Scheduling;

namespace Ocf.Cli;

/// <summary>Runs supposed events in the simulator.</summary>
internal delegate IAftermath EventSimulator(SupposedCluster cluster, SchedulerInput input, InjectedEvents events);

/// <summary>What <c>ocf simulate --over-time</c> adds to a plan.</summary>
internal interface IAftermath
{
    void WriteText(TextWriter output);

    void WriteJson(Utf8JsonWriter json);
}
