using System.Globalization;
using System.Runtime.CompilerServices;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Translates a configuration into the scheduler's definitions and lookup tables, once per configuration (paper 4.4.5).
/// <see cref="PlanningInput"/> adds the current state. Quorum and fencing are not part of placement: see
/// <see cref="Planner"/> and <see cref="StepGuard"/>.
/// </summary>
/// <remarks>
/// The configuration treats every resource as part of a group. The scheduler has Pacemaker's tree of primitives, groups
/// and clones, and refers to them by name. In a colocation, the dependent is placed relative to the primary. Rivals are
/// resources or roles that a mandatory anti-colocation keeps apart.
/// </remarks>
internal sealed class SchedulerModel
{
    public const string CloneSuffix = "-clone";

    private static readonly ConditionalWeakTable<ClusterConfiguration, SchedulerModel> Cache = [];

    // The stricter policy that applies while the replicated state is disputed. Under it nothing starts.
    private readonly StaleStatePolicy _disputedPolicy;

    // By the scheduler's node index, which sorts the nodes by name: the node's id.
    private readonly NodeId[] _nodes;
    private readonly ResourceGroup[] _groupByResource;

    // By group: an array with just the scheduler's name for it, which all of its location constraints share.
    private readonly string[][] _constraintNames;

    private SchedulerModel(ClusterConfiguration configuration)
    {
        _nodes = [.. configuration.AllNodes.Select(each => each).OrderBy(configuration.NameOf, StringComparer.Ordinal)];
        Invariant.That(configuration.Resources.All(each => configuration.FindResource(each.Id) == each.Index));
        Cluster = configuration;
        Groups = [.. configuration.Groups];
        _constraintNames = [.. Groups.Select(group => new[] { GetSchedulerName(group) })];
        Definitions = [.. Groups.Select(CreateDefinition)];
        ComponentByResource = FindComponents();
        PrimariesByGroup = FindPrimaries(configuration);
        RulesReadScores =
            configuration.Locations.SelectMany(each => each.Rules).SelectMany(RuleAttributes.GetReferencedNames)
                .Any(name => name.StartsWith("master-", StringComparison.Ordinal));
        var components = Groups.ToLookup(group => ComponentByResource[group.Members[0].Index]);
        GroupsByComponent = [.. configuration.Resources.Select(each => components[each.Index].ToArray())];
        RivalsByResource = FindRivals(configuration);
        RoleRivals = FindRoleRivals(configuration);
        _groupByResource = [.. configuration.Groups.SelectMany(group => group.Members.Select(_ => group))];
        Input = BuildInput(configuration);
        StalePolicy = new StaleStatePolicy(configuration);
        _disputedPolicy = new StaleStatePolicy(configuration, startsNothing: true);
        Restarts = new RestartOrder(configuration);
    }

    public ClusterConfiguration Cluster { get; }

    /// <summary>The nodes, resources and constraints as configured, without any current state.</summary>
    public SchedulerInput Input { get; }

    /// <summary>Decides what may run while the replicated state may be outdated.</summary>
    public StaleStatePolicy StalePolicy { get; }

    /// <summary>
    /// Returns <see cref="StalePolicy"/>, or the policy that starts nothing if the state is disputed.
    /// </summary>
    public StaleStatePolicy GetStalePolicy(in Situation situation) =>
        situation.StateFreshness == StateFreshness.Disputed ? _disputedPolicy : StalePolicy;

    public RestartOrder Restarts { get; }

    public MandatoryOrders Orders => field ??= new MandatoryOrders(Cluster);

    public PlacementRules PlacementRules => field ??= new PlacementRules(Cluster, Orders);

    public ResourceGroup[] Groups { get; }

    /// <summary>
    /// By resource: the lowest index in its connected component, where groups and constraints connect resources.
    /// </summary>
    public int[] ComponentByResource { get; }

    /// <summary>The groups of each connected component, indexed by the component's lowest resource.</summary>
    public IReadOnlyList<ResourceGroup[]> GroupsByComponent { get; }

    /// <summary>
    /// By group: its direct primaries (the groups that it is colocated with), and the head of that chain of
    /// colocations, which stops last. If A is colocated with B, and B with C, then the entry for A has B and C.
    /// </summary>
    public ILookup<int, ResourceGroup> PrimariesByGroup { get; }

    /// <summary>
    /// Whether a location rule reads a promotion score, which is an attribute named <c>master-</c> and the resource.
    /// </summary>
    public bool RulesReadScores { get; }

