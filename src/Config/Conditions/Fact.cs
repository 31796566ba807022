using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Something that a condition can ask: a word (<c>dc</c>) or a function (<c>active(vip)</c>). A function of resources
/// takes the id of a group for all its members. What a fact answers is null where its world cannot know.
/// </summary>
public sealed class Fact
{
    private Fact(
        string name,
        string usage,
        IReadOnlyList<ParameterKind> parameters,
        int least,
        Func<Argument[], string, ConditionNode> make)
    {
        Name = name;
        Usage = usage;
        Parameters = parameters;
        Least = least;
        Make = make;
    }

    public string Name { get; }

    /// <summary>How it is written, a colon, and what it is then.</summary>
    public string Usage { get; }

    internal IReadOnlyList<ParameterKind> Parameters { get; }

    /// <summary>How many of its arguments must be given.</summary>
    internal int Least { get; }

    /// <summary>Makes it from its arguments and its text.</summary>
    internal Func<Argument[], string, ConditionNode> Make { get; }

    internal string CountText => (Least, Parameters.Count) switch
    {
        (1, 1) => "one argument",
        (1, 2) => "one or two arguments",
        _ => $"{Least} to {Parameters.Count} arguments",
    };

    /// <summary>The fact with the same name and arguments, but another answer.</summary>
    internal Fact AnsweredBy(Func<Argument[], string, ConditionNode> make) => new(Name, Usage, Parameters, Least, make);

    /// <summary>A word that is true or not.</summary>
    public static Fact Of(string name, string usage, Func<IFacts, bool?> ask) =>
        new(name, usage, [], 0, (_, text) => new FactNode(ask) { Text = text });

    /// <summary>A word for nodes.</summary>
    public static Fact Of(string name, string usage, Func<IFacts, NodeSet?> ask) =>
        new(name, usage, [], 0, (_, text) => new FactNodes(ask) { Text = text });

    /// <summary>Something that is true of nodes, or of a part of them.</summary>
    public static Fact OfNode(string name, string usage, Func<IFacts, NodeId, bool?> ask) => new(
        name, usage, [ParameterKind.Nodes], 1,
        (given, text) => new NodePredicate(ask, given[0].Quantifier, given[0].Nodes) { Text = text });

    /// <summary>Something that is counted of nodes and added up.</summary>
    public static Fact OfNode(string name, string usage, Func<IFacts, NodeId, int?> ask) => new(
        name, usage, [ParameterKind.Nodes], 1, (given, text) => new NodeNumber(ask, given[0].Nodes) { Text = text });

    /// <summary>Nodes that other nodes stand for.</summary>
    public static Fact OfNode(string name, string usage, Func<IFacts, NodeId, NodeSet?> ask) => new(
        name, usage, [ParameterKind.Nodes], 1, (given, text) => new MappedNodes(ask, given[0].Nodes) { Text = text });

    /// <summary>Something that is counted of nodes, and of some resources or of all.</summary>
    public static Fact OfNodeAndResources(string name, string usage, Func<IFacts, NodeId, int[]?, int?> ask) => new(
        name, usage, [ParameterKind.Nodes, ParameterKind.Resource], 1, (given, text) =>
        {
            var resources = given.Length > 1 ? given[1].Indices : null;
            return new NodeNumber((facts, node) => ask(facts, node, resources), given[0].Nodes) { Text = text };
        });

    public static Fact OfResources(string name, string usage, Func<IFacts, int[], bool?> ask) => new(
        name, usage, [ParameterKind.Resource], 1,
        (given, text) => new FactNode(facts => ask(facts, given[0].Indices)) { Text = text });

    public static Fact OfResources(string name, string usage, Func<IFacts, int[], int?> ask) => new(
        name, usage, [ParameterKind.Resource], 1,
        (given, text) => new FactNumber(facts => ask(facts, given[0].Indices)) { Text = text });

    public static Fact OfResources(string name, string usage, Func<IFacts, int[], NodeSet?> ask) => new(
        name, usage, [ParameterKind.Resource], 1,
        (given, text) => new FactNodes(facts => ask(facts, given[0].Indices)) { Text = text });

    /// <summary>Something that is true of the members as a whole: it takes the word <c>members</c> only.</summary>
    public static Fact OfMembers(string name, string usage, Func<IFacts, bool?> ask) =>
        new(name, usage, [ParameterKind.Members], 1, (_, text) => new FactNode(ask) { Text = text });

    /// <summary>Something that is true of a step of the scenario, by its index.</summary>
    public static Fact OfStep(string name, string usage, Func<IFacts, int, bool?> ask) => new(
        name, usage, [ParameterKind.Step], 1,
        (given, text) => new FactNode(facts => ask(facts, given[0].Indices[0])) { Text = text });
}
