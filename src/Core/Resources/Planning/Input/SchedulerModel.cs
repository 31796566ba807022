using System.Globalization;
using System.Runtime.CompilerServices;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// The cluster as the scheduler wants to be told of it (paper 4.4.5). What the configuration says is made once;
/// <see cref="SchedulerStatus"/> adds what is so now.
/// </summary>
/// <remarks>
/// Fencing and quorum are not the scheduler's business here: the manager asks it only with quorum, and starts nothing
/// that a lost node may still run.
/// </remarks>
internal sealed class SchedulerModel
{
    public const string CloneEnding = "-clone";

    private static readonly ConditionalWeakTable<ClusterConfiguration, SchedulerModel> Made = [];

    private readonly StalePolicy _disputed;
    private readonly SortedDictionary<string, NodeId> _nodes = new(StringComparer.Ordinal);
    private readonly ResourceGroup[] _groupOf;
    private readonly ClusterConfiguration _configuration;

    // By group: how a constraint names it.
    private readonly string[][] _names;

    private SchedulerModel(ClusterConfiguration configuration)
    {
        foreach (var node in configuration.AllNodes) _nodes.Add(configuration.NameOf(node), node);
        Invariant.That(configuration.Resources.All(each => configuration.FindResource(each.Id) == each.Index));
        (_configuration, Groups) = (configuration, [.. configuration.Groups]);
        _names = [.. Groups.Select(group => new[] { NameOf(group) })];
        Definitions = [.. Groups.Select(group => With(Define(group), ResourceOptions.Group, group))];
        Records =
            [.. configuration.Resources.Select(each => Record(each) with { Operations = SchedulerStatus.Stopped })];
        StartedRecords = [.. Records.Select(each => each with { Operations = SchedulerStatus.Started })];
        DownRecords =
        [
            .. configuration.Nodes.Select(
                at => new NodeRecord(at.Name, at.Name, false, false, "down", "down", false, false, false, [], [])),
        ];
        Related = Relate(configuration);
        var related = Groups.ToLookup(group => Related[group.Members[0].Index]);
        RelatedGroups = [.. configuration.Resources.Select(each => related[each.Index].ToArray())];
        KeptApart = KeepApart(configuration);
        HasMigratingRivals = configuration.Resources.Any(each => each.AllowsMigration)
            && KeptApart.Any(rivals => rivals.Count > 0);
        _groupOf = [.. configuration.Groups.SelectMany(group => group.Members.Select(_ => group))];
        Input = InputOf(configuration);
        Stale = new StalePolicy(configuration);
        _disputed = new StalePolicy(configuration, startsNothing: true);
        Restarts = new RestartOrder(configuration);
    }

    public SchedulerInput Input { get; }

    public StalePolicy Stale { get; }

    public StalePolicy StaleIn(in Situation situation) =>
        situation.Currency == StateCurrency.Disputed ? _disputed : Stale;

    public RestartOrder Restarts { get; }

    public ResourceGroup[] Groups { get; }

    /// <summary>
    /// By resource: the first of those with which it is related by a group or a constraint, perhaps through others.
    /// </summary>
    public int[] Related { get; }

    /// <summary>By the first of related resources: their groups.</summary>
    public IReadOnlyList<ResourceGroup[]> RelatedGroups { get; }

    /// <summary>By resource: those that must never share a node with it.</summary>
    public IReadOnlyList<IReadOnlyList<int>> KeptApart { get; }

    /// <summary>Some resources migrate, and some are kept apart: see <see cref="MigrationDeadlock"/>.</summary>
    public bool HasMigratingRivals { get; }

    /// <summary>By group.</summary>
    public IReadOnlyList<ResourceDefinition> Definitions { get; }

    /// <summary>By resource: what nodes record of it where it is stopped, as it is on most.</summary>
    public IReadOnlyList<ResourceRecord> Records { get; }

    /// <summary>The same where it runs well.</summary>
    public IReadOnlyList<ResourceRecord> StartedRecords { get; }

