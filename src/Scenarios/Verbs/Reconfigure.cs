using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>A verb that applies another cluster file to the running cluster, like <c>ocf config apply</c>.</summary>
/// <remarks>
/// The step describes only the differences from the scenario's cluster, in a <see cref="ClusterChange"/>. This type
/// holds the step's JSON schema, reads and writes its YAML, and draws random changes for swarms.
/// </remarks>
public sealed record Reconfigure(ClusterChange Change) : DirectVerb
{
    private const int MaxVotes = 100;

    // The three keys that give a group or resource another id. Steps and claims keep the old id as an "alias".
    private static readonly (string Word, AliasKind Value)[] AliasKindNames =
        [("rename", AliasKind.Rename), ("regroup", AliasKind.Regroup), ("replace", AliasKind.Replace)];

    internal static VerbKind Definition { get; } = new(
        "reconfigure", VerbFamily.Operator,
        """
        description: >-
          An operator applies a cluster file that differs from the scenario's as these keys describe. When the step's
          'for' time ends, the operator applies the original file again. The nodes adopt a change at different moments.
          A change of votes is refused if it could let two halves have quorum at once.
        type: object
        additionalProperties: false
        properties:
          remove:
            $ref: "#/definitions/id"
            description: A group or resource that the new file lacks. The operator stops it first.
          rename:
            $ref: "#/definitions/id"
            description: >-
              A group with its members, or a resource, that gets another id. Steps and claims go on using the old id. A
              simulated resource without parameters is known to its agent by its id, so it restarts.
          regroup:
            $ref: "#/definitions/id"
            description: A group that gets another id and keeps its members, or a resource that joins a new group.
          replace:
            $ref: "#/definitions/id"
            description: A group whose first member gets another id and another agent, but controls the same service.
          groups:
            type: array
            description: The groups and resources that differ. Only 'ocf real compare' supports this key.
            items:
              type: object
              required: [id]
              additionalProperties: false
              properties:
                id: {$ref: "#/definitions/id", description: "A group, or a resource that belongs to no group."}
                members:
                  type: array
                  items: {$ref: "#/definitions/id"}
                  description: >-
                    The members that remain, in any order. An empty list removes the group and its constraints.
                clone-max: {type: integer, minimum: 1, maximum: 64, description: The most instances of the clone.}
          prefer:
            type: object
            required: [resource, node]
            additionalProperties: false
            description: A location constraint with the score INFINITY.
            properties:
              resource: {$ref: "#/definitions/id", description: "A group, or a resource that belongs to no group."}
              node: {$ref: "#/definitions/id", description: The node.}
          reversed: {type: boolean, description: Resources and fence devices are listed in reverse order.}
          long: {type: boolean, description: A comment makes the file so long that it is replicated in parts.}
          monitor: {$ref: "#/definitions/duration", description: The interval of the monitor of each resource.}
          token: {$ref: "#/definitions/duration", description: "The token, with a consensus of 1.2 times that."}
          votes:
            type: array
            description: The votes of each member, in the order of the nodes.
            items: {type: integer, minimum: 0, maximum: 100}
          zones:
            type: array
            description: The zone of each member, in the order of the nodes. An empty list removes all zones.
            items: {type: string}
          without:
            type: array
            description: >-
              The nodes that the new file lacks. The operator has them leave first. If the step is at 0s, the other
              nodes start with the new file instead. Before a later file brings such a node back, that file is copied
              to the node, and the node is restarted.
            items: {$ref: "#/definitions/id"}
          fencing:
            type: array
            description: >-
              The fence devices that differ. To test adding a device, remove it in a step at 0s, so that the simulated
              nodes start without it. A fencing level that has lost a device is dropped.
            items:
              type: object
              required: [id]
              additionalProperties: false
              properties:
                id: {$ref: "#/definitions/id", description: A device of the scenario.}
                targets:
                  type: array
                  description: The targets that remain. An empty list removes the device.
                  items: {$ref: "#/definitions/id"}
                timeout: {$ref: "#/definitions/duration", description: Its timeout.}
          two-node:
            type: boolean
            description: Switches both two-node and wait-for-all. By default, removing a node of a pair turns both off.
          wait-for-all: {type: boolean, description: Switches wait-for-all alone.}
          quorum:
            type: object
            description: Replaces the cluster's quorum, with the same keys. An empty mapping leaves only the majority.
          tickets:
            type: array
            description: Replaces the cluster's tickets, with the same keys. The other sites keep theirs.
            items: {type: object}
        examples:
          - {prefer: {resource: vip, node: n2}, token: 3s}
        """,
        Read)
    {
        For = UseOfFor.Allowed,
        Faults =
        [
            // A swarm draws this kind only if its mix names it (IsOnRequest).
            new("reconfigure", "An operator applies another cluster file. Only a mix that names it has it.", Weight: 6,
                ChaosNeeds.Resources, IsSafe: true, verb => verb is Reconfigure,
                draw => new(new Reconfigure(CreateRandomChange(draw)), draw.Lasts(leastMs: 200, mostMs: 20_000)))
            {
                IsOnRequest = true,
            },
        ],
    };

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations
    {
        get
        {
            if (!Change.Absent.IsEmpty) return [Act.RemoveNode];
            return [Change.Groups.Count > 0 ? Act.ChangeGroups : Act.Reconfigure];
        }
    }