    /// <summary>The indexes of the groups whose node is determined by a mandatory colocation.</summary>
    public IReadOnlyList<int> FollowerGroups => field ??=
    [
        .. from each in Cluster.Colocations
           where each is { Score: >= Score.Infinity, NodeAttribute: null }
           let dependent = GroupOf(GetResourceIndexes(Cluster, each.Dependent).First())
           let primary = GroupOf(GetResourceIndexes(Cluster, each.Primary).First())
           let isPrimaryOnOneNode = primary.CloneOptions is null
               || (each.PrimaryRole == Role.Promoted && primary.CloneOptions.PromotedMax == 1)
           where dependent.Index != primary.Index && dependent.CloneOptions is null && isPrimaryOnOneNode
           select dependent.Index,
    ];

    /// <summary>By resource: the resources that must never share a node with it.</summary>
    public IReadOnlyList<IReadOnlyList<int>> RivalsByResource { get; }

    /// <summary>
    /// The conflicts from mandatory anti-colocations that involve a promoted role. A role is identified by the step
    /// that ends it: a demotion stands for the promoted role, and a stop for the resource in any role. The key is the
    /// <see cref="StopStep.Index"/> of a role, and the values are the roles that must not share its node.
    /// </summary>
    public ILookup<int, StopStep> RoleRivals { get; }

    /// <summary>The scheduler's definition of each group, by group index.</summary>
    public IReadOnlyList<ResourceDefinition> Definitions { get; }

    /// <summary>Returns the model of the configuration, which is cached as long as the configuration lives.</summary>
    public static SchedulerModel GetOrCreate(ClusterConfiguration configuration) =>
        Cache.GetValue(configuration, static each => new SchedulerModel(each));

    public static AttributeBlock CreateAttributeBlock(params IReadOnlyList<(string Name, string Value)> values)
    {
        var pairs = new KeyValuePair<string, string>[values.Count];
        for (var i = 0; i < pairs.Length; i++) pairs[i] = new(values[i].Name, values[i].Value);
        return new AttributeBlock(Id: "", Score: 0, Rule: null, pairs);
    }

    /// <summary>
    /// Converts a score on a node into a location constraint. In an opt-in cluster (one that is not symmetric), a
    /// resource may run only on nodes to which a constraint admits it.
    /// </summary>
    public LocationConstraint ToLocationConstraint(in DynamicScore dynamicScore, NodeId node)
    {
        var isForWholeGroup = dynamicScore.Member < 0;
        string[] resources = isForWholeGroup
            ? _constraintNames[dynamicScore.Group]
            : [Cluster.Resources[dynamicScore.Member].Id];
        // In an opt-in cluster, only two kinds of score admit a resource. NegativeScore marks a score from the
        // configuration, whatever its sign. StaleState marks a score that stands in for the rules while the attributes
        // that they read may be outdated.
        var admitsResource = Cluster.Properties.SymmetricCluster
            || dynamicScore.Reason.Kind is ReasonKind.NegativeScore or ReasonKind.StaleState;
        var discovery = admitsResource ? LocationConstraint.Always : LocationConstraint.ScoreOnly;
        return new(Id: "", resources, Cluster.NameOf(node), dynamicScore.Score, dynamicScore.Role, discovery, Rules: [])
        {
            Reason = dynamicScore.Reason,
        };
    }

    public NodeId GetNodeId(Node node) => _nodes[node.Index];

