using System.Globalization;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// A <see cref="Situation"/> as properties of a <see cref="ClusterDescription"/>, so that a client can make the
/// <see cref="Forecast"/> that the coordinator would make. The rest of a CIB cannot tell an operator's ban from a
/// failure, or a disabled group from one that is kept down. Actions under way count as done.
/// </summary>
/// <remarks>Each value is a list of numbers. A later release may append to it.</remarks>
internal static class SituationAttributes
{
    private const string Cluster = "ocf-situation";
    private const string Detached = "ocf-detached";
    private const long None = long.MinValue;

    /// <summary>The numbers of the cluster as a whole, in their order.</summary>
    private static readonly (Func<Situation, long> Get, Func<Situation, long, Situation> With)[] Fields =
    [
        (it => Of(it.Members), (it, bits) => ClusterDescription.Idle(it.Configuration, Nodes(it, bits))),
        (it => Of(it.KnownOff), (it, bits) => it with { KnownOff = Nodes(it, bits) }),
        (it => Of(it.Seen), (it, bits) => it with { Seen = Nodes(it, bits) }),
        (it => Of(it.Standby), (it, bits) => it with { Standby = Nodes(it, bits) }),
        (it => Of(it.Locked), (it, bits) => it with { Locked = Nodes(it, bits) }),
        (it => Of(it.Unsteady), (it, bits) => it with { Unsteady = Nodes(it, bits) }),
        (it => Of(it.Flapping), (it, bits) => it with { Flapping = Nodes(it, bits) }),
        (it => Of(it.Maintenance), (it, bits) => it with { Maintenance = Nodes(it, bits) }),
        (it => Of(it.Leaving), (it, bits) => it with { Leaving = Nodes(it, bits) }),
        (it => Of(it.MayMigrate), (it, flag) => it with { MayMigrate = flag != 0 }),
        (it => (long)it.Currency, (it, number) => it with { Currency = (StateCurrency)number }),
        (it => Of(it.Remembered), (it, bits) => it with { Remembered = Nodes(it, bits) }),
    ];

    public static AttributeBlock Write(Situation now)
    {
        var (configuration, table, values) = (now.Configuration, Foresight.Settled(now), new List<(string, string)>());
        Add(Cluster, [.. Fields.Select(each => each.Get(now))]);
        foreach (var (i, group) in configuration.Groups.Index())
            Add(
                NameOf(group), Of(now.IsWanted[i]), Of(now.IsManaged[i]), Of(now.Preferred[i]), Of(now.Banned[i]),
                Of(now.LastTargets[i]), Of(now.LockOn(group) is not null), Of(now.LockOn(group)?.Node),
                now.EnabledMembersOf(group));
        foreach (var node in now.Members)
        {
            values.AddRange((now.Facts?[node.Index] ?? []).Select(fact => (FactsOf(node) + fact.Name, fact.Value)));
            foreach (var (i, resource) in configuration.Resources.Index())
            {
                var (status, score) = (table[node, i], now.PromotionScores?[i, node.Index]);
                if (status is { State: ResourceState.Stopped, FailCount: 0, Ban: ResourceBan.None } && score is null)
                    continue;
                Add(
                    NameOf(resource, node), (long)status.State, status.FailCount, (long)status.Ban,
                    (long)status.Demands, score ?? None);
            }
        }

        if (!now.Away.IsEmpty) Add(Detached, Of(now.Away));
        foreach (var node in now.Away & now.Detached.Described)
        foreach (var resource in configuration.Resources)
            Add(NameOf(resource, node), (long)now.Detached.StateOf(node, resource.Id));
        return SchedulerModel.Block(values);

        void Add(string name, params long[] numbers) =>
            values.Add((name, string.Join(' ', numbers.Select(each => each.ToString(CultureInfo.InvariantCulture)))));
    }

    /// <summary>False for a CIB of Pacemaker, or of a node of an earlier release.</summary>
    public static bool AreIn(SchedulerInput input) =>
        !input.IsOfPacemaker && input.Options.Any(block => block.Values.Any(each => each.Key == Cluster));

