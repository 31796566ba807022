using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A Boolean expression about a cluster, such as <c>active(vip) == 1</c>, with its names resolved and its types
/// checked. It is evaluated against the facts of a simulated run, of a run on real nodes, or of a live cluster.
/// </summary>
public sealed class Condition
{
    private const string Unknown = "unknown";

    private readonly BooleanNode _root;
    private readonly IReadOnlyList<string> _nodeNames;

    /// <summary>
    /// The subexpressions whose values an explanation shows, from left to right, such as <c>active(vip)</c>.
    /// </summary>
    private readonly List<ConditionNode> _subexpressions = [];

    internal Condition(string text, Place place, BooleanNode root, IReadOnlyList<string> nodeNames)
    {
        Text = text;
        Line = place.Line;
        Column = place.Column;
        _root = root;
        _nodeNames = nodeNames;
        root.Visit(_subexpressions.Add);
    }

    /// <summary>Reads a condition about a live cluster, as an administrator types it.</summary>
    /// <param name="facts">The facts that the condition may use.</param>
    /// <exception cref="FormatException">The text is invalid. The message shows where, and says why.</exception>
    public static Condition Of(string text, ClusterConfiguration cluster, IReadOnlyList<Fact> facts)
    {
        try
        {
            return ConditionBinder.Bind(text, place: default, new ConditionNames(cluster, steps: [], facts));
        }
        catch (ConditionException exception)
        {
            var underline = new string(' ', exception.At) + new string('^', Math.Max(1, exception.Length));
            throw new FormatException($"{exception.Message}\n  {text}\n  {underline}");
        }
    }

    /// <summary>The text of the condition, as written in the scenario.</summary>
    public string Text { get; }

    /// <summary>The line of the scenario file at which the condition is written.</summary>
    public int Line { get; }

    /// <summary>The column of the scenario file at which the condition is written.</summary>
    public int Column { get; }

    /// <summary>
    /// Returns whether the condition is known to be true. Returns false if <see cref="Judge"/> cannot tell.
    /// </summary>
    /// <param name="facts">What is true now.</param>
    /// <param name="loopNode">The node that <c>$node</c> stands for inside a <see cref="Rolling"/> step.</param>
    public bool Holds(IFacts facts, NodeId loopNode = default) => Judge(facts, loopNode) == true;

    /// <summary>Evaluates the condition. Returns null if the result depends on a fact that is unknown.</summary>
    public bool? Judge(IFacts facts, NodeId loopNode = default) => _root.Holds(new Scope(facts, loopNode));

    /// <summary>Describes the values of the condition's parts: <c>active(vip) is 2, fenced(bob) is false</c>.</summary>
    public string Explain(IFacts facts, NodeId loopNode = default) => Explain(new Scope(facts, loopNode));

    /// <summary>
    /// Evaluates and explains a condition that was bound to <see cref="StatusFacts"/>. Such a condition gets its values
    /// from a status snapshot. It reads no <c>IFacts</c>, so its scope (the facts and the loop node) is left empty.
    /// </summary>
    internal (bool? Holds, string Explanation) Evaluate() => (_root.Holds(default), Explain(default(Scope)));

    /// <summary>Returns whether the condition calls the function with that name.</summary>
    internal bool CallsFunction(string functionName) => _subexpressions.Exists(part =>
    {
        var parenthesis = part.Text.IndexOf('(');
        return parenthesis >= 0 && part.Text[..parenthesis].Trim() == functionName;
    });

    /// <summary>
    /// Returns a hash that changes when the result of <see cref="Explain"/> does, without allocating.
    /// </summary>
    internal ulong HashExplanation(IFacts facts)
    {
        var scope = new Scope(facts, LoopNode: default);
        var digest = 0UL;
        foreach (var part in _subexpressions)
        {
            var value = part switch
            {
                BooleanNode boolean => boolean.Holds(scope) switch { true => 1UL, false => 0UL, null => (ulong?)null },
                NumberNode number => unchecked((ulong?)number.Value(scope)),
                NodesNode nodes => nodes.Value(scope)?.Bits,
                _ => null,
            };
            digest = StableHash.Mix(digest, value ?? 0);
            // The second step makes an unknown value hash differently from zero.
            digest = StableHash.Mix(digest, value is null ? 1UL : 2UL);
        }

        return digest;
    }

    public override string ToString() => Text;

    private string Explain(Scope scope) =>
        string.Join(", ", _subexpressions.Select(node => $"{node.Text} is {FormatValue(node, scope)}").Distinct());

    private string FormatValue(ConditionNode node, Scope scope)
    {
        switch (node)
        {
            case BooleanNode boolean:
                return boolean.Holds(scope) switch { true => "true", false => "false", null => Unknown };
            case NumberNode number:
                if (number.Value(scope) is { } value) return $"{value}";
                // The exact number is unknown, but the facts may bound it. The bounds are shown if they rule out zero.
                return number.Bounds(scope) is { Min: > 0 } bounds ? $"{Unknown} ({bounds})" : Unknown;
            case NodesNode nodes:
                if (nodes.Value(scope) is not { } known) return Unknown;
                var names = new List<string>();
                foreach (var each in known) names.Add(_nodeNames[each.Index]);
                return $"[{string.Join(", ", names)}]";
            default:
                return "";
        }
    }
}
