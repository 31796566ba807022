namespace Ocf.Resources.Scheduling;

/// <summary>
/// A Pacemaker rule: its conditions joined by "and", or by "or" if <paramref name="Any"/>. In a location constraint it
/// gives a score, which <paramref name="ScoreAttribute"/> may read from the node.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Rule(
    string Id,
    bool Any,
    int Score,
    string? ScoreAttribute,
    Role Role,
    IReadOnlyList<Condition> Conditions);

/// <summary>One test of a rule.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record Condition;

/// <summary>A rule inside a rule.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NestedCondition(Rule Rule) : Condition;

/// <summary>Compares an attribute of the node with a value.</summary>
/// <param name="Type">How both sides are compared: string, integer, number or version; empty for the default.</param>
/// <param name="Source">
/// Whether <paramref name="Value"/> is a literal, or else names the resource's parameter (<c>param</c>) or meta
/// attribute (<c>meta</c>) that holds the value.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AttributeCondition(
    string Attribute, string Operation, string? Value, string Type, string Source) : Condition;

/// <summary>
/// Compares the current time with a start and an end, or matches it against a <see cref="DateSpecification"/>. Times
/// are seconds since 1970 in UTC, and a null bound is open.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DateCondition(string Operation, long? Start, long? End, DateSpecification? Specification)
    : Condition;

/// <summary>Ranges of the parts of a date, by Pacemaker's names (<c>hours</c>, <c>weekdays</c>, ...).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DateSpecification(IReadOnlyList<KeyValuePair<string, (int Least, int Most)>> Ranges);

/// <summary>True for resources of this agent; a null part fits every agent.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AgentCondition(string? Class, string? Provider, string? Type) : Condition;

/// <summary>True for operations of this name; a null interval fits every interval.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OperationCondition(string Name, long? IntervalMs) : Condition;

/// <summary>Names and values that apply while their rule holds. Of two blocks the higher score wins.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AttributeBlock(
    string Id, int Score, Rule? Rule, IReadOnlyList<KeyValuePair<string, string>> Values);
