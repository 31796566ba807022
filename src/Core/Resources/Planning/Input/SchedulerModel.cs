using System.Globalization;
using System.Runtime.CompilerServices;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Translates a configuration into the scheduler's definitions and lookup tables, once per configuration (paper 4.4.5).
/// <see cref="PlanningInput"/> adds the current state. Quorum and fencing are not part of placement: see
/// <see cref="Planner"/> and <see cref="StepRules"/>.
/// </summary>
internal sealed class SchedulerModel
{
    public const string CloneEnding = "-clone";

    private static readonly ConditionalWeakTable<ClusterConfiguration, SchedulerModel> Made = [];

    // The stricter policy for a disputed state, under which nothing starts.
    private readonly StalePolicy _disputed;

    // By the scheduler's node index, which sorts the nodes by name: the node's id.
    private readonly NodeId[] _nodes;
    private readonly ResourceGroup[] _groupOf;

    // By group: how a constraint names it.
    private readonly string[][] _names;

    private SchedulerModel(ClusterConfiguration configuration)
    {
        _nodes = [.. configuration.AllNodes.Select(each => each).OrderBy(configuration.NameOf, StringComparer.Ordinal)];
        Invariant.That(configuration.Resources.All(each => configuration.FindResource(each.Id) == each.Index));
        Cluster = configuration;
        Groups = [.. configuration.Groups];
        _names = [.. Groups.Select(group => new[] { NameOf(group) })];
        Definitions = [.. Groups.Select(Define)];
        Related = Relate();
        PrimariesOf = FindPrimaries(configuration);
        RulesReadScores = configuration.Locations.SelectMany(each => each.Rules).SelectMany(NodeFacts.AttributesOf)
            .Any(name => name.StartsWith("master-", StringComparison.Ordinal));
        var related = Groups.ToLookup(group => Related[group.Members[0].Index]);
        RelatedGroups = [.. configuration.Resources.Select(each => related[each.Index].ToArray())];
        KeptApart = KeepApart(configuration);
        RoleRivals = FindRoleRivals(configuration);
        _groupOf = [.. configuration.Groups.SelectMany(group => group.Members.Select(_ => group))];
        Input = InputOf(configuration);
        Stale = new StalePolicy(configuration);
        _disputed = new StalePolicy(configuration, startsNothing: true);
        Restarts = new RestartOrder(configuration);
    }

    public ClusterConfiguration Cluster { get; }

    public SchedulerInput Input { get; }

    /// <summary>Decides what may run while the replicated state may be outdated.</summary>
    public StalePolicy Stale { get; }

    public StalePolicy StaleIn(in Situation situation) =>
        situation.Currency == StateCurrency.Disputed ? _disputed : Stale;

    public RestartOrder Restarts { get; }

    public MandatoryOrders Orders => field ??= new MandatoryOrders(Cluster);

    public PlacementRules PlacementRules => field ??= new PlacementRules(Cluster, Orders);

    public ResourceGroup[] Groups { get; }

    /// <summary>
    /// By resource: the lowest index in its connected component, where groups and constraints connect resources.
    /// </summary>
    public int[] Related { get; }

    /// <summary>The groups of each connected component, indexed by the component's lowest resource.</summary>
    public IReadOnlyList<ResourceGroup[]> RelatedGroups { get; }

    /// <summary>
    /// By group: the groups whose node or promoted role it follows by a colocation, and the head of that chain of
    /// colocations, which stops last.
    /// </summary>
    public ILookup<int, ResourceGroup> PrimariesOf { get; }

    /// <summary>
    /// Whether a location rule reads a promotion score, which is an attribute named <c>master-</c> and the resource.
    /// </summary>
    public bool RulesReadScores { get; }

    /// <summary>The indexes of the groups whose node is determined by a mandatory colocation.</summary>
    public IReadOnlyList<int> Followers => field ??=
    [
        .. from each in Cluster.Colocations
           where each is { Score: >= Score.Infinity, NodeAttribute: null }
           let dependent = GroupOf(MembersOf(Cluster, each.Dependent).First())
           let primary = GroupOf(MembersOf(Cluster, each.Primary).First())
           let isPrimaryOnOneNode = primary.CloneOptions is null
               || (each.PrimaryRole == Role.Promoted && primary.CloneOptions.PromotedMax == 1)
           where dependent.Index != primary.Index && dependent.CloneOptions is null && isPrimaryOnOneNode
           select dependent.Index,
    ];

