namespace Ocf.Scenarios;

/// <summary>Looks up facts by name for <see cref="ConditionBinder"/>.</summary>
internal sealed class KnownFacts(IReadOnlyList<Fact> facts)
{
    /// <summary>Names that the language reserves for facts that are not implemented yet.</summary>
    private static readonly string[] ReservedNames =
    [
        "version", "lock_compatible", "lock_queue", "lock_waits", "lock_recovery", "holds_lock",
        "attribute", "same_view", "same_members",
    ];

    public IEnumerable<string> Names => facts.Select(fact => fact.Name).Distinct();

    public bool IsNotSupportedYet(string name) => ReservedNames.Contains(name) && !Names.Contains(name);

    /// <summary>Finds a fact that takes arguments.</summary>
    public Fact? FindFunction(string name) =>
        facts.FirstOrDefault(fact => fact.Name == name && fact.Parameters.Count > 0);

    /// <summary>Finds a fact that takes no arguments, and returns its expression node.</summary>
    public ConditionNode? FindWord(string name) =>
        facts.FirstOrDefault(fact => fact.Name == name && fact.Parameters.Count == 0)?.CreateNode([], name);

    public string DescribeUnknownFunction(string name) => IsNotSupportedYet(name)
        ? $"'{name}' is not supported yet"
        : $"unknown function '{name}'.{Suggestion.For(name, Names)}";
}