    internal override YamlNode Write(StepWriter steps)
    {
        var cluster = steps.Cluster;
        var mapping = new MappingBuilder();
        if (Change.Removed is { } removed) mapping.Add("remove", cluster.Groups[removed].Id);
        if (Change.Alias is var (kind, aliased))
            mapping.Add(Words.Of(AliasKindNames, kind), cluster.Groups[aliased].Id);
        if (Change.Preferred is var (group, node))
            mapping.Add(
                "prefer",
                new MappingBuilder().Add("resource", cluster.Groups[group].Id).Add("node", cluster.NameOf(node))
                    .Mapping);
        mapping.AddFlag("reversed", Change.IsReversed).AddTime("monitor", Change.Monitor)
            .AddTime("token", Change.Token);
        mapping.AddFlag("long", Change.HasLongComment).Add("groups", GroupChangeYaml.Write(Change.Groups));
        if (Change.Votes.Count > 0)
            mapping.Add("votes", MappingBuilder.CreateSequence(Change.Votes.Select(each => $"{each}")));
        if (Change.Zones is { } zones) mapping.Add("zones", MappingBuilder.CreateSequence(zones));
        var absent = cluster.Names.Where(name => cluster.FindNode(name) is { } each && Change.Absent.Contains(each));
        if (!Change.Absent.IsEmpty) mapping.Add("without", MappingBuilder.CreateSequence(absent));
        if (Change.Devices.Count > 0)
            mapping.Add(
                "fencing", new YamlSequence(Place: default, [.. Change.Devices.Select(each => Write(each, cluster))]));
        // The default value is the opposite, so that these two flags are written even when they are false.
        if (Change.IsTwoNode is { } isTwoNode) mapping.AddFlag("two-node", isTwoNode, !isTwoNode);
        if (Change.WaitsForAll is { } waitForAll) mapping.AddFlag("wait-for-all", waitForAll, !waitForAll);
        if (Change.Quorum is { } quorum) mapping.Add("quorum", QuorumWriter.Write(quorum).Mapping);
        if (Change.Tickets is { } tickets)
            mapping.Add("tickets", TicketsText.Write(tickets) ?? new YamlSequence(Place: default, Items: []));
        return mapping.Mapping;
    }

    internal override Action Execute(IScenarioHost host)
    {
        // A change of 'groups' is supported only by 'ocf real compare'.
        var isSimulator = host.Facts is IExactTruth;
        if (Change.Groups.Count > 0 && isSimulator)
        {
            host.Fail(GroupChange.UnsupportedMessage);
            return NoUndo;
        }

        host.Report(Kind.Name, node: null, "an operator applies another cluster file");
        if (host.ReportIfRefused("config apply", host.Injector.Editor.Apply(Change))) return NoUndo;
        return () =>
        {
            host.Report(Kind.Name, node: null, "an operator applies the first cluster file again");
            // An empty change is the scenario's original file.
            host.Injector.Editor.Apply(new ClusterChange());
        };
    }