    /// <summary>By resource: the resources that must never share a node with it.</summary>
    public IReadOnlyList<IReadOnlyList<int>> KeptApart { get; }

    /// <summary>
    /// The conflicts from anti-colocations that involve a promoted role. Maps the <see cref="StopStep.Index"/> of the
    /// step that would end a role to the steps that end its rivals.
    /// </summary>
    public ILookup<int, StopStep> RoleRivals { get; }

    /// <summary>The scheduler's definition of each group, by group index.</summary>
    public IReadOnlyList<ResourceDefinition> Definitions { get; }

    /// <summary>Returns the model of the configuration, which is cached as long as the configuration lives.</summary>
    public static SchedulerModel Of(ClusterConfiguration configuration) =>
        Made.GetValue(configuration, static each => new SchedulerModel(each));

    public static AttributeBlock Block(params IReadOnlyList<(string Name, string Value)> values)
    {
        var pairs = new KeyValuePair<string, string>[values.Count];
        for (var i = 0; i < pairs.Length; i++) pairs[i] = new(values[i].Name, values[i].Value);
        return new AttributeBlock(Id: "", Score: 0, Rule: null, pairs);
    }

    /// <summary>
    /// Converts a score on a node into a location constraint. In an opt-in cluster only a configured score, or a
    /// substitute for a rule, admits the resource to the node.
    /// </summary>
    public LocationConstraint LocationOf(in Wish intent, NodeId node)
    {
        string[] resources = intent.Member < 0 ? _names[intent.Group] : [Cluster.Resources[intent.Member].Id];
        var admitsResource = Cluster.Properties.SymmetricCluster
            || intent.Reason.Kind is ReasonKind.NegativeScore or ReasonKind.StaleState;
        var discovery = admitsResource ? LocationConstraint.Always : LocationConstraint.ScoreOnly;
        return new(Id: "", resources, Cluster.NameOf(node), intent.Score, intent.Role, discovery, Rules: [])
        {
            Reason = intent.Reason,
        };
    }

    public NodeId IdOf(Node node) => _nodes[node.Index];

    public static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>
    /// Splits an agent's name into its parts. A system service has no provider: <c>systemd:nginx</c>.
    /// </summary>
    public static (string Class, string Provider, string Type) PartsOf(string agent)
    {
        var parts = agent.Split(':');
        Invariant.That(parts.Length is 2 or 3);
        return (parts[0], parts.Length == 3 ? parts[1] : "", parts[^1]);
    }

    public ResourceGroup GroupOf(int resource) => _groupOf[resource];