    public static Situation Read(ClusterConfiguration configuration, SchedulerInput input)
    {
        var values = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in input.Options.SelectMany(block => block.Values)) values.TryAdd(name, value);
        var idle = ClusterDescription.Idle(configuration, NodeSet.Empty);
        foreach (var (each, number) in Fields.Zip(Find(Cluster) ?? [])) idle = each.With(idle, number);
        var scores = new int?[configuration.Resources.Count, configuration.Nodes.Count];
        foreach (var node in idle.Members)
        foreach (var (i, resource) in configuration.Resources.Index())
        {
            if (Find(NameOf(resource, node)) is not [var state, var count, var ban, var demands, var score, ..])
                continue;
            idle.Table.Set(node, i, new((ResourceState)state, (int)count, (ResourceBan)ban, 0, "", (OnFail)demands));
            scores[i, node.Index] = score == None ? null : (int)score;
        }

        // A group may have been created between the client's two requests.
        var groups = configuration.Groups.Select(
            group => Find(NameOf(group))
                ?? [Of(group.Started), Of(group.IsLookedAfter), None, 0, None, 0, None, group.StartedMembers]).ToList();
        return idle with
        {
            Detached = ReadDetached(configuration, Nodes(idle, Find(Detached)?[0] ?? 0), Find),
            IsWanted = groups.ConvertAll(each => each[0] != 0),
            EnabledMembers =
                [.. configuration.Groups.Select(each => Math.Min(each.Members.Count, (int)groups[each.Index][7]))],
            IsManaged = groups.ConvertAll(each => each[1] != 0),
            Preferred = groups.ConvertAll(each => NodeOf(each[2])),
            Banned = groups.ConvertAll(each => Nodes(idle, each[3])),
            LastTargets = groups.ConvertAll(each => NodeOf(each[4])),
            Locks =
            [
                .. from each in groups.Index()
                   where each.Item[5] != 0
                   select new PlacementLock(each.Index, NodeOf(each.Item[6])),
            ],
            Facts = NodeSet.FirstNodes(configuration.Nodes.Count).Select(node => Facts(FactsOf(node))),
            PromotionScores = scores, Tickets = [.. input.Tickets.Where(each => each.Granted)], Date = input.Now,
        };

        long[]? Find(string name) => values.TryGetValue(name, out var text)
            ? [.. text.Split(' ').Select(each => long.Parse(each, CultureInfo.InvariantCulture))]
            : null;

        IReadOnlyList<(string Name, string Value)> Facts(string prefix) =>
        [
            .. from each in values
               where each.Key.StartsWith(prefix, StringComparison.Ordinal)
               select (each.Key[prefix.Length..], each.Value),
        ];
    }

    private static DetachedNodes ReadDetached(ClusterConfiguration cluster, NodeSet nodes, Func<string, long[]?> find)
    {
        return new(nodes, nodes.Select(node => new DetachRecord(new(node, 0, true), [.. InstancesOn(node)])));

        IEnumerable<InstanceState> InstancesOn(NodeId node) =>
            from resource in cluster.Resources
            from state in find(NameOf(resource, node))?.Take(1) ?? []
            select new InstanceState(resource.Id, (ResourceState)state);
    }

    private static string NameOf(ResourceGroup group) => $"ocf-group-{group.Id}";

    private static string NameOf(Resource resource, NodeId node) => $"ocf-instance-{node.Index}-{resource.Id}";

    private static string FactsOf(NodeId node) => $"ocf-attribute-{node.Index}-";

    private static long Of(NodeSet nodes) => unchecked((long)nodes.Bits);

    private static NodeSet Nodes(Situation of, long bits) =>
        new NodeSet(unchecked((ulong)bits)) & of.Configuration.AllNodes;

    private static long Of(bool flag) => flag ? 1 : 0;

    private static long Of(NodeId? node) => node?.Index ?? None;

    private static NodeId? NodeOf(long number) => number == None ? null : new NodeId((byte)number);
}