    /// <summary>By node: its record while it is no member.</summary>
    public IReadOnlyList<NodeRecord> DownRecords { get; }

    public static SchedulerModel Of(ClusterConfiguration configuration) =>
        Made.GetValue(configuration, static each => new SchedulerModel(each));

    public static AttributeBlock Block(params IReadOnlyList<(string Name, string Value)> values)
    {
        var pairs = new KeyValuePair<string, string>[values.Count];
        for (var i = 0; i < pairs.Length; i++) pairs[i] = new(values[i].Name, values[i].Value);
        return new AttributeBlock("", 0, null, pairs);
    }

    public static ResourceDefinition With(ResourceDefinition definition, string name, string value) =>
        definition with { Meta = [Block((name, value)), .. definition.Meta] };

    private static ResourceDefinition With<TOwner>(
        ResourceDefinition definition, OptionTable<TOwner> table, TOwner owner) =>
        table.Attributes(owner, OptionTraits.Scheduled).ToArray() is [_, ..] values
            ? definition with { Meta = [Block(values), .. definition.Meta] }
            : definition;

    /// <summary>A score that admits the group to no node of an opt-in cluster.</summary>
    public LocationConstraint Wish(ResourceGroup group, NodeId node, int score, Role role = Role.Unknown) => new(
        "", _names[group.Index], _configuration.NameOf(node), score, role,
        _configuration.Properties.SymmetricCluster ? LocationConstraint.Always : LocationConstraint.ScoreOnly, []);

    public static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>A service of the system has no provider: <c>systemd:nginx</c>.</summary>
    private static (string Class, string Provider, string Type) PartsOf(string agent)
    {
        var parts = agent.Split(':');
        Invariant.That(parts.Length is 2 or 3);
        return (parts[0], parts.Length == 3 ? parts[1] : "", parts[^1]);
    }

    public NodeId NodeNamed(string name) => _nodes[name];

    public ResourceGroup GroupOf(int resource) => _groupOf[resource];

    /// <summary>
    /// The index of the resource that a step is about; steps name an instance of a clone by its number.
    /// </summary>
    public int ResourceNamed(string name)
    {
        var colon = name.LastIndexOf(':');
        var resource = _configuration.FindResource(colon < 0 ? name : name[..colon]);
        Invariant.That(resource >= 0);
        return resource;
    }

    private SchedulerInput InputOf(ClusterConfiguration configuration)
    {
        Invariant.That(Definitions.Count == Groups.Length);
        var locations = new List<LocationConstraint>();
        foreach (var group in configuration.Groups)
        foreach (var node in configuration.AllNodes)
            if (ScopeRules.Outside(group, configuration).Contains(node))
                locations.Add(Wish(group, node, Score.MinusInfinity));
            else if (group.Scores[node.Index] is not 0 and var score)
                locations.Add(Wish(group, node, score) with { Discovery = LocationConstraint.Always });
        locations.AddRange(configuration.Locations.Select(
            each => each with { Resources = [.. each.Resources.Select(id => NameOf(configuration, id))] }));
        return new SchedulerInput
        {
            Now = 0,
            Options = [OptionsOf(configuration.Properties)],
            Nodes = _nodes.Select(node => new NodeDefinition(node.Key, node.Key, NodeKind.Member)
            {
                IsAttached = configuration.RemoteNodes.Contains(node.Value),
                Utilization = Amounts(configuration.Nodes[node.Value.Index].Utilization),
            }).ToArray(),
            Resources = InstanceRoles.Gather(configuration.Groups, Definitions),
            Locations = locations,
            TicketConstraints = [.. configuration.Tickets.Select(each => each with
            {
                LossPolicy = each.LossPolicy == TicketConstraint.Fences ? "stop" : each.LossPolicy,
                Resource = NameOf(configuration, each.Resource),
            })],
            Colocations = [.. configuration.Colocations.Select(each => each with
            {
                Dependent = NameOf(configuration, each.Dependent, each.DependentRole > Role.Started),
                Primary = NameOf(configuration, each.Primary, each.PrimaryRole > Role.Started),
                Influence = InstanceLimits.InfluenceOf(each, configuration),
            })],
            Orders =
            [
                .. configuration.Orders.SelectMany(each => OrdersOf(configuration, each)),
                .. InstanceLimits.Orders(configuration.Groups),
            ],
        };
    }

