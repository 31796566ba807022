using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A state of the protocols, or a turn that they took, which a test wants to have seen. Watched from outside: by what
/// nodes raise, what they ask of switches and agents, and what is told of them.
/// </summary>
/// <param name="name">The component, a colon, and what happens.</param>
public sealed class Probe(string name)
{
    public string Name { get; } = name;

    /// <summary>Whether an event reaches it that its slice observes; null for what the world itself notices.</summary>
    public Predicate<Event>? IsReachedBy { get; private init; }

    /// <summary>The type of those events.</summary>
    public Type? Watches { get; private init; }

    /// <summary>Reached when a component raises such an event.</summary>
    public static Probe Of<T>(string name, Predicate<T> when)
        where T : Event => new(name) { Watches = typeof(T), IsReachedBy = raised => when((T)raised) };

    public override string ToString() => Name;
}
