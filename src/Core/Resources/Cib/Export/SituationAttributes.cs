using System.Globalization;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Encodes a <see cref="Situation"/>, which is the planner's input, as properties of a
/// <see cref="ClusterDescription"/>. A client decodes them to make the same <see cref="Forecast"/> as the coordinator.
/// The standard parts of a CIB (Pacemaker's XML document) are not enough for that: they cannot distinguish an
/// operator's ban from a failure, or a disabled group from one that is prevented from running. Actions in progress are
/// written as if they had finished.
/// </summary>
/// <remarks>
/// Each value is a list of numbers separated by spaces, to which a later release may append. A set of nodes is written
/// as a bit mask, a flag as 0 or 1, and a single node as its index.
/// </remarks>
internal static class SituationAttributes
{
    // The names of the properties that hold the cluster-wide fields, and the detached nodes.
    public const string ClusterProperty = "ocf-situation";
    public const string DetachedProperty = "ocf-detached";

    /// <summary>The number that encodes an absent node or score.</summary>
    public const long None = long.MinValue;

    /// <summary>
    /// The cluster-wide fields, in the order in which they are written. <c>Get</c> encodes the field as a number.
    /// <c>With</c> decodes that number, and returns a copy of the situation with the field set.
    /// </summary>
    public static readonly (Func<Situation, long> Get, Func<Situation, long, Situation> With)[] Fields =
    [
        // The members come first, because decoding them creates the situation that the other fields modify.
        (situation => Encode(situation.Members), (situation, bits) =>
            ClusterDescription.CreateIdleSituation(situation.Configuration, DecodeNodes(situation, bits))),
        (situation => Encode(situation.KnownOff), (situation, bits) =>
            situation with { KnownOff = DecodeNodes(situation, bits) }),
        (situation => Encode(situation.Seen), (situation, bits) =>
            situation with { Seen = DecodeNodes(situation, bits) }),
        (situation => Encode(situation.Standby), (situation, bits) =>
            situation with { Standby = DecodeNodes(situation, bits) }),
        (situation => Encode(situation.Locked), (situation, bits) =>
            situation with { Locked = DecodeNodes(situation, bits) }),
        (situation => Encode(situation.Unsteady), (situation, bits) =>
            situation with { Unsteady = DecodeNodes(situation, bits) }),
        (situation => Encode(situation.Flapping), (situation, bits) =>
            situation with { Flapping = DecodeNodes(situation, bits) }),
        (situation => Encode(situation.Maintenance), (situation, bits) =>
            situation with { Maintenance = DecodeNodes(situation, bits) }),
        (situation => Encode(situation.Leaving), (situation, bits) =>
            situation with { Leaving = DecodeNodes(situation, bits) }),
        (situation => Encode(situation.MayMigrate), (situation, flag) => situation with { MayMigrate = flag != 0 }),
        (situation => (long)situation.StateFreshness, (situation, number) =>
            situation with { StateFreshness = (StateFreshness)number }),
        (situation => Encode(situation.SeenBeforeRestart), (situation, bits) =>
            situation with { SeenBeforeRestart = DecodeNodes(situation, bits) }),
    ];

    /// <summary>Encodes the cluster-wide fields, each group, and each resource's status on each node.</summary>
    public static AttributeBlock Write(Situation situation)
    {
        var configuration = situation.Configuration;
        var statuses = PlanSimulator.CompletePendingActions(situation);
        var properties = new List<(string, string)>();
        AddProperty(ClusterProperty, [.. Fields.Select(each => each.Get(situation))]);
        foreach (var (i, group) in configuration.Groups.Index())
        {
            var placementLock = situation.LockOn(group);
            AddProperty(
                GetPropertyName(group),
                Encode(situation.IsWanted[i]),
                Encode(situation.IsManaged[i]),
                Encode(situation.Preferred[i]),
                Encode(situation.Banned[i]),
                Encode(situation.LastTargets[i]),
                Encode(placementLock is not null),
                Encode(placementLock?.Node),
                situation.GetEnabledMemberCount(group));
        }

        foreach (var node in situation.Members)
        {
            // Facts are the node's attributes.
            properties.AddRange((situation.Facts?[node.Index] ?? [])
                .Select(fact => (GetAttributePrefix(node) + fact.Name, fact.Value)));
            foreach (var (i, resource) in configuration.Resources.Index())
            {
                var status = statuses[node, i];
                var score = situation.GetPromotionScore(i, node);
                var hasNothingToRecord =
                    status is { State: ResourceState.Stopped, FailCount: 0, Ban: ResourceBan.None } && score is null;
                if (hasNothingToRecord) continue;
                AddProperty(
                    GetPropertyName(resource, node), (long)status.State, status.FailCount, (long)status.Ban,
                    (long)status.Demands, score ?? None);
            }
        }

        // A detached node outside the view may still run resources. Write their states, where these are known.
        if (!situation.AbsentDetached.IsEmpty) AddProperty(DetachedProperty, Encode(situation.AbsentDetached));
        foreach (var node in situation.AbsentDetached & situation.Detached.NodesWithKnownResources)
        foreach (var resource in configuration.Resources)
            AddProperty(GetPropertyName(resource, node), (long)situation.Detached.StateOf(node, resource.Id));
        return SchedulerModel.CreateAttributeBlock(properties);

        void AddProperty(string name, params long[] numbers) =>
            properties.Add(
                (name, string.Join(' ', numbers.Select(each => each.ToString(CultureInfo.InvariantCulture)))));
    }

    public static string GetPropertyName(ResourceGroup group) => $"ocf-group-{group.Id}";

    public static string GetPropertyName(Resource resource, NodeId node) => $"ocf-instance-{node.Index}-{resource.Id}";

    public static string GetAttributePrefix(NodeId node) => $"ocf-attribute-{node.Index}-";

    public static long Encode(NodeSet nodes) => unchecked((long)nodes.Bits);

    public static NodeSet DecodeNodes(Situation situation, long bits) =>
        new NodeSet(unchecked((ulong)bits)) & situation.Configuration.AllNodes;

    public static long Encode(bool flag) => flag ? 1 : 0;

    public static long Encode(NodeId? node) => node?.Index ?? None;
}
