using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Reports to the checkers that a workload's client has sent a request or received an answer.</summary>
/// <param name="Program">Identifies the client within the run.</param>
/// <param name="What">The request or answer; null when the client ends.</param>
public sealed record ProgramTalked(object Program, Message? What) : Event
{
    /// <summary>Creates a coverage probe that is reached when a client receives a matching answer.</summary>
    internal static Probe Probe<T>(string name, Predicate<T> when)
        where T : ClientAnswer =>
        Scenarios.Probe.Of<ProgramTalked>(name, talked => talked.What is T message && when(message));
}
