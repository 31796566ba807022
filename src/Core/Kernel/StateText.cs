using System.Globalization;

namespace Ocf.Kernel;

/// <summary>
/// A dump of a component's state as names and values in a fixed order, for people who inspect a live or replayed node.
/// It is built on demand only, and no protocol reads it.
/// </summary>
/// <param name="nameOf">Returns the name of a node.</param>
public sealed class StateText(Func<NodeId, string> nameOf)
{
    private readonly List<StateLine> _lines = [];

    public IReadOnlyList<StateLine> Lines => _lines;

    public void Add(string name, string value) => _lines.Add(new StateLine(name, value));

    public void Add(string name, bool value) => Add(name, value ? "yes" : "no");

    public void Add(string name, NodeId? node) => Add(name, node is { } known ? nameOf(known) : "none");

    public void Add(string name, NodeSet nodes) => Add(name, NamesOf(nodes));

    /// <summary>Adds a value such as a number, a view id or a time, formatted with the invariant culture.</summary>
    public void Add<T>(string name, T value) where T : struct, IFormattable =>
        Add(name, value.ToString(null, CultureInfo.InvariantCulture));

    public string NameOf(NodeId node) => nameOf(node);

    public string NamesOf(NodeSet nodes) => nodes.IsEmpty ? "none" : string.Join(' ', nodes.Select(nameOf));
}

/// <summary>One named value in the dump of a component's state.</summary>
public readonly record struct StateLine(string Name, string Value);

/// <summary>A component that can dump its state into a <see cref="StateText"/>.</summary>
public interface IDescribed
{
    void Describe(StateText state);
}
