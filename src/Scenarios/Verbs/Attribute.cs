using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>A verb that sets a node attribute, as a resource agent or an operator on that node would.</summary>
/// <remarks>
/// <c>IsTransient</c> makes the attribute last until the next boot. <c>Dampen</c> is how long the node waits for
/// further changes before it commits one. A name of the form <c>promotion-ban/CLONE</c> is special: the node then bans
/// all other nodes from that clone's promoted role.
/// </remarks>
public sealed record Attribute(NodeSelector Nodes, string Name, string Value, bool IsTransient, TimeSpan Dampen)
    : DirectVerb
{
    private const string DefaultValue = "yes";
    private const string HealthAttribute = "#health-disk";
    private const string BanPrefix = PromotionBan.Scope + "/";

    internal static VerbKind Definition { get; } = new(
        "attribute", VerbFamily.Operator,
        """
        description: A client on a node gives that node an attribute, which all nodes then know.
        type: object
        required: [node, name]
        additionalProperties: false
        properties:
          node:
            $ref: "#/definitions/nodes"
            description: The nodes that get it, each from a client of its own.
          name:
            type: string
            description: >-
              The name of the attribute. With promotion-ban/CLONE the node bans all others from that clone's promoted
              role, as DRBD's fence-peer handler does.
          value: {type: string, default: "yes", description: Its value.}
          until-boot:
            type: boolean
            default: false
            description: The attribute is forgotten when the machine boots, or the node leaves the cluster.
          dampen:
            $ref: "#/definitions/delay"
            description: The node waits so long for further changes, as with 'attrd_updater -d'.
        examples:
          - {node: n1, name: rack-4}
          - {node: n1, name: pingd, value: "0", dampen: 1s}
        """,
        Read)
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            ChaosKind.ForCommand(
                "attribute", "A node gets an attribute, if possible one that places resources.", ChaosNeeds.Nodes,
                verb => verb is Attribute, CreateRandom),
        ],
    };

    public override Lasting Lasts => Lasting.UntilEnded;

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.Command];

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("node", steps.Nodes.Write(Nodes))
        .Add("name", Name)
        .AddUnless(Value == DefaultValue, "value", Value)
        .AddFlag("until-boot", IsTransient)
        .AddTime("dampen", Dampen)
        .Mapping;

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [this with { Nodes = resolver.ResolveRunning(Nodes) }];

    /// <summary>Sets the attribute on the selected nodes, and returns an action that removes it again.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        if (ParseBannedGroup(Name) is { } group)
        {
            var liftBans = NoUndo;
            foreach (var node in host.GetTargets(Nodes, $"attribute {Name}")) liftBans += BanPeers(host, group, node);
            return liftBans;
        }
        SetOnNodes(host, Value, $"gets the attribute {Name}");
        return () => SetOnNodes(host, null, $"loses the attribute {Name}");
    }

    /// <summary>Returns the clone that a name such as <c>promotion-ban/db</c> is about; null for other names.</summary>
    private static string? ParseBannedGroup(string name) =>
        name.StartsWith(BanPrefix, StringComparison.Ordinal) ? name[BanPrefix.Length..] : null;

    /// <summary>
    /// Bans the promotion on all other nodes, as DRBD's fence-peer handler on that node would. Returns an action that
    /// lifts the ban.
    /// </summary>
    private Action BanPeers(IScenarioHost host, string group, NodeId node)
    {
        var owner = host.Cluster.NameOf(node);
        var ban = new PromotionBan(group, $"ban-by-{owner}", [owner], Source: "");
        // A PromotionBan lists the nodes that are exempt from it, which here is only the node that sets it.
        var command = $"attribute {Name}";
        if (host.Facts.ViewOf(node) is not { Level: >= FeatureLevel.PromotionBans })
        {
            host.Report(node: null,
                CommandTimelineEntries.NoEffect(command, $"{owner} has no view of level {FeatureLevel.PromotionBans}"));
            return NoUndo;
        }

        host.Report(Kind.Name, node, $"bans the promotion of {group} on all other nodes");
        new AttributeRequest(host, command, new(ban.AttributeName, ban.Value, TimeSpan.Zero)).SendOnce(node);
        return () =>
        {
            host.Report(Kind.Name, node, $"lifts its ban on the promotion of {group}");
            new AttributeRequest(host, $"{command} --remove", new(ban.AttributeName, null, TimeSpan.Zero))
                .SendUntilCommitted();
        };
    }

    /// <summary>Sets the attribute on each selected node, or removes it if the value is null.</summary>
    private void SetOnNodes(IScenarioHost host, string? value, string text)
    {
        var scope = IsTransient ? AttributeName.Transient : AttributeName.Permanent;
        foreach (var node in host.GetTargets(Nodes, $"attribute {Name}"))
        {
            var name = new AttributeName(scope, host.Cluster.NameOf(node), Name);
            host.Report(Kind.Name, node, text);
            var command = $"attribute {Name} {value ?? "--remove"} --node {name.Owner}";
            var request = new AttributeRequest(host, command, new SetAttribute(name, value, Dampen));
            if (value is null) request.SendUntilCommitted(node);
            else request.SendOnce(node);
        }
    }

    private static Attribute CreateRandom(ChaosDraw draw)
    {
        var cluster = draw.Cluster;
        // Collect the attributes that placement depends on. Skip those that the cluster sets itself: the built-in ones,
        // which begin with '#', and "routers".
        var namesInRules = cluster.Locations.SelectMany(each => each.Rules).SelectMany(GetAttributeNames);
        var namesInColocations = cluster.Colocations.Select(each => each.NodeAttribute);
        var names = namesInRules.Concat(namesInColocations)
            .OfType<string>().Where(name => !name.StartsWith('#') && name != "routers").ToList();

        // The health attribute affects placement under a health strategy. It is also the fallback if no other does.
        if (cluster.Properties.NodeHealthStrategy != NodeHealthStrategy.None || names.Count == 0)
            names.Add(HealthAttribute);
        var name = draw.OneOf<string>([.. names]);
        var value = name == HealthAttribute ? draw.OneOf("red", "yellow", "green") : draw.OneOf("0", "2", "100");
        // Dampen only transient attributes. If a node dies while it delays a removal, the removal is lost, which is
        // harmless only if the reboot clears the attribute anyway.
        var isTransient = draw.CoinFlip;
        var dampen = TimeSpan.FromSeconds(isTransient ? draw.OneOf(0, 0, 1) : 0);
        return new Attribute(draw.Node, name, value, isTransient, dampen);
    }

    private static IEnumerable<string?> GetAttributeNames(Rule rule) =>
    [
        rule.ScoreAttribute,
        .. rule.Conditions.OfType<AttributeCondition>().Select(each => each.Attribute),
        .. rule.Conditions.OfType<NestedCondition>().SelectMany(each => GetAttributeNames(each.Rule)),
    ];

    private static Attribute? Read(VerbParseContext parseContext, YamlNode value)
    {
        if (parseContext.ReadMapping(value) is not { } mapping) return null;
        var nodes = parseContext.ReadNodes(mapping.Require("node"), "'node'");
        var name = parseContext.Values.Scalar(mapping.Require("name"), "'name'")?.Value;
        var attributeValue = parseContext.Values.Scalar(mapping.Get("value"), "'value'")?.Value ?? DefaultValue;
        var isTransient = parseContext.Values.Flag(mapping.Get("until-boot"), "'until-boot'", otherwise: false);
        var dampenNode = mapping.Get("dampen");
        var dampen = parseContext.Values.Time(dampenNode, "'dampen'", TimeSpan.Zero, zeroAllowed: true);
        if (dampenNode is not null && dampen > SetAttribute.MaxDelay)
            parseContext.Values.Diagnostics.Error(dampenNode.Place, Codes.OutOfBounds, "'dampen' must be 1h at most");
        if (ParseBannedGroup(name ?? "") is { } id)
        {
            var hasOtherKeys = attributeValue != DefaultValue || isTransient || dampenNode is not null;
            // The groups of an anonymous clone, whose instances are interchangeable, have no instance number.
            var isAnonymousPromotable =
                parseContext.Cluster.Groups
                    .Any(each => each.Id == id && each is { IsPromotable: true, Instance: null });
            if (hasOtherKeys || !isAnonymousPromotable)
                parseContext.ReportError(
                    value.Place, Codes.OutOfBounds,
                    $"'{name}' must name an anonymous promotable clone, and takes no key but 'node'");
        }
        mapping.Finish();
        return nodes is not null && name is not null
            ? new Attribute(nodes, name, attributeValue, isTransient, dampen)
            : null;
    }
}