    private SchedulerInput InputOf(ClusterConfiguration configuration)
    {
        var locations = new List<LocationConstraint>();
        foreach (var group in configuration.Groups)
        foreach (var node in configuration.AllNodes)
        {
            var (score, reason) = ScopeRules.Outside(group, configuration).Contains(node)
                ? (Score.MinusInfinity, new Reason(ReasonKind.Zone, group.QuorumScope))
                : (group.Scores[node.Index], new Reason(ReasonKind.NegativeScore));
            if (score == 0) continue;
            locations.Add(LocationOf(new(group.Index, Member: -1, Nodes: default, score, Role: default, reason), node));
        }

        locations.AddRange(configuration.Locations.Select(
            each => each with { Resources = [.. each.Resources.Select(id => NameOf(configuration, id))] }));
        return new SchedulerInput
        {
            Now = 0,
            Settings = OptionsOf(configuration.Properties),
            Nodes = _nodes.Select(node => new NodeDefinition(
                Cluster.NameOf(node), Cluster.NameOf(node), NodeKind.Member)
            {
                IsAttached = configuration.RemoteNodes.Contains(node),
                Capacity = Amounts(configuration.Nodes[node.Index].Utilization),
            }).ToArray(),
            Resources = InstanceRoles.Gather(configuration.Groups, Definitions),
            Locations = locations,
            TicketConstraints = [.. configuration.Tickets.Select(each => each with
            {
                // FencingNeed carries out the policy "fence", so the scheduler only has to stop the resource.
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

    private static ClusterOptions OptionsOf(ClusterProperties properties) => new()
    {
        PlacementStrategy = properties.PlacementStrategy, Maintenance = properties.MaintenanceMode,
        StopAll = properties.StopAllResources, Symmetric = properties.SymmetricCluster,
        HealthStrategy = properties.NodeHealthStrategy, HealthScores = properties.HealthScores,
    };

    /// <summary>
    /// Translates an order for the scheduler. If any one of several resources is enough for what follows, a group among
    /// them counts by its last step, and the follower is stopped before any of them that also stops.
    /// </summary>
    private static IEnumerable<OrderConstraint> OrdersOf(ClusterConfiguration configuration, OrderConstraint order)
    {
        var then = NameOf(configuration, order.Then, order.ThenAction is "promote" or "demote");
        var isOfRole = order.FirstAction is "promote" or "demote";
        order = order with { First = NameOf(configuration, order.First, isOfRole), Then = then };
        if (order.Sets is not [var any, var next]) return [order];
        Invariant.That(!any.RequireAll && any.Action == order.FirstAction);
        var stops = any.Resources.Where(_ => order.Symmetrical).Select(id => new OrderConstraint(
            Id: "", then, OrderConstraint.Inverse(order.ThenAction), NameOf(configuration, id, isOfRole),
            OrderConstraint.Inverse(order.FirstAction),
            OrderKind.Optional,
            Symmetrical: false,
            RequireAll: true,
            Sets: []));
        string[] ends = [.. any.Resources.Select(EndOf)];
        return [order with { Sets = [any with { Resources = ends }, next with { Resources = [then] }] }, .. stops];

        // A group is represented by the member that acts last: its first one for a stop, otherwise its last one.
        string EndOf(string id) =>
            !isOfRole && configuration.FindGroup(id) is >= 0 and var group
            && configuration.Groups[group].CloneOptions is null
                ? configuration.Groups[group].Members[order.FirstAction == "stop" ? 0 : ^1].Id
                : NameOf(configuration, id, isOfRole);
    }

    private static string NameOf(ResourceGroup group) => group.CloneOptions is null ? group.Id : group.Id + CloneEnding;

    /// <summary>Returns the scheduler's name for the id of a resource or group.</summary>
    /// <param name="isOfRole">
    /// The constraint is about a role, which any instance of a unique clone may have, so the whole clone is named.
    /// </param>
    private static string NameOf(ClusterConfiguration configuration, string id, bool isOfRole = false) =>
        (isOfRole ? InstanceRoles.CloneOf(configuration, id) : null)
        ?? (configuration.FindGroup(id) is >= 0 and var group ? NameOf(configuration.Groups[group]) : id);

    private static ResourceDefinition Define(ResourceGroup group)
    {
        var members = group.Members.Select((member, i) => Define(member, group, group.StickinessOf(i)));
        var outer = group.Members.Count == 1 && group.Members[0].Id == group.Id
            ? members.First()
            : new ResourceDefinition(ResourceKind.Group, group.Id)
            {
                Children = [.. members],
                // Otherwise the group would inherit its clone's setting, which is about the instances.
                Settings = new() { IsOrdered = true },
            };
        if (group.CloneOptions is { } clone)
            outer = new ResourceDefinition(ResourceKind.Clone, NameOf(group))
            {
                Children = [outer],
                Settings = new()
                {
                    IsOrdered = clone.IsOrdered ? true : null,
                    AsClone = new(clone.Max, clone.IsPromotable, clone.PromotedMax)
                    {
                        IsInterleaved = clone.IsInterleaved, Min = clone.Min,
                    },
                },
            };
        return outer.With(it => it with
        {
            TargetRole = group.StaysUnpromoted ? Role.Unpromoted : it.TargetRole,
            Priority = group.Priority == 0 ? null : Score.Clamp(group.Priority),
        });
    }

    private static ResourceDefinition Define(Resource resource, ResourceGroup group, int stickiness)
    {
        var (kind, provider, type) = PartsOf(resource.Agent);
        return new ResourceDefinition(ResourceKind.Primitive, resource.Id)
        {
            Index = resource.Index,
            Class = kind,
            Provider = provider,
            Type = type,
            Needs = Amounts(resource.Utilization),
            Settings = new()
            {
                TargetRole = resource.Started ? null : Role.Stopped,
                // The group as a whole is allowed to migrate, whenever the situation is right.
                AllowsMigration = group.Members[0].AllowsMigration && !resource.AllowsMigration ? false : null,
                MigrationThreshold = resource.MigrationThreshold == 0 ? null : resource.MigrationThreshold,
                IsCritical = resource.IsCritical ? null : false,
                Stickiness = Score.Clamp(stickiness),
            },
        };
    }

    /// <summary>Clamps utilization amounts like scores, as Pacemaker does, so that no sum overflows.</summary>
    private static KeyValuePair<string, int>[] Amounts(IReadOnlyList<KeyValuePair<string, int>> amounts) =>
        [.. amounts.Select(each => KeyValuePair.Create(each.Key, Score.Clamp(each.Value)))];

    /// <summary>Computes <see cref="Related"/> by union-find. The lowest resource stands for its set.</summary>
    private int[] Relate()
    {
        var related = new int[Cluster.Resources.Count];
        // Begin with one set for each group. The instances of a promotable unique clone share a set.
        foreach (var group in Groups)
            foreach (var member in group.Members)
                related[member.Index] = group is { IsPromotable: true, Instance.Number: > 0 }
                    ? related[group.Members[0].Index - 1]
                    : group.Members[0].Index;
        foreach (var each in Cluster.Colocations) Join(RootOf(each.Dependent), RootOf(each.Primary));
        foreach (var each in Cluster.Orders)
            foreach (var first in each.Firsts)
                Join(RootOf(first), RootOf(each.Then));
        for (var i = 0; i < related.Length; i++) related[i] = related[related[i]];
        return related;

        void Join(int one, int other) => related[Math.Max(one, other)] = Math.Min(one, other);

        int RootOf(string id)
        {
            var at = MembersOf(Cluster, id).First();
            while (related[at] != at)
            {
                related[at] = related[related[at]]; // Path halving.
                at = related[at];
            }
            return at;
        }
    }

    private static ILookup<int, StopStep> FindRoleRivals(ClusterConfiguration configuration)
    {
        var pairs =
            from each in configuration.Colocations
            where each is
                { Score: <= Score.MinusInfinity, DependentRole: not Role.Unpromoted, PrimaryRole: not Role.Unpromoted }
                and ({ DependentRole: Role.Promoted } or { PrimaryRole: Role.Promoted })
            from dependent in MembersOf(configuration, each.Dependent)
            from primary in MembersOf(configuration, each.Primary)
            let one = new StopStep(dependent, each.DependentRole == Role.Promoted)
            let other = new StopStep(primary, each.PrimaryRole == Role.Promoted)
            from pair in new[] { (Own: one, Rival: other), (Own: other, Rival: one) }
            select pair;
        return pairs.ToLookup(pair => pair.Own.Index, pair => pair.Rival);
    }

    /// <summary>Computes <see cref="KeptApart"/> from the mandatory anti-colocations that name no role.</summary>
    private static List<int>[] KeepApart(ClusterConfiguration configuration)
    {
        var apart = configuration.Resources.Select(_ => new List<int>()).ToArray();
        foreach (var each in configuration.Colocations)
        {
            if (each is not { Score: <= Score.MinusInfinity, DependentRole: <= Role.Started }
                || each.PrimaryRole > Role.Started) continue;
            foreach (var one in MembersOf(configuration, each.Dependent))
            foreach (var other in MembersOf(configuration, each.Primary))
            {
                apart[one].Add(other);
                apart[other].Add(one);
            }
        }

        return apart;
    }

    /// <summary>Returns the resource indexes that an id names: a group's members, or a single resource.</summary>
    private static IEnumerable<int> MembersOf(ClusterConfiguration configuration, string id) =>
        configuration.FindGroup(id) is >= 0 and var group
            ? configuration.Groups[group].Members.Select(member => member.Index)
            : [configuration.FindResource(id)];

    /// <summary>Computes <see cref="PrimariesOf"/>.</summary>
    private ILookup<int, ResourceGroup> FindPrimaries(ClusterConfiguration cluster)
    {
        var direct = (
            from each in cluster.Colocations
            let primary = Groups[cluster.FindGroupWith(each.Primary)]
            where primary.CloneOptions is null
                ? each.Score >= Score.Infinity
                : each is { PrimaryRole: Role.Promoted, Score: > 0 }
            select (each.Dependent, primary))
            .ToLookup(each => cluster.FindGroupWith(each.Dependent), each => each.primary);
        // Find the head of each chain by pointer jumping: every pass doubles the distance covered.
        var heads = Groups.Select(group => direct[group.Index].FirstOrDefault(group)).ToArray();
        for (var reach = 1; reach < heads.Length; reach *= 2)
            for (var i = 0; i < heads.Length; i++)
                heads[i] = heads[heads[i].Index];
        return direct.SelectMany(each => each.Append(heads[each.Key]), (each, primary) => (each.Key, primary))
            .ToLookup(each => each.Key, each => each.primary);
    }
}