    public static string FormatNumber(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>
    /// Splits an agent's name into its parts. A system service has no provider: <c>systemd:nginx</c>.
    /// </summary>
    public static (string Class, string Provider, string Type) SplitAgentName(string agent)
    {
        var parts = agent.Split(':');
        Invariant.That(parts.Length is 2 or 3);
        return (parts[0], parts.Length == 3 ? parts[1] : "", parts[^1]);
    }

    public ResourceGroup GroupOf(int resource) => _groupByResource[resource];

    private SchedulerInput BuildInput(ClusterConfiguration configuration)
    {
        var locations = new List<LocationConstraint>();
        foreach (var group in configuration.Groups)
        foreach (var node in configuration.AllNodes)
        {
            // A group is banned from the nodes outside its quorum zone. Elsewhere it has its configured score.
            // The reason NegativeScore marks any score from the configuration, whatever its sign.
            var (score, reason) = QuorumScopeRules.GetNodesOutsideScope(group, configuration).Contains(node)
                ? (Score.MinusInfinity, new Reason(ReasonKind.Zone, group.QuorumScope))
                : (group.Scores[node.Index], new Reason(ReasonKind.NegativeScore));
            if (score == 0) continue;
            locations.Add(
                ToLocationConstraint(new(group.Index, Member: -1, Nodes: default, score, Role: default, reason), node));
        }

        locations.AddRange(configuration.Locations.Select(
            each => each with { Resources = [.. each.Resources.Select(id => GetSchedulerName(configuration, id))] }));
        return new SchedulerInput
        {
            Now = 0,
            Settings = BuildOptions(configuration.Properties),
            Nodes = _nodes.Select(node => new NodeDefinition(
                Cluster.NameOf(node), Cluster.NameOf(node), NodeKind.Member)
            {
                IsAttached = configuration.RemoteNodes.Contains(node),
                Capacity = ClampUtilization(configuration.Nodes[node.Index].Utilization),
            }).ToArray(),
            Resources = PromotableUniqueClones.WrapInstancesInClones(configuration.Groups, Definitions),
            Locations = locations,
            TicketConstraints = [.. configuration.Tickets.Select(each => each with
            {
                // FencingNeed carries out the policy "fence", so the scheduler only has to stop the resource.
                LossPolicy = each.LossPolicy == TicketConstraint.Fences ? "stop" : each.LossPolicy,
                Resource = GetSchedulerName(configuration, each.Resource),
            })],
            Colocations = [.. configuration.Colocations.Select(each => each with
            {
                Dependent = GetSchedulerName(configuration, each.Dependent, IsCloneRole(each.DependentRole)),
                Primary = GetSchedulerName(configuration, each.Primary, IsCloneRole(each.PrimaryRole)),
                Influence = InstanceLimits.GetInfluence(each, configuration),
            })],
            Orders =
            [
                .. configuration.Orders.SelectMany(each => TranslateOrder(configuration, each)),
                .. InstanceLimits.CreateInstanceOrders(configuration.Groups),
            ],
        };
    }

    /// <summary>Whether the role is Unpromoted or Promoted, which only a promotable clone has.</summary>
    private static bool IsCloneRole(Role role) => role > Role.Started;

    private static ClusterOptions BuildOptions(ClusterProperties properties) => new()
    {
        PlacementStrategy = properties.PlacementStrategy, Maintenance = properties.MaintenanceMode,
        StopAll = properties.StopAllResources, Symmetric = properties.SymmetricCluster,
        HealthStrategy = properties.NodeHealthStrategy, HealthScores = properties.HealthScores,
    };

    /// <summary>
    /// Translates an order for the scheduler. A plain order only gets the scheduler's names. An order with two sets,
    /// such as "A or B then C", says that any one of the alternatives A and B is enough for the follower C. If such an
    /// order is symmetrical, it also yields an optional reverse order for each alternative: "stop C then stop A", and
    /// "stop C then stop B".
    /// </summary>
    private static IEnumerable<OrderConstraint> TranslateOrder(
        ClusterConfiguration configuration, OrderConstraint order)
    {
        var then = GetSchedulerName(configuration, order.Then, order.ThenAction is "promote" or "demote");
        var isAboutPromotedRole = order.FirstAction is "promote" or "demote";
        order = order with { First = GetSchedulerName(configuration, order.First, isAboutPromotedRole), Then = then };
        if (order.Sets is not [var alternatives, var followerSet]) return [order];
        Invariant.That(!alternatives.RequireAll && alternatives.Action == order.FirstAction);
        var reverseOrders = alternatives.Resources.Where(_ => order.Symmetrical).Select(id => new OrderConstraint(
            Id: "", then, OrderConstraint.Inverse(order.ThenAction),
            GetSchedulerName(configuration, id, isAboutPromotedRole),
            OrderConstraint.Inverse(order.FirstAction),
            OrderKind.Optional,
            Symmetrical: false,
            RequireAll: true,
            Sets: []));
        string[] lastActingIds = [.. alternatives.Resources.Select(GetLastActingResource)];
        var orderWithSets = order with
        {
            Sets = [alternatives with { Resources = lastActingIds }, followerSet with { Resources = [then] }],
        };
        return [orderWithSets, .. reverseOrders];

        // A group is represented by the member that acts last: its first one for a stop, otherwise its last one.
        string GetLastActingResource(string id)
        {
            if (!isAboutPromotedRole && configuration.FindGroup(id) is >= 0 and var groupIndex
                && configuration.Groups[groupIndex] is { CloneOptions: null } plainGroup)
                return order.FirstAction == "stop" ? plainGroup.Members[0].Id : plainGroup.Members[^1].Id;
            return GetSchedulerName(configuration, id, isAboutPromotedRole);
        }
    }

    private static string GetSchedulerName(ResourceGroup group) =>
        group.CloneOptions is null ? group.Id : group.Id + CloneSuffix;

    /// <summary>Returns the scheduler's name for the id of a resource or group.</summary>
    /// <param name="isAboutPromotedRole">
    /// The constraint is about a role, which any instance of a unique clone may have, so the whole clone is named.
    /// </param>
    private static string GetSchedulerName(
        ClusterConfiguration configuration, string id, bool isAboutPromotedRole = false)
    {
        if (isAboutPromotedRole && PromotableUniqueClones.FindCloneId(configuration, id) is { } cloneId) return cloneId;
        var groupIndex = configuration.FindGroup(id);
        return groupIndex >= 0 ? GetSchedulerName(configuration.Groups[groupIndex]) : id;
    }

    private static ResourceDefinition CreateDefinition(ResourceGroup group)
    {
        var members =
            group.Members.Select((member, i) => CreateDefinition(member, group, group.GetMemberStickiness(i)));
        // A resource that stands alone is configured as a group of one member with the same id.
        var isSingleResource = group.Members.Count == 1 && group.Members[0].Id == group.Id;
        var definition = isSingleResource
            ? members.First()
            : new ResourceDefinition(ResourceKind.Group, group.Id)
            {
                Children = [.. members],
                // Otherwise the group would inherit its clone's setting, which is about the instances.
                Settings = new() { IsOrdered = true },
            };
        if (group.CloneOptions is { } clone)
            definition = new ResourceDefinition(ResourceKind.Clone, GetSchedulerName(group))
            {
                Children = [definition],
                Settings = new()
                {
                    IsOrdered = clone.IsOrdered ? true : null,
                    CloneSettings = new(clone.Max, clone.IsPromotable, clone.PromotedMax)
                    {
                        IsInterleaved = clone.IsInterleaved, Min = clone.Min,
                    },
                },
            };
        return definition.WithSettings(settings => settings with
        {
            TargetRole = group.StaysUnpromoted ? Role.Unpromoted : settings.TargetRole,
            Priority = group.Priority == 0 ? null : Score.Clamp(group.Priority),
        });
    }

    private static ResourceDefinition CreateDefinition(Resource resource, ResourceGroup group, int stickiness)
    {
        var (agentClass, provider, type) = SplitAgentName(resource.Agent);
        return new ResourceDefinition(ResourceKind.Primitive, resource.Id)
        {
            Index = resource.Index,
            Class = agentClass,
            Provider = provider,
            Type = type,
            CapacityNeeds = ClampUtilization(resource.Utilization),
            Settings = new()
            {
                TargetRole = resource.Started ? null : Role.Stopped,
                // Null inherits the group's setting, which PlanningInput switches on whenever the group may migrate. A
                // member that cannot migrate, in a group whose first member can, must therefore override it.
                AllowsMigration = group.Members[0].AllowsMigration && !resource.AllowsMigration ? false : null,
                MigrationThreshold = resource.MigrationThreshold == 0 ? null : resource.MigrationThreshold,
                IsCritical = resource.IsCritical ? null : false,
                Stickiness = Score.Clamp(stickiness),
            },
        };
    }

    /// <summary>Clamps utilization amounts like scores, as Pacemaker does, so that no sum overflows.</summary>
    private static KeyValuePair<string, int>[] ClampUtilization(IReadOnlyList<KeyValuePair<string, int>> amounts) =>
        [.. amounts.Select(each => KeyValuePair.Create(each.Key, Score.Clamp(each.Value)))];

    /// <summary>
    /// Computes <see cref="ComponentByResource"/> by union-find. The lowest resource stands for its set.
    /// </summary>
    private int[] FindComponents()
    {
        var components = new int[Cluster.Resources.Count];
        // Begin with one set for each group. The instances of a promotable unique clone are consecutive groups that
        // share a set, so each but the first joins the set of the resource before it.
        foreach (var group in Groups)
            foreach (var member in group.Members)
                components[member.Index] = group is { IsPromotable: true, Instance.Number: > 0 }
                    ? components[group.Members[0].Index - 1]
                    : group.Members[0].Index;
        foreach (var each in Cluster.Colocations) Union(FindRoot(each.Dependent), FindRoot(each.Primary));
        foreach (var each in Cluster.Orders)
            foreach (var first in each.Firsts)
                Union(FindRoot(first), FindRoot(each.Then));
        // Point every resource directly at its root. One pass is enough, because a parent has the lower index.
        for (var i = 0; i < components.Length; i++) components[i] = components[components[i]];
        return components;

        void Union(int one, int other) => components[Math.Max(one, other)] = Math.Min(one, other);

        int FindRoot(string id)
        {
            var current = GetResourceIndexes(Cluster, id).First();
            while (components[current] != current)
            {
                components[current] = components[components[current]]; // Path halving.
                current = components[current];
            }
            return current;
        }
    }

    /// <summary>Computes <see cref="RoleRivals"/>. Each conflict is entered in both directions.</summary>
    private static ILookup<int, StopStep> FindRoleRivals(ClusterConfiguration configuration)
    {
        var pairs =
            from each in configuration.Colocations
            where each is
                { Score: <= Score.MinusInfinity, DependentRole: not Role.Unpromoted, PrimaryRole: not Role.Unpromoted }
                and ({ DependentRole: Role.Promoted } or { PrimaryRole: Role.Promoted })
            from dependent in GetResourceIndexes(configuration, each.Dependent)
            from primary in GetResourceIndexes(configuration, each.Primary)
            let one = new StopStep(dependent, each.DependentRole == Role.Promoted)
            let other = new StopStep(primary, each.PrimaryRole == Role.Promoted)
            from pair in new[] { (Own: one, Rival: other), (Own: other, Rival: one) }
            select pair;
        return pairs.ToLookup(pair => pair.Own.Index, pair => pair.Rival);
    }

    /// <summary>
    /// Computes <see cref="RivalsByResource"/> from the mandatory anti-colocations that name no role.
    /// </summary>
    private static List<int>[] FindRivals(ClusterConfiguration configuration)
    {
        var rivals = configuration.Resources.Select(_ => new List<int>()).ToArray();
        foreach (var each in configuration.Colocations)
        {
            var isMandatoryAntiColocation = each.Score <= Score.MinusInfinity;
            if (!isMandatoryAntiColocation || IsCloneRole(each.DependentRole) || IsCloneRole(each.PrimaryRole))
                continue;
            foreach (var one in GetResourceIndexes(configuration, each.Dependent))
            foreach (var other in GetResourceIndexes(configuration, each.Primary))
            {
                rivals[one].Add(other);
                rivals[other].Add(one);
            }
        }

        return rivals;
    }

    /// <summary>Returns the resource indexes that an id names: a group's members, or a single resource.</summary>
    private static IEnumerable<int> GetResourceIndexes(ClusterConfiguration configuration, string id) =>
        configuration.FindGroup(id) is >= 0 and var group
            ? configuration.Groups[group].Members.Select(member => member.Index)
            : [configuration.FindResource(id)];

    /// <summary>Computes <see cref="PrimariesByGroup"/>.</summary>
    private ILookup<int, ResourceGroup> FindPrimaries(ClusterConfiguration cluster)
    {
        // By group: its direct primaries. A colocation with a clone counts if it is positive and names the promoted
        // role. Any other colocation counts if it is mandatory.
        var directPrimaries = (
            from each in cluster.Colocations
            let primary = Groups[cluster.FindGroupWith(each.Primary)]
            where primary.CloneOptions is null
                ? each.Score >= Score.Infinity
                : each is { PrimaryRole: Role.Promoted, Score: > 0 }
            select (each.Dependent, primary))
            .ToLookup(each => cluster.FindGroupWith(each.Dependent), each => each.primary);
        // The head of a chain is the primary that follows no other group. Find it by pointer jumping: each group
        // points at its first primary, or at itself, and every pass doubles the distance covered.
        var heads = Groups.Select(group => directPrimaries[group.Index].FirstOrDefault(group)).ToArray();
        for (var reach = 1; reach < heads.Length; reach *= 2)
            for (var i = 0; i < heads.Length; i++)
                heads[i] = heads[heads[i].Index];
        // Give each group its direct primaries and the head of its chain.
        return directPrimaries.SelectMany(each => each.Append(heads[each.Key]), (each, primary) => (each.Key, primary))
            .ToLookup(each => each.Key, each => each.primary);
    }
}
