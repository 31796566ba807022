using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A coverage point: a protocol state or transition that tests should reach. It is unrelated to the probe of a
/// resource. Tests detect it from outside the nodes, for example by the events that the nodes raise.
/// </summary>
/// <param name="name">The component, a colon, and what happens.</param>
public sealed class Probe(string name)
{
    public string Name { get; } = name;

    /// <summary>
    /// Tests whether an event that a node has raised reaches this probe. Null if the probe is not tied to an event; the
    /// test environment then detects it by other means, such as the requests to power switches and agents.
    /// </summary>
    public Predicate<Event>? IsReachedBy { get; private init; }

    /// <summary>The type of event that <see cref="IsReachedBy"/> accepts; null if there is no such test.</summary>
    public Type? Watches { get; private init; }

    /// <summary>Creates a probe that is reached when a component raises a matching event.</summary>
    public static Probe Of<T>(string name, Predicate<T> when)
        where T : Event => new(name) { Watches = typeof(T), IsReachedBy = raised => when((T)raised) };

    public override string ToString() => Name;
}
