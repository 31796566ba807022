using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The context in which a condition is evaluated: the facts, and the node that <c>$node</c> stands for.
/// </summary>
internal readonly record struct Scope(IFacts Facts, NodeId LoopNode);

/// <summary>
/// A node in the expression tree of a condition. Its type is boolean, number or set of nodes. Its value is null if the
/// facts do not determine it. Evaluation allocates nothing.
/// </summary>
internal abstract class ConditionNode
{
    /// <summary>
    /// The source text of the expression, if its value is worth showing in an explanation. Empty for a constant.
    /// </summary>
    public string Text { get; init; } = "";

    /// <summary>
    /// Calls the visitor, from left to right, for every part whose value helps to explain the condition's result.
    /// </summary>
    public virtual void Visit(Action<ConditionNode> visitor)
    {
        if (Text != "") visitor(this);
    }
}

/// <summary>An expression with a boolean value.</summary>
internal abstract class BooleanNode : ConditionNode
{
    public abstract bool? Holds(in Scope scope);
}

/// <summary>An expression with an integer value.</summary>
internal abstract class NumberNode : ConditionNode
{
    public abstract int? Value(in Scope scope);

    /// <summary>The range of the value, which may decide a comparison where the value itself is unknown.</summary>
    public virtual CountBounds? Bounds(in Scope scope) =>
        Value(scope) is { } value ? CountBounds.FromCount(value) : null;
}

/// <summary>An expression whose value is a set of cluster nodes.</summary>
internal abstract class NodesNode : ConditionNode
{
    public abstract NodeSet? Value(in Scope scope);

    /// <inheritdoc cref="NumberNode.Bounds"/>
    public virtual NodeBounds? Bounds(in Scope scope) => Value(scope) is { } value ? new(value, value) : null;
}