    private static AttributeBlock OptionsOf(ClusterProperties properties) => Block(((string, string)[])
    [
        ("stonith-enabled", "false"), ("no-quorum-policy", "ignore"),
        ("placement-strategy", properties.PlacementStrategy.ToString().ToLowerInvariant()),
        ("maintenance-mode", Text(properties.MaintenanceMode)),
        ("stop-all-resources", Text(properties.StopAllResources)),
        ("symmetric-cluster", Text(properties.SymmetricCluster)),
        ("node-health-strategy", properties.NodeHealthStrategy.Word()),
        .. properties.HealthScores.Given.Select(each => (each.Name, Text(each.Score))).ToArray(),
    ]);

    /// <summary>
    /// One of several resources may be enough for what follows. A group is done with its last step. What follows
    /// is undone before any of them that is undone too.
    /// </summary>
    private static IEnumerable<OrderConstraint> OrdersOf(ClusterConfiguration configuration, OrderConstraint order)
    {
        var then = NameOf(configuration, order.Then, order.ThenAction is "promote" or "demote");
        var isOfRole = order.FirstAction is "promote" or "demote";
        order = order with { First = NameOf(configuration, order.First, isOfRole), Then = then };
        if (order.Sets is not [var any, var next]) return [order];
        Invariant.That(!any.RequireAll && any.Action == order.FirstAction);
        var stops = any.Resources.Where(_ => order.Symmetrical).Select(id => new OrderConstraint(
            "", then, OrderConstraint.Inverse(order.ThenAction), NameOf(configuration, id, isOfRole),
            OrderConstraint.Inverse(order.FirstAction), OrderKind.Optional, false, true, []));
        string[] ends = [.. any.Resources.Select(EndOf)];
        return [order with { Sets = [any with { Resources = ends }, next with { Resources = [then] }] }, .. stops];

        string EndOf(string id) =>
            !isOfRole && configuration.FindGroup(id) is >= 0 and var group
            && configuration.Groups[group].CloneOptions is null
                ? configuration.Groups[group].Members[order.FirstAction == "stop" ? 0 : ^1].Id
                : NameOf(configuration, id, isOfRole);
    }

    private static string NameOf(ResourceGroup group) => group.CloneOptions is null ? group.Id : group.Id + CloneEnding;

    /// <param name="isOfRole">A role in a colocation or an order is that of any instance of the clone.</param>
    private static string NameOf(ClusterConfiguration configuration, string id, bool isOfRole = false) =>
        (isOfRole ? InstanceRoles.CloneOf(configuration, id) : null)
        ?? (configuration.FindGroup(id) is >= 0 and var group ? NameOf(configuration.Groups[group]) : id);

    private static ResourceDefinition Define(ResourceGroup group)
    {
        Invariant.That(group.Members.Count > 0);
        var members = group.Members.Select((member, i) => Define(member, group.StickinessOf(i)));
        // The group as a whole is allowed to migrate, whenever the situation is right.
        if (group.Members[0].AllowsMigration)
            members = members.Select(
                (member, i) => group.Members[i].AllowsMigration ? member : With(member, "allow-migrate", "false"));
        var isAlone = group.Members.Count == 1 && group.Members[0].Id == group.Id;
        var inner = isAlone
            ? members.First()
            : new ResourceDefinition(ResourceKind.Group, group.Id)
            {
                Children = [.. members],
                // Else that of its clone would count, which is about the instances.
                Meta = [Block(("ordered", "true"))],
            };
        if (group.CloneOptions is not { } clone) return WithRole(inner, group);
        var outer = new ResourceDefinition(ResourceKind.Clone, NameOf(group))
        {
            Children = [inner],
            Meta =
            [
                Block(
                    ("clone-max", Text(clone.Max)), ("promotable", Text(clone.IsPromotable)),
                    ("promoted-max", Text(clone.PromotedMax)), ("clone-min", Text(clone.Min))),
            ],
        };
        return WithRole(With(outer, ResourceOptions.Clone, clone), group);
    }