    private static YamlMapping Write(DeviceChange device, ClusterConfiguration cluster) => new MappingBuilder()
        .Add("id", device.Id)
        .Add("targets",
            device.Targets is { } targets ? MappingBuilder.CreateSequence(targets.Select(cluster.NameOf)) : null)
        .AddTime("timeout", device.Timeout).Mapping;

    /// <summary>
    /// Draws a random change. One in three gives one member two votes, and one in eight adds the long comment.
    /// </summary>
    private static ClusterChange CreateRandomChange(ChaosDraw draw)
    {
        var cluster = draw.Cluster;
        var group = draw.Group;
        var memberCount = cluster.MemberNodes.Count;
        var doubleVoteIndex = draw.Between(0, memberCount - 1);
        var node = cluster.FindNode(draw.OneOf<string>([.. cluster.Names])) ?? default;
        return new ClusterChange
        {
            Removed = draw.CoinFlip && ClusterChange.CanRemove(cluster, group) ? group : null,
            Preferred = draw.CoinFlip ? (draw.Group, node) : null,
            IsReversed = draw.CoinFlip,
            Monitor = draw.CoinFlip ? TimeSpan.FromMilliseconds(draw.Between(500, 5000)) : default,
            // A zero token leaves the token as it is.
            Token = draw.OneOf(0, 0, 700, 2000) * TimeSpan.FromMilliseconds(1),
            Votes = draw.Between(0, 2) == 0 && !cluster.Quorum.TwoNode
                ? [.. Enumerable.Range(0, memberCount).Select(each => each == doubleVoteIndex ? 2 : 1)]
                : [],
            HasLongComment = draw.Between(0, 7) == 0,
        };
    }

    private static Reconfigure? Read(VerbParseContext context, YamlNode value)
    {
        if (context.ReadMapping(value) is not { } mapping) return null;
        var values = context.Values;
        var removeKey = mapping.Get("remove");
        var votesKey = mapping.Get("votes");
        var change = new ClusterChange
        {
            Removed = removeKey is null ? null : context.ResolveGroup(removeKey),
            Preferred = ReadPreferred(context, mapping.Get("prefer")),
            Groups = GroupChangeYaml.Read(context, mapping.Get("groups")),
            Alias = ReadAlias(context, mapping),
            IsReversed = values.Flag(mapping.Get("reversed"), "'reversed'", otherwise: false),
            HasLongComment = values.Flag(mapping.Get("long"), "'long'", otherwise: false),
            Monitor = values.Time(mapping.Get("monitor"), "'monitor'", TimeSpan.Zero),
            Token = values.Time(mapping.Get("token"), "'token'", TimeSpan.Zero),
            Votes = [.. values.List(votesKey, "'votes'")
                .Select(each => values.Number(each, "a vote", otherwise: 1, min: 0, MaxVotes))],
            Zones = ReadZones(context, mapping.Get("zones")),
            Absent = ReadAbsent(context, mapping.Get("without")),
            WaitsForAll = mapping.Get("wait-for-all") is { } waitForAll
                ? values.Flag(waitForAll, "'wait-for-all'", otherwise: false)
                : null,
        };
        var devices =
            values.List(mapping.Get("fencing"), "'fencing'").Select(each => ReadDevice(context, each, change));
        change = change with { Devices = [.. devices.OfType<DeviceChange>()] };
        if (mapping.Get("two-node") is { } flag)
            change = change with { IsTwoNode = ReadTwoNode(context, flag, change) };
        if (mapping.Get("quorum") is { } rules) change = change with { Quorum = ReadQuorum(context, rules, change) };
        if (mapping.Get("tickets") is { } tickets)
        {
            var ticketsReader = new TicketsText(values, context.Cluster, isRealCluster: false);
            change = change with { Tickets = ticketsReader.Read(tickets) };
        }

        mapping.Finish();
        Validate(context, value, change, removeKey, votesKey);
        return new Reconfigure(change);
    }

