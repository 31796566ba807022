namespace Ocf.Scenarios;

/// <summary>Finds the facts of a testbed by their names.</summary>
internal sealed class KnownFacts(IReadOnlyList<Fact> facts)
{
    /// <summary>Named in the language, but about components that are not built yet.</summary>
    private static readonly string[] Later =
    [
        "version", "lock_compatible", "lock_queue", "lock_waits", "lock_recovery", "holds_lock",
        "attribute", "same_view", "same_members",
    ];

    public IEnumerable<string> Names => facts.Select(fact => fact.Name).Distinct();

    public bool IsLater(string name) => Later.Contains(name) && !Names.Contains(name);

    /// <summary>A fact that takes arguments.</summary>
    public Fact? FindFunction(string name) =>
        facts.FirstOrDefault(fact => fact.Name == name && fact.Parameters.Count > 0);

    /// <summary>A fact that stands alone.</summary>
    public ConditionNode? FindWord(string name) =>
        facts.FirstOrDefault(fact => fact.Name == name && fact.Parameters.Count == 0)?.Make([], name);

    public string Unknown(string name) => IsLater(name)
        ? $"'{name}' is not supported yet"
        : $"unknown function '{name}'.{Suggestion.For(name, Names)}";
}