    private static ResourceDefinition WithRole(ResourceDefinition definition, ResourceGroup group) =>
        group.StaysUnpromoted ? With(definition, "target-role", "Unpromoted") : definition;

    private static ResourceDefinition Define(Resource resource, int stickiness)
    {
        var (kind, provider, type) = PartsOf(resource.Agent);
        var primitive = new ResourceDefinition(ResourceKind.Primitive, resource.Id)
        {
            Class = kind,
            Provider = provider,
            Type = type,
            Meta = [Block(("resource-stickiness", Text(stickiness)))],
            Utilization = Amounts(resource.Utilization),
        };
        return With(With(primitive, ResourceOptions.Meta, resource), ResourceOptions.Member, resource);
    }

    private static ResourceRecord Record(Resource resource)
    {
        var (kind, provider, type) = PartsOf(resource.Agent);
        return new ResourceRecord(resource.Id, kind, provider, type, null, []);
    }

    private static IReadOnlyList<AttributeBlock> Amounts(IReadOnlyList<KeyValuePair<string, int>> amounts) =>
        amounts.Count == 0 ? [] : [Block([.. amounts.Select(each => (each.Key, Text(each.Value)))])];

    private static string Text(bool value) => value ? "true" : "false";

    /// <summary>See <see cref="Related"/>.</summary>
    private static int[] Relate(ClusterConfiguration configuration)
    {
        var related = Enumerable.Range(0, configuration.Resources.Count).ToArray();
        foreach (var group in configuration.Groups)
            foreach (var member in group.Members)
                related[member.Index] = group is { IsPromotable: true, Instance.Number: > 0 }
                    ? related[group.Members[0].Index - 1]
                    : group.Members[0].Index;
        foreach (var each in configuration.Colocations) Join(each.Dependent, each.Primary);
        foreach (var each in configuration.Orders)
            foreach (var first in each.Firsts)
                Join(first, each.Then);
        Invariant.That(related.Index().All(each => each.Item <= each.Index));
        return related;

        void Join(string one, string other)
        {
            var (left, right) = (related[FirstOf(configuration, one)], related[FirstOf(configuration, other)]);
            for (var i = 0; i < related.Length; i++)
                if (related[i] == Math.Max(left, right))
                    related[i] = Math.Min(left, right);
        }
    }

    /// <summary>See <see cref="KeptApart"/>.</summary>
    private static List<int>[] KeepApart(ClusterConfiguration configuration)
    {
        var apart = configuration.Resources.Select(_ => new List<int>()).ToArray();
        foreach (var each in configuration.Colocations)
        {
            if (each is not { Score: <= Score.MinusInfinity, DependentRole: Role.Unknown, PrimaryRole: Role.Unknown })
                continue;
            foreach (var one in MembersOf(configuration, each.Dependent))
            foreach (var other in MembersOf(configuration, each.Primary))
            {
                apart[one].Add(other);
                apart[other].Add(one);
            }
        }

        Invariant.That(apart.Length == configuration.Resources.Count);
        return apart;
    }

    private static IEnumerable<int> MembersOf(ClusterConfiguration configuration, string id) =>
        configuration.FindGroup(id) is >= 0 and var group
            ? configuration.Groups[group].Members.Select(member => member.Index)
            : [configuration.FindResource(id)];

    private static int FirstOf(ClusterConfiguration configuration, string id) => MembersOf(configuration, id).First();
}