    /// <summary>Reports the contradictions between the keys of a change, and between them and the cluster.</summary>
    private static void Validate(
        VerbParseContext context, YamlNode value, ClusterChange change, YamlNode? removeKey, YamlNode? votesKey)
    {
        if (change is { Groups.Count: > 0, Alias: not null })
            context.ReportError(value.Place, Codes.Contradiction, "'groups' cannot stand beside a change of ids");
        if (removeKey is not null && change.Removed is { } group && !ClusterChange.CanRemove(context.Cluster, group))
            context.ReportError(
                removeKey.Place, Codes.Contradiction,
                "'remove' takes no instance of a globally unique clone, and needs a cluster without constraints");
        if (votesKey is null) return;
        var memberCount = context.Cluster.MemberNodes.Count;
        if (change.Votes.Count != memberCount || context.Cluster.Quorum.TwoNode)
            context.ReportError(
                votesKey.Place, Codes.Contradiction,
                $"'votes' needs a number for each of the {memberCount} members, and a cluster without 'two-node'");
        else if (change.Votes.Sum() == 0)
            context.ReportError(votesKey.Place, Codes.Contradiction, "no node has a vote, so there is never quorum");
    }

    /// <summary>Reads <c>rename</c>, <c>regroup</c> or <c>replace</c>, of which at most one may be given.</summary>
    private static (AliasKind, int)? ReadAlias(VerbParseContext context, MappingReader mapping)
    {
        (AliasKind, int)? alias = null;
        foreach (var (word, kind) in AliasKindNames)
        {
            if (mapping.Get(word) is not { } id || context.ResolveGroup(id) is not { } group) continue;
            var problem = alias is null
                ? ResourceAliases.FindRejectionReason(kind, context.Cluster.Groups[group], context.Cluster)
                : "cannot stand beside 'rename' or 'regroup'";
            if (problem is not null) context.ReportError(id.Place, Codes.Contradiction, $"'{word}' {problem}");
            alias = (kind, group);
        }

        return alias;
    }

    private static DeviceChange? ReadDevice(VerbParseContext context, YamlNode value, ClusterChange change)
    {
        if (context.Values.Mapping(value, "a fencing device") is not { } mapping) return null;
        var index = FailDevice.FindDevice(context, mapping.Require("id"));
        var targetsNode = mapping.Get("targets");
        var timeout = context.Values.Time(mapping.Get("timeout"), "'timeout'", TimeSpan.Zero);
        var targets = NodeSet.Empty;
        foreach (var each in context.Values.List(targetsNode, "'targets'"))
            if (ReadNode(context, each, "a target") is { } node)
                targets += node;
        mapping.Finish();
        if (index < 0) return null;
        var device = context.Cluster.Fencing[index];

        // A zero token or timeout means that the change leaves it as it is.
        var token = change.Token == default ? context.Cluster.Timing.Token : change.Token;
        if (!device.Targets.Contains(targets))
            context.ReportError(
                value.Place, Codes.Contradiction, $"'{device.Id}' of the cluster lacks one of these targets");
        if (device.IsWatchdog && timeout != default && timeout < token * WatchdogTimes.LeastTokens)
            context.ReportError(
                value.Place, Codes.OutOfBounds,
                $"the 'timeout' of a watchdog must be at least {WatchdogTimes.LeastTokens} times 'token'");
        return new DeviceChange(device.Id, targetsNode is null ? null : targets, timeout);
    }

