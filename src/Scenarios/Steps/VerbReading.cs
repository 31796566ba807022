using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>What the reader of a verb has: the rest of the file, and what all verbs read alike.</summary>
/// <param name="name">Of the verb, for complaints.</param>
/// <param name="lasts">What the step says beside the verb under <c>for</c>.</param>
/// <param name="isAimed">The step waits for a transition, whose node is <c>$node</c>.</param>
internal sealed class VerbReading(
    ReadContext context, string name, bool inRolling, SpanDistribution? lasts, bool isAimed = false)
{
    private readonly SelectorReader _selectors = new(context, inRolling || isAimed);

    public ReadContext Context => context;

    public ValueReader Values => context.Values;

    public ClusterConfiguration Cluster => context.Cluster;

    public bool InRolling => inRolling;

    /// <summary>After so long the verb is undone: said beside it, or in its value.</summary>
    public SpanDistribution? For { get; set; } = lasts;

    public void Error(Place place, string code, string message) => context.Error(place, code, message);

    public MappingReader? Mapping(YamlNode value) => Values.Mapping(value, $"'{name}'");

    public NodeSelector? Nodes(YamlNode value) => _selectors.Read(value, $"'{name}'");

    public NodeSelector? Nodes(YamlNode? node, string where) => _selectors.Read(node, where);

    public void TakeFor(MappingReader mapping) => For = Values.Span(mapping.Take("for"), "'for'") ?? For;

    public SpanDistribution? TakeDownFor(MappingReader? mapping) =>
        Values.Span(mapping?.Take("down-for"), "'down-for'");

    /// <summary>Nodes by themselves, or a mapping with <c>node</c> and more.</summary>
    /// <param name="make">Gets the mapping, if there is one, to take what else it has.</param>
    public Verb? Target(YamlNode value, Func<NodeSelector, MappingReader?, Verb> make)
    {
        if (value is not YamlMapping) return Nodes(value) is { } plain ? make(plain, null) : null;
        if (Mapping(value) is not { } target) return null;
        var nodes = Nodes(target.Require("node"), "'node'");
        var verb = make(nodes ?? NodeSelector.All, target);
        TakeFor(target);
        target.NotYet("version");
        target.Finish();
        return nodes is null ? null : verb;
    }

    /// <summary>A mapping with <c>node</c> and more.</summary>
    public Verb? Mapped(YamlNode value, Func<NodeSelector, MappingReader, Verb?> make)
    {
        if (Mapping(value) is not { } mapping) return null;
        var nodes = Nodes(mapping.Require("node"), "'node'");
        var verb = make(nodes ?? NodeSelector.All, mapping);
        mapping.Finish();
        return nodes is null ? null : verb;
    }

    /// <summary>How many times something goes wrong; null for every time.</summary>
    public int? TakeCount(MappingReader fault) =>
        fault.Take("count") is { } node ? Values.Number(node, "'count'", 1, 1, 1_000_000) : null;

    /// <summary>How long something takes that is slow.</summary>
    /// <param name="owners">The values of <c>how</c> that take it.</param>
    public SpanDistribution TakeTakes(MappingReader fault, bool isNeeded, string owners)
    {
        var takes = fault.Take("takes");
        if (isNeeded && takes is null)
            Error(fault.Mapping.Place, Codes.MissingKey, $"{fault.Where} lacks the key 'takes': how long it is slow");
        if (!isNeeded && takes is not null)
            Error(takes.Place, Codes.Contradiction, $"'takes' belongs to {owners} only");
        return Values.Span(takes, "'takes'") ?? SpanDistribution.Zero;
    }

    /// <summary>Index of a group, or of a resource that stands alone and so is one; null with a complaint.</summary>
    public int? Group(YamlNode? node)
    {
        if (Values.Scalar(node, "a resource or group") is not { } id) return null;
        foreach (var group in Cluster.Groups)
        {
            if (group.Id == id.Value) return group.Index;
            foreach (var member in group.Members)
            {
                if (member.Id != id.Value) continue;
                Error(
                    id.Place,
                    Codes.UnknownResource,
                    $"'{id.Value}' stands and falls with its group; name the group: {group.Id}");
                return null;
            }
        }

        return Unknown(id, Cluster.Groups.Select(each => each.Id));
    }

    /// <summary>Index of a resource; null with a complaint.</summary>
    public int? Resource(YamlNode? node)
    {
        if (Values.Scalar(node, "a resource") is not { } id) return null;
        foreach (var resource in Cluster.Resources)
            if (resource.Id == id.Value)
                return resource.Index;
        foreach (var group in Cluster.Groups)
        {
            if (group.Id != id.Value) continue;
            var members = string.Join(", ", group.Members.Select(member => member.Id));
            Error(id.Place, Codes.UnknownResource, $"'{id.Value}' is a group; name one of its members: {members}");
            return null;
        }

        return Unknown(id, Cluster.Resources.Select(each => each.Id));
    }

    private int? Unknown(YamlScalar id, IEnumerable<string> known)
    {
        var hint = Suggestion.Hint(id.Value, known, "resources");
        Error(id.Place, Codes.UnknownResource, $"unknown resource '{id.Value}'.{hint}");
        return null;
    }
}
