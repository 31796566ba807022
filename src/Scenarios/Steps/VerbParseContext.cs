using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// The context passed to a verb's parser: the rest of the file, and helpers for the keys that many verbs share.
/// </summary>
/// <param name="name">The verb's name, for error messages.</param>
/// <param name="duration">The value of the step's <c>for</c> key.</param>
/// <param name="inRolling">The step is inside <c>rolling</c>, whose current node is <c>$node</c>.</param>
/// <param name="waitsForTransition">The step waits for a transition, whose node is <c>$node</c>.</param>
internal sealed class VerbParseContext(
    ScenarioReadContext context, string name, bool inRolling, SpanDistribution? duration,
    bool waitsForTransition = false)
{
    private readonly SelectorReader _selectors = new(context, inRolling || waitsForTransition);

    public ScenarioReadContext Context => context;

    public ValueReader Values => context.Values;

    public ClusterConfiguration Cluster => context.Cluster;

    public bool InRolling => inRolling;

    /// <summary>The time after which the verb is undone, given either in the step or in the verb's value.</summary>
    public SpanDistribution? Duration { get; set; } = duration;

    public void ReportError(Place place, string code, string message) => context.ReportError(place, code, message);

    public MappingReader? ReadMapping(YamlNode value) => Values.Mapping(value, $"'{name}'");

    public NodeSelector? ReadNodes(YamlNode value) => _selectors.Read(value, $"'{name}'");

    public NodeSelector? ReadNodes(YamlNode? node, string keyName) => _selectors.Read(node, keyName);

    public void ReadFor(MappingReader mapping) => Duration = Values.Span(mapping.Get("for"), "'for'") ?? Duration;

    public SpanDistribution? ReadDownFor(MappingReader? mapping) =>
        Values.Span(mapping?.Get("down-for"), "'down-for'");

    /// <summary>
    /// Parses a value that is either a node selector, or a mapping with <c>node</c> and further keys.
    /// </summary>
    /// <param name="createVerb">
    /// Creates the verb. Receives the mapping, if there is one, to read the further keys.
    /// </param>
    public Verb? ReadNodesOrMapping(YamlNode value, Func<NodeSelector, MappingReader?, Verb> createVerb)
    {
        if (value is not YamlMapping) return ReadNodes(value) is { } selector ? createVerb(selector, null) : null;
        if (ReadMapping(value) is not { } target) return null;
        var nodes = ReadNodes(target.Require("node"), "'node'");
        // Create the verb even if the nodes are invalid, so that errors in the further keys are reported too.
        var verb = createVerb(nodes ?? NodeSelector.All, target);
        ReadFor(target);
        target.MarkUnsupported("version");
        target.Finish();
        return nodes is null ? null : verb;
    }

    /// <summary>Parses a value that must be a mapping with <c>node</c> and further keys.</summary>
    public Verb? ReadNodeMapping(YamlNode value, Func<NodeSelector, MappingReader, Verb?> createVerb)
    {
        if (ReadMapping(value) is not { } mapping) return null;
        var nodes = ReadNodes(mapping.Require("node"), "'node'");
        // Create the verb even if the nodes are invalid, so that errors in the further keys are reported too.
        var verb = createVerb(nodes ?? NodeSelector.All, mapping);
        mapping.Finish();
        return nodes is null ? null : verb;
    }

    /// <summary>Reads <c>count</c>, the number of times that something fails. Null means every time.</summary>
    public int? ReadCount(MappingReader fault) =>
        fault.Get("count") is { } node
            ? Values.Number(node, "'count'", otherwise: 1, min: 1, max: 1_000_000)
            : null;

    /// <summary>Reads <c>takes</c>, the duration of a slow operation.</summary>
    /// <param name="acceptingKinds">The values of <c>how</c> that accept this key, for the error message.</param>
    public SpanDistribution ReadSlowDuration(MappingReader fault, bool isNeeded, string acceptingKinds)
    {
        var takes = fault.Get("takes");
        if (isNeeded && takes is null)
            ReportError(
                fault.Mapping.Place, Codes.MissingKey, $"{fault.Where} lacks the key 'takes': how long it is slow");
        if (!isNeeded && takes is not null)
            ReportError(takes.Place, Codes.Contradiction, $"'takes' belongs to {acceptingKinds} only");
        return Values.Span(takes, "'takes'") ?? SpanDistribution.Zero;
    }

    /// <summary>
    /// Returns the index of a group, or null after reporting an error. A standalone resource counts as a group.
    /// </summary>
    public int? ResolveGroup(YamlNode? node)
    {
        if (Values.Scalar(node, "a resource or group") is not { } id) return null;
        foreach (var group in Cluster.Groups)
        {
            if (group.Id == id.Value) return group.Index;
            foreach (var member in group.Members)
            {
                if (member.Id != id.Value) continue;
                ReportError(
                    id.Place,
                    Codes.UnknownResource,
                    $"'{id.Value}' stands and falls with its group; name the group: {group.Id}");
                return null;
            }
        }

        return ReportUnknownResource(id, Cluster.Groups.Select(each => each.Id));
    }

    /// <summary>Returns the index of a resource, or null after reporting an error.</summary>
    public int? ResolveResource(YamlNode? node)
    {
        if (Values.Scalar(node, "a resource") is not { } id) return null;
        foreach (var resource in Cluster.Resources)
            if (resource.Id == id.Value)
                return resource.Index;
        foreach (var group in Cluster.Groups)
        {
            if (group.Id != id.Value) continue;
            var members = string.Join(", ", group.Members.Select(member => member.Id));
            ReportError(
                id.Place, Codes.UnknownResource, $"'{id.Value}' is a group; name one of its members: {members}");
            return null;
        }

        return ReportUnknownResource(id, Cluster.Resources.Select(each => each.Id));
    }

    private int? ReportUnknownResource(YamlScalar id, IEnumerable<string> known)
    {
        var hint = Suggestion.Hint(id.Value, known, "resources");
        ReportError(id.Place, Codes.UnknownResource, $"unknown resource '{id.Value}'.{hint}");
        return null;
    }
}
