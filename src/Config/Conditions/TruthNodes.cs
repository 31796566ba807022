namespace Ocf.Scenarios;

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
internal abstract class PairNode(ConditionNode left, ConditionNode right) : BooleanNode
{
    public override void Visit(Action<ConditionNode> visitor)
    {
        left.Visit(visitor);
        right.Visit(visitor);
    }
}

internal sealed class AndNode(BooleanNode left, BooleanNode right) : PairNode(left, right)
{
    public override bool? Holds(in Scope scope)
    {
        var first = left.Holds(scope);
        if (first == false) return false;
        return first & right.Holds(scope);
    }
}

internal sealed class OrNode(BooleanNode left, BooleanNode right) : PairNode(left, right)
{
    public override bool? Holds(in Scope scope)
    {
        var first = left.Holds(scope);
        if (first == true) return true;
        return first | right.Holds(scope);
    }
}

internal sealed class ImpliesNode(BooleanNode left, BooleanNode right) : PairNode(left, right)
{
    public override bool? Holds(in Scope scope)
    {
        var first = left.Holds(scope);
        if (first == false) return true;
        return !first | right.Holds(scope);
    }
}

internal sealed class CompareNumbers(Comparison comparison, NumberNode left, NumberNode right) : PairNode(left, right)
{
    public override bool? Holds(in Scope scope) =>
        left.Bounds(scope) is { } one && right.Bounds(scope) is { } other ? comparison.Decide(one, other) : null;
}

/// <summary>
/// Tests two sets of nodes for equality or inequality. Their bounds may decide this even if the sets are not known
/// exactly.
/// </summary>
internal sealed class CompareNodes(bool equal, NodesNode left, NodesNode right) : PairNode(left, right)
{
    public override bool? Holds(in Scope scope)
    {
        if (left.Bounds(scope) is not { } one || right.Bounds(scope) is not { } other) return null;
        var mayBeEqual = (one.Certain - other.Possible).IsEmpty && (other.Certain - one.Possible).IsEmpty;
        if (!mayBeEqual) return !equal;
        return one.Exact is null || other.Exact is null ? null : equal;
    }
}

/// <summary>Tests two boolean values for equality or inequality.</summary>
internal sealed class CompareBooleans(bool equal, BooleanNode left, BooleanNode right) : PairNode(left, right)
{
    public override bool? Holds(in Scope scope)
    {
        if (left.Holds(scope) is not { } one || right.Holds(scope) is not { } other) return null;
        return equal ? one == other : one != other;
    }
}

/// <summary>A boolean fact that takes no nodes: <c>stable</c>, <c>done(step)</c>, <c>takeover(r)</c>.</summary>
internal sealed class FactNode(Func<IFacts, bool?> ask) : BooleanNode
{
    public override bool? Holds(in Scope scope) => ask(scope.Facts);
}
