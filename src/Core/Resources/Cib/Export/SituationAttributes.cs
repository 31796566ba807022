using System.Globalization;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Encodes a <see cref="Situation"/> as properties of a <see cref="ClusterDescription"/>, so that a client can make the
/// same <see cref="Forecast"/> as the coordinator. The rest of a CIB cannot distinguish an operator's ban from a
/// failure, or a disabled group from one that is kept down. Actions in progress count as done.
/// </summary>
/// <remarks>Each value is a list of numbers. A later release may append to it.</remarks>
internal static class SituationAttributes
{
    // The names of the properties that hold the cluster-wide fields, and the detached nodes.
    public const string Cluster = "ocf-situation";
    public const string Detached = "ocf-detached";

    /// <summary>The number that encodes an absent node or score.</summary>
    public const long None = long.MinValue;

    /// <summary>
    /// The cluster-wide fields, in the order in which they are written. Each has a function that encodes the field as a
    /// number, and one that puts the decoded number into a situation.
    /// </summary>
    public static readonly (Func<Situation, long> Get, Func<Situation, long, Situation> With)[] Fields =
    [
        // The members come first, because decoding them creates the situation that the other fields modify.
        (it => Of(it.Members), (it, bits) => ClusterDescription.Idle(it.Configuration, NodesOf(it, bits))),
        (it => Of(it.KnownOff), (it, bits) => it with { KnownOff = NodesOf(it, bits) }),
        (it => Of(it.Seen), (it, bits) => it with { Seen = NodesOf(it, bits) }),
        (it => Of(it.Standby), (it, bits) => it with { Standby = NodesOf(it, bits) }),
        (it => Of(it.Locked), (it, bits) => it with { Locked = NodesOf(it, bits) }),
        (it => Of(it.Unsteady), (it, bits) => it with { Unsteady = NodesOf(it, bits) }),
        (it => Of(it.Flapping), (it, bits) => it with { Flapping = NodesOf(it, bits) }),
        (it => Of(it.Maintenance), (it, bits) => it with { Maintenance = NodesOf(it, bits) }),
        (it => Of(it.Leaving), (it, bits) => it with { Leaving = NodesOf(it, bits) }),
        (it => Of(it.MayMigrate), (it, flag) => it with { MayMigrate = flag != 0 }),
        (it => (long)it.Currency, (it, number) => it with { Currency = (StateCurrency)number }),
        (it => Of(it.Remembered), (it, bits) => it with { Remembered = NodesOf(it, bits) }),
    ];

    /// <summary>Encodes the cluster-wide fields, each group, and each resource's status on each node.</summary>
    public static AttributeBlock Write(Situation now)
    {
        var configuration = now.Configuration;
        var table = Foresight.Settled(now);
        var values = new List<(string, string)>();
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
                var status = table[node, i];
                var score = now.PromotionScoreOf(i, node);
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

    public static string NameOf(ResourceGroup group) => $"ocf-group-{group.Id}";

    public static string NameOf(Resource resource, NodeId node) => $"ocf-instance-{node.Index}-{resource.Id}";

    public static string FactsOf(NodeId node) => $"ocf-attribute-{node.Index}-";

    public static long Of(NodeSet nodes) => unchecked((long)nodes.Bits);

    public static NodeSet NodesOf(Situation of, long bits) =>
        new NodeSet(unchecked((ulong)bits)) & of.Configuration.AllNodes;

    public static long Of(bool flag) => flag ? 1 : 0;

    public static long Of(NodeId? node) => node?.Index ?? None;
}
