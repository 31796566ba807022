using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>A client of a workload has asked for something, or was answered. Told to checkers.</summary>
/// <param name="Program">Tells it from all other clients of the run.</param>
/// <param name="What">The request or answer; null when the client ends.</param>
public sealed record ProgramTalked(object Program, Message? What) : Event
{
    /// <summary>Reached when a client is given such an answer.</summary>
    internal static Probe Probe<T>(string name, Predicate<T> when)
        where T : ClientAnswer =>
        Scenarios.Probe.Of<ProgramTalked>(name, talked => talked.What is T told && when(told));
}
