using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Resolves the names in a parsed condition against a cluster, checks the types, and builds the tree that is evaluated.
/// In type names, a trailing "Node" is a node of that tree, and "Nodes" is a set of cluster nodes. So a
/// <see cref="NodesNode"/> is an expression whose value is a set of cluster nodes.
/// </summary>
internal sealed class ConditionBinder
{
    private readonly string _text;
    private readonly ConditionNames _names;

    /// <summary>Whether <c>$node</c> may be used, which is the current node of a <c>rolling</c> step.</summary>
    private readonly bool _isLoopNodeAllowed;

    /// <summary>The words, such as <c>dc</c>, and the functions, such as <c>active</c>, that may be used.</summary>
    private readonly KnownFacts _facts;

    private ConditionBinder(string text, ConditionNames names, bool loopNodeAllowed)
    {
        _text = text;
        _names = names;
        _isLoopNodeAllowed = loopNodeAllowed;
        _facts = names.Facts;
    }

    /// <summary>Reads a condition. On an error, reports it at its position in the text and returns null.</summary>
    public static Condition? Read(
        ValueReader values, YamlNode? node, string label, ConditionNames names, bool loopNodeAllowed = false)
    {
        if (values.Scalar(node, label) is not { } scalar) return null;
        try
        {
            return Bind(scalar.Value, scalar.Place, names, loopNodeAllowed);
        }
        catch (ConditionException e)
        {
            values.Diagnostics.Error(scalar.GetPlaceOfSubstring(e.At, e.Length, values.Source), e.Code, e.Message);
            return null;
        }
    }

    /// <exception cref="ConditionException">The text is not a valid condition over these names.</exception>
    public static Condition Bind(string text, Place place, ConditionNames names, bool loopNodeAllowed = false)
    {
        var root = new ConditionBinder(text, names, loopNodeAllowed).BindBoolean(ConditionParser.Parse(text));
        return new Condition(text.Trim(), place, root, names.NodesByNumber);
    }

    private BooleanNode BindBoolean(Syntax syntax) =>
        Bind(syntax) as BooleanNode
        ?? throw CreateError(
            syntax, Codes.ConditionType, $"{Quote(syntax)} is neither true nor false; compare it with something");

    private ConditionNode Bind(Syntax syntax) => syntax switch
    {
        NumberSyntax number => new ConstantNumber((int)number.Value),
        NotSyntax not => new NotNode(BindBoolean(not.Operand)),
        BinarySyntax { Operator: "and" } and => new AndNode(BindBoolean(and.Left), BindBoolean(and.Right)),
        BinarySyntax { Operator: "or" } or => new OrNode(BindBoolean(or.Left), BindBoolean(or.Right)),
        BinarySyntax { Operator: "implies" } implies =>
            new ImpliesNode(BindBoolean(implies.Left), BindBoolean(implies.Right)),
        BinarySyntax comparison => BindComparison(comparison),
        NameSyntax name => BindName(name),
        ListSyntax list => BindList(list),
        CallSyntax call => BindCall(call),
        _ => throw CreateError(syntax, Codes.ConditionSyntax, "this means nothing here"),
    };

    private BooleanNode BindComparison(BinarySyntax syntax)
    {
        var left = Bind(syntax.Left);
        var right = Bind(syntax.Right);
        var comparison = Comparisons.Parse(syntax.Operator) ?? Comparison.Equal;
        if (left is NumberNode leftNumber && right is NumberNode rightNumber)
            return new CompareNumbers(comparison, leftNumber, rightNumber);
        // Only numbers have an order. Sets of nodes and Booleans can only be tested for equality.
        var isEqualityTest = comparison == Comparison.Equal;
        if (comparison is Comparison.Equal or Comparison.NotEqual)
        {
            if (left is NodesNode leftNodes && right is NodesNode rightNodes)
                return new CompareNodes(isEqualityTest, leftNodes, rightNodes);
            if (left is BooleanNode leftBoolean && right is BooleanNode rightBoolean)
                return new CompareBooleans(isEqualityTest, leftBoolean, rightBoolean);
        }

        throw CreateMismatchError(syntax, left, right);
    }

    private ConditionException CreateMismatchError(BinarySyntax syntax, ConditionNode left, ConditionNode right) =>
        CreateError(
            syntax,
            Codes.ConditionType,
            $"'{syntax.Operator}' cannot compare {DescribeType(left)} ({Quote(syntax.Left)}) with "
            + $"{DescribeType(right)} "
            + $"({Quote(syntax.Right)})");

    private ConditionNode BindName(NameSyntax syntax)
    {
        if (syntax.Name is "true" or "false") return new ConstantBoolean(syntax.Name == "true");
        if (_facts.FindWord(syntax.Name) is { } word) return word;
        if (TryBindNodeName(syntax) is { } nodes) return nodes;
        if (_names.FindResources(syntax.Name) is not null)
            throw CreateError(
                syntax,
                Codes.ConditionType,
                $"'{syntax.Name}' is a resource; ask something of it, such as active({syntax.Name})");
        if (_facts.IsNotSupportedYet(syntax.Name))
            throw CreateError(syntax, Codes.NotSupportedYet, $"'{syntax.Name}' is not supported yet");
        if (_facts.FindFunction(syntax.Name) is { } function)
            throw CreateError(
                syntax, Codes.WrongArguments, $"'{syntax.Name}' needs its arguments: {function.Usage}");
        throw CreateError(
            syntax,
            Codes.UnknownNode,
            $"'{syntax.Name}' is no node and no word that is known "
            + $"here.{Suggestion.For(syntax.Name, _names.Nodes.Concat(_facts.Names))}");
    }

