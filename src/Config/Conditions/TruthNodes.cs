namespace Ocf.Scenarios;

// The Boolean nodes of a condition's expression tree. Holds evaluates a node, and returns null if its value is unknown.
// Visit calls the visitor for the subexpressions whose values are shown when the condition is explained to the user.

internal sealed class ConstantBoolean(bool value) : BooleanNode
{
    public override bool? Holds(in Scope scope) => value;
}

internal sealed class NotNode(BooleanNode operand) : BooleanNode
{
    public override bool? Holds(in Scope scope) => !operand.Holds(scope);

    public override void Visit(Action<ConditionNode> visitor) => operand.Visit(visitor);
}

/// <summary>
/// A boolean expression with two operands. The operators use three-valued logic, in which null means unknown.
/// </summary>
internal abstract class BinaryNode(ConditionNode left, ConditionNode right) : BooleanNode
{
    public override void Visit(Action<ConditionNode> visitor)
    {
        left.Visit(visitor);
        right.Visit(visitor);
    }
}

internal sealed class AndNode(BooleanNode left, BooleanNode right) : BinaryNode(left, right)
{
    public override bool? Holds(in Scope scope)
    {
        var leftValue = left.Holds(scope);
        if (leftValue == false) return false;
        return leftValue & right.Holds(scope);
    }
}

internal sealed class OrNode(BooleanNode left, BooleanNode right) : BinaryNode(left, right)
{
    public override bool? Holds(in Scope scope)
    {
        var leftValue = left.Holds(scope);
        if (leftValue == true) return true;
        return leftValue | right.Holds(scope);
    }
}

internal sealed class ImpliesNode(BooleanNode left, BooleanNode right) : BinaryNode(left, right)
{
    public override bool? Holds(in Scope scope)
    {
        var leftValue = left.Holds(scope);
        if (leftValue == false) return true;
        return !leftValue | right.Holds(scope);
    }
}

/// <summary>Compares two numbers, each of which may be known only by a lower and an upper bound.</summary>
internal sealed class CompareNumbers(Comparison comparison, NumberNode left, NumberNode right) : BinaryNode(left, right)
{
    public override bool? Holds(in Scope scope) =>
        left.Bounds(scope) is { } leftValue && right.Bounds(scope) is { } rightValue
            ? comparison.CompareBounds(leftValue, rightValue)
            : null;
}

/// <summary>
/// Tests two sets of cluster nodes for equality or inequality. A set may be known only by its bounds: the nodes that
/// are certainly in it, and those that are possibly in it. The sets differ if one certainly has a node that the other
/// cannot have. They count as equal only if both are known exactly.
/// </summary>
internal sealed class CompareNodes(bool isEqualityTest, NodesNode left, NodesNode right) : BinaryNode(left, right)
{
    public override bool? Holds(in Scope scope)
    {
        if (left.Bounds(scope) is not { } leftValue || right.Bounds(scope) is not { } rightValue) return null;
        var mayBeEqual =
            (leftValue.Certain - rightValue.Possible).IsEmpty && (rightValue.Certain - leftValue.Possible).IsEmpty;
        if (!mayBeEqual) return !isEqualityTest;
        return leftValue.Exact is null || rightValue.Exact is null ? null : isEqualityTest;
    }
}

/// <summary>Tests two boolean values for equality or inequality.</summary>
internal sealed class CompareBooleans(bool isEqualityTest, BooleanNode left, BooleanNode right)
    : BinaryNode(left, right)
{
    public override bool? Holds(in Scope scope)
    {
        if (left.Holds(scope) is not { } leftValue || right.Holds(scope) is not { } rightValue) return null;
        return isEqualityTest ? leftValue == rightValue : leftValue != rightValue;
    }
}

/// <summary>A boolean fact that takes no nodes: <c>stable</c>, <c>done(step)</c>, <c>takeover(r)</c>.</summary>
internal sealed class FactNode(Func<IFacts, bool?> evaluate) : BooleanNode
{
    public override bool? Holds(in Scope scope) => evaluate(scope.Facts);
}