    private static QuorumOptions ReadQuorum(VerbParseContext context, YamlNode value, ClusterChange change)
    {
        // The rules are validated against the members and votes that the cluster has after the change.
        NodeEntry[] members =
        [
            .. from each in context.Cluster.MemberNodes.Select(id => id).Index()
               where !change.Absent.Contains(each.Item)
               let node = context.Cluster.Nodes[each.Item.Index]
               let votes = each.Index < change.Votes.Count ? change.Votes[each.Index] : node.Votes
               select new NodeEntry(node.Name, value.Place, votes, node.Port, ClockModel.Right) { Id = each.Item },
        ];
        var rules = new QuorumReader(context.Values, members, isRealCluster: false).Read(value);
        if (rules.TwoNode && HasWatchdogWithoutPoisonPill(context.Cluster))
            context.ReportError(
                value.Place, Codes.Contradiction, "'two-node' allows no watchdog without a poison pill");
        var hasZones = change.Zones is { } zones ? zones.Count > 0 : VoteMajority.HasZones(context.Cluster);
        if (hasZones && ZoneCheck.FindNodeCountingOption(rules) is { } option)
            context.ReportError(value.Place, Codes.Contradiction, $"{option} needs a cluster without zones");
        return rules;
    }

    private static bool ReadTwoNode(VerbParseContext context, YamlNode value, ClusterChange change)
    {
        var cluster = context.Cluster;
        var isTwoNode = context.Values.Flag(value, "'two-node'", otherwise: false);
        var votes = (cluster.MemberNodes - change.Absent).Select(node => cluster.Nodes[node.Index].Votes);
        var isContradictory = isTwoNode
            && (!votes.SequenceEqual([1, 1]) || change.Votes.Count > 0 || HasWatchdogWithoutPoisonPill(cluster));
        if (isContradictory)
            context.ReportError(
                value.Place, Codes.Contradiction,
                "'two-node' needs two members with one vote each, and no watchdog without a poison pill");
        return isTwoNode;
    }

    /// <summary>Returns whether the cluster fences by a watchdog without a poison pill.</summary>
    private static bool HasWatchdogWithoutPoisonPill(ClusterConfiguration cluster) =>
        cluster.Fencing.Any(device => device.IsWatchdog && !device.IsPoisonPill);

    private static string[]? ReadZones(VerbParseContext context, YamlNode? value)
    {
        if (value is null) return null;
        var values = context.Values;
        var memberCount = context.Cluster.MemberNodes.Count;
        string[] zones = [.. values.List(value, "'zones'").Select(each => ZoneCheck.Read(values, each))];
        if (zones.Length > 0 && (zones.Length != memberCount || context.Cluster.Quorum.TwoNode))
            context.ReportError(
                value.Place, Codes.Contradiction,
                $"'zones' needs a zone for each of the {memberCount} members, and a cluster without 'two-node'");
        return zones;
    }

    private static (int, NodeId)? ReadPreferred(VerbParseContext context, YamlNode? value)
    {
        if (context.Values.Mapping(value, "'prefer'") is not { } prefer) return null;
        var group = context.ResolveGroup(prefer.Require("resource"));
        var node = ReadNode(context, prefer.Require("node"), "'node'");
        prefer.Finish();
        return group is { } groupIndex && node is { } preferred ? (groupIndex, preferred) : null;
    }

    private static NodeSet ReadAbsent(VerbParseContext context, YamlNode? value)
    {
        var cluster = context.Cluster;
        var nodes = NodeSet.Empty;
        foreach (var each in context.Values.List(value, "'without'"))
            if (ReadNode(context, each, "a node") is { } node)
                nodes += node;
        if (value is not null && (nodes.Contains(cluster.MemberNodes) || cluster.Locations.Count > 0))
            context.ReportError(
                value.Place, Codes.Contradiction,
                "'without' must leave a member, and needs a cluster without locations");
        return nodes;
    }

    private static NodeId? ReadNode(VerbParseContext context, YamlNode? value, string keyName)
    {
        if (context.Values.Scalar(value, keyName) is not { } name) return null;
        if (context.Cluster.FindNode(name.Value) is { } node) return node;
        var hint = Suggestion.Hint(name.Value, context.Cluster.Names, "nodes");
        context.ReportError(name.Place, Codes.UnknownWord, $"unknown node '{name.Value}'.{hint}");
        return null;
    }
}