    /// <summary>Binds <c>all</c>, <c>$node</c> or the name of a node. Returns null for any other name.</summary>
    private NodesNode? TryBindNodeName(NameSyntax syntax)
    {
        if (syntax.Name == "all") return new ConstantNodes(_names.AllNodes);
        if (syntax.Name != "$node")
            return _names.FindNode(syntax.Name) is { } node ? new ConstantNodes(NodeSet.Of(node)) : null;
        if (!_isLoopNodeAllowed)
            throw CreateError(
                syntax, Codes.UnknownNode, "'$node' means something only inside the 'each' of a 'rolling' step");
        return new LoopVariableNodes();
    }

    private UnionNodes BindList(ListSyntax syntax) => new([.. syntax.Items.Select(BindNodes)]);

    private NodesNode BindNodes(Syntax syntax) =>
        Bind(syntax) as NodesNode
        ?? throw CreateError(syntax, Codes.ConditionType, $"{Quote(syntax)} is not a node");

    private ConditionNode BindCall(CallSyntax syntax)
    {
        var function = _facts.FindFunction(syntax.Name)
            ?? throw CreateError(
                syntax with { Length = syntax.Name.Length }, GetUnknownFunctionCode(syntax.Name),
                _facts.DescribeUnknownFunction(syntax.Name));
        if (syntax.Arguments.Count < function.RequiredArgumentCount
            || syntax.Arguments.Count > function.Parameters.Count)
            throw CreateError(
                syntax,
                Codes.WrongArguments,
                $"'{syntax.Name}' takes {function.ArgumentCountText}, not {syntax.Arguments.Count}: {function.Usage}");
        var arguments = syntax.Arguments.Select((each, i) =>
            BindArgument(function, function.Parameters[i], each)).ToArray();
        return function.CreateNode(arguments, _text.Substring(syntax.At, syntax.Length));
    }

    private string GetUnknownFunctionCode(string name) =>
        _facts.IsNotSupportedYet(name) ? Codes.NotSupportedYet : Codes.UnknownFunction;

    private Argument BindArgument(Fact function, ParameterKind kind, Syntax syntax)
    {
        var name = (syntax as NameSyntax)?.Name;
        switch (kind)
        {
            case ParameterKind.Resource:
                if (name is not null && _names.FindResources(name) is { } resources) return new Argument(resources);
                throw CreateError(
                    syntax,
                    Codes.UnknownResource,
                    $"unknown resource {Quote(syntax)} in "
                    + $"'{function.Name}'.{FormatHint(name, _names.Resources, "resources")}");
            case ParameterKind.Step:
                var step = name is null ? -1 : _names.FindStep(name);
                if (step >= 0) return new Argument([step]);
                throw CreateError(
                    syntax,
                    Codes.UnknownStep,
                    $"unknown step {Quote(syntax)} in '{function.Name}'.{FormatHint(name, _names.Steps, "steps")}");
            // Such a function accepts only the literal word "members", which carries no value.
            case ParameterKind.Members:
                if (name == "members") return new Argument(indices: []);
                throw CreateError(
                    syntax, Codes.WrongArguments, $"'{function.Name}' is asked of members only: {function.Usage}");
            default:
                return BindNodesArgument(function, syntax, name);
        }
    }

    /// <summary>
    /// Binds an argument that names nodes. The function must hold for each of them, unless the argument is <c>any</c>
    /// or <c>majority</c>. <paramref name="name"/> is null if the argument is not a bare name.
    /// </summary>
    private Argument BindNodesArgument(Fact function, Syntax syntax, string? name)
    {
        if (name == "any") return new Argument(new ConstantNodes(_names.AllNodes), Quantifier.Any);
        if (name == "majority") return new Argument(new ConstantNodes(_names.AllNodes), Quantifier.Majority);
        if (name is not null && name != "members" && _names.FindResources(name) is not null)
            throw CreateError(
                syntax,
                Codes.ConditionType,
                $"'{name}' is a resource, but '{function.Name}' is asked of nodes: {function.Usage}");
        if (syntax is NameSyntax word && TryBindNodeName(word) is null && _facts.FindWord(word.Name) is null)
            throw CreateError(
                syntax,
                Codes.UnknownNode,
                $"unknown node '{name}' in '{function.Name}'.{FormatHint(name, _names.Nodes, "nodes")}");
        return new Argument(BindNodes(syntax), Quantifier.Each);
    }

    /// <summary>Suggests the name that was probably meant, or else lists the first ten known names.</summary>
    private static string FormatHint(string? name, IReadOnlyList<string> known, string pluralNoun)
    {
        var hint = name is null ? "" : Suggestion.For(name, known);
        var listed = known.Where(each => each != "").Take(10).ToList();
        if (hint != "") return hint;
        return listed.Count == 0
            ? $" There are no {pluralNoun}."
            : $" The {pluralNoun} are {string.Join(", ", listed)}.";
    }

    private static string DescribeType(ConditionNode node) => node switch
    {
        BooleanNode => "a truth",
        NumberNode => "a number",
        _ => "nodes",
    };

    private string Quote(Syntax syntax) => syntax is BinarySyntax binary
        ? $"this '{binary.Operator}'"
        : $"'{_text.Substring(syntax.At, syntax.Length)}'";

    private static ConditionException CreateError(Syntax syntax, string code, string message) =>
        new(code, syntax.At, syntax.Length, message);
}
