using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A term that a condition on the cluster can use: a word such as <c>dc</c>, or a function such as <c>active(vip)</c>.
/// A function of resources accepts a group's id for all its members. A fact's value is null if it cannot be known.
/// </summary>
/// <remarks>
/// Each factory method is named after the arguments that the fact has in a condition. Its last parameter is a callback
/// that computes the fact's value from <see cref="IFacts"/>, the observed state of the cluster.
/// </remarks>
public sealed class Fact
{
    private Fact(
        string name,
        string usage,
        IReadOnlyList<ParameterKind> parameters,
        int requiredArgumentCount,
        Func<Argument[], string, ConditionNode> createNode)
    {
        Name = name;
        Usage = usage;
        Parameters = parameters;
        RequiredArgumentCount = requiredArgumentCount;
        CreateNode = createNode;
    }

    public string Name { get; }

    /// <summary>The help text: the syntax, a colon, and the meaning.</summary>
    public string Usage { get; }

    internal IReadOnlyList<ParameterKind> Parameters { get; }

    internal int RequiredArgumentCount { get; }

    /// <summary>Builds the expression node from the arguments and the source text.</summary>
    internal Func<Argument[], string, ConditionNode> CreateNode { get; }

    /// <summary>The number of arguments in words, for error messages.</summary>
    internal string ArgumentCountText => (RequiredArgumentCount, Parameters.Count) switch
    {
        (1, 1) => "one argument",
        (1, 2) => "one or two arguments",
        _ => $"{RequiredArgumentCount} to {Parameters.Count} arguments",
    };

    /// <summary>Returns a fact with the same name and parameters, but another implementation.</summary>
    internal Fact WithImplementation(Func<Argument[], string, ConditionNode> createNode) =>
        new(Name, Usage, Parameters, RequiredArgumentCount, createNode);

    /// <summary>Defines a word with a boolean value.</summary>
    public static Fact Of(string name, string usage, Func<IFacts, bool?> ask) =>
        new(name, usage, parameters: [], requiredArgumentCount: 0, (_, text) => new FactNode(ask) { Text = text });

    /// <summary>Defines a word whose value is a set of nodes.</summary>
    public static Fact Of(string name, string usage, Func<IFacts, NodeSet?> ask) =>
        new(name, usage, parameters: [], requiredArgumentCount: 0, (_, text) => new FactNodes(ask) { Text = text });

    /// <summary>Defines a predicate on a node. It can be applied to all, any or a majority of a set of nodes.</summary>
    public static Fact OfNode(string name, string usage, Func<IFacts, NodeId, bool?> ask) => new(
        name, usage, [ParameterKind.Nodes], requiredArgumentCount: 1,
        (arguments, text) => new NodePredicate(ask, arguments[0].Quantifier, arguments[0].Nodes) { Text = text });

    /// <summary>Defines a count for a node. For several nodes the counts are summed.</summary>
    public static Fact OfNode(string name, string usage, Func<IFacts, NodeId, int?> ask) => new(
        name,
        usage,
        [ParameterKind.Nodes],
        requiredArgumentCount: 1,
        (arguments, text) => new NodeNumber(ask, arguments[0].Nodes) { Text = text });

    /// <summary>Defines a function that maps nodes to other nodes.</summary>
    public static Fact OfNode(string name, string usage, Func<IFacts, NodeId, NodeSet?> ask) => new(
        name,
        usage,
        [ParameterKind.Nodes],
        requiredArgumentCount: 1,
        (arguments, text) => new MappedNodes(ask, arguments[0].Nodes) { Text = text });

    /// <summary>Defines a count for a node, over the given resources or, without that argument, over all.</summary>
    public static Fact OfNodeAndResources(string name, string usage, Func<IFacts, NodeId, int[]?, int?> ask) => new(
        name, usage, [ParameterKind.Nodes, ParameterKind.Resource], requiredArgumentCount: 1, (arguments, text) =>
        {
            var resources = arguments.Length > 1 ? arguments[1].Indices : null;
            return new NodeNumber((facts, node) => ask(facts, node, resources), arguments[0].Nodes) { Text = text };
        });

    /// <summary>Defines a predicate on resources, which are identified by their indices.</summary>
    public static Fact OfResources(string name, string usage, Func<IFacts, int[], bool?> ask) => new(
        name, usage, [ParameterKind.Resource], requiredArgumentCount: 1,
        (arguments, text) => new FactNode(facts => ask(facts, arguments[0].Indices)) { Text = text });

    /// <summary>Defines a count for resources.</summary>
    public static Fact OfResources(string name, string usage, Func<IFacts, int[], int?> ask) => new(
        name, usage, [ParameterKind.Resource], requiredArgumentCount: 1,
        (arguments, text) => new FactNumber(facts => ask(facts, arguments[0].Indices)) { Text = text });

    /// <summary>Defines a function that maps resources to a set of nodes.</summary>
    public static Fact OfResources(string name, string usage, Func<IFacts, int[], NodeSet?> ask) => new(
        name, usage, [ParameterKind.Resource], requiredArgumentCount: 1,
        (arguments, text) => new FactNodes(facts => ask(facts, arguments[0].Indices)) { Text = text });

    /// <summary>
    /// Defines a predicate on the members as a whole. Its only valid argument is the word <c>members</c>.
    /// </summary>
    public static Fact OfMembers(string name, string usage, Func<IFacts, bool?> ask) =>
        new(name, usage, [ParameterKind.Members], requiredArgumentCount: 1, (_, text) =>
            new FactNode(ask) { Text = text });

    /// <summary>Defines a predicate on a step of the scenario, which is identified by its index.</summary>
    public static Fact OfStep(string name, string usage, Func<IFacts, int, bool?> ask) => new(
        name, usage, [ParameterKind.Step], requiredArgumentCount: 1,
        (arguments, text) => new FactNode(facts => ask(facts, arguments[0].Indices[0])) { Text = text });
}
