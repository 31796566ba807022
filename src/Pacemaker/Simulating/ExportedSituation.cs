using System.Globalization;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using static Ocf.Resources.SituationAttributes;

namespace Ocf.Pacemaker;

/// <summary>
/// Rebuilds a <see cref="Situation"/>, the state on which the coordinator plans, from a CIB that Ocf has exported. The
/// export stores it in cluster options, each a list of numbers: one option for the cluster, one for each group, and one
/// for each resource on each node. <see cref="SituationAttributes"/> writes them, and supplies the names used here,
/// such as <c>Fields</c>, <c>Encode</c> and <c>None</c> (the number for an absent value).
/// </summary>
internal static class ExportedSituation
{
    // The positions of the numbers in a group's attribute, as SituationAttributes.Write orders them.
    private const int IsWantedField = 0;
    private const int IsManagedField = 1;
    private const int PreferredField = 2;
    private const int BannedField = 3;
    private const int LastTargetField = 4;
    private const int IsLockedField = 5;
    private const int LockedNodeField = 6;
    private const int EnabledMembersField = 7;

    /// <summary>
    /// Whether the CIB has these attributes. False for a CIB from Pacemaker, or from a node with an earlier release of
    /// Ocf.
    /// </summary>
    public static bool HasAttributes(SchedulerInput input) =>
        !input.IsOfPacemaker && input.Options.Any(block => block.Values.Any(each => each.Key == ClusterProperty));

    /// <summary>Rebuilds the coordinator's situation from the cluster options of the CIB.</summary>
    public static Situation Read(ClusterConfiguration configuration, SchedulerInput input)
    {
        var optionValues = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in input.Options.SelectMany(block => block.Values)) optionValues.TryAdd(name, value);
        var situation = ClusterDescription.CreateIdleSituation(configuration, NodeSet.Empty);

        // The cluster's option has one number for each of the Fields, in their order.
        foreach (var (clusterField, number) in Fields.Zip(FindNumbers(ClusterProperty) ?? []))
            situation = clusterField.With(situation, number);
        var scores = FillTableAndReadScores(configuration, situation, FindNumbers);

        // The export is assembled from two requests to the node, so a group created between them has no option.
        var groupFields = configuration.Groups
            .Select(group => FindNumbers(GetPropertyName(group)) ?? GetDefaultFields(group))
            .ToList();
        var detachedNodes = DecodeNodes(situation, FindNumbers(DetachedProperty)?[0] ?? 0);
        return situation with
        {
            Detached = ReadDetached(configuration, detachedNodes, FindNumbers),
            IsWanted = groupFields.ConvertAll(each => each[IsWantedField] != 0),
            EnabledMemberCounts =
            [
                .. configuration.Groups.Select(
                    each => Math.Min(each.Members.Count, (int)groupFields[each.Index][EnabledMembersField])),
            ],
            IsManaged = groupFields.ConvertAll(each => each[IsManagedField] != 0),
            Preferred = groupFields.ConvertAll(each => DecodeNode(each[PreferredField])),
            Banned = groupFields.ConvertAll(each => DecodeNodes(situation, each[BannedField])),
            LastTargets = groupFields.ConvertAll(each => DecodeNode(each[LastTargetField])),
            Locks =
            [
                .. from each in groupFields.Index()
                   where each.Item[IsLockedField] != 0
                   select new PlacementLock(each.Index, DecodeNode(each.Item[LockedNodeField])),
            ],
            // The facts of a node are its attributes, each in an option whose name has that node's prefix.
            Facts = NodeSet.FirstNodes(configuration.Nodes.Count)
                .Select(node => ValuesWithPrefix(GetAttributePrefix(node))),
            PromotionScores = scores, Tickets = [.. input.Tickets.Where(each => each.Granted)], Date = input.Now,
        };

        long[]? FindNumbers(string name) => optionValues.TryGetValue(name, out var text)
            ? [.. text.Split(' ').Select(each => long.Parse(each, CultureInfo.InvariantCulture))]
            : null;

        IReadOnlyList<(string Name, string Value)> ValuesWithPrefix(string prefix) =>
        [
            .. from each in optionValues
               where each.Key.StartsWith(prefix, StringComparison.Ordinal)
               select (each.Key[prefix.Length..], each.Value),
        ];
    }

    /// <summary>Returns the numbers to assume for a group that has no option in the CIB.</summary>
    private static long[] GetDefaultFields(ResourceGroup group) =>
    [
        Encode(group.Started), // IsWantedField
        Encode(group.IsLookedAfter), // IsManagedField
        None, // PreferredField
        0, // BannedField
        None, // LastTargetField
        0, // IsLockedField
        None, // LockedNodeField
        group.StartedMembers, // EnabledMembersField
    ];

    /// <summary>
    /// Fills the situation's table, which has the status of each resource on each member. Returns the promotion scores
    /// by resource and node, which are stored in the same options.
    /// </summary>
    private static int?[,] FillTableAndReadScores(
        ClusterConfiguration configuration, Situation situation, Func<string, long[]?> findOptionNumbers)
    {
        var scores = new int?[configuration.Resources.Count, configuration.Nodes.Count];
        foreach (var node in situation.Members)
        foreach (var (resourceIndex, resource) in configuration.Resources.Index())
        {
            if (findOptionNumbers(GetPropertyName(resource, node))
                is not [var state, var failCount, var ban, var requiredRecovery, var score, ..])
                continue;
            situation.Table.Set(
                node,
                resourceIndex,
                new((ResourceState)state, (int)failCount, (ResourceBan)ban, ActionId: 0, Reason: "",
                    (OnFail)requiredRecovery));
            scores[resourceIndex, node.Index] = score == None ? null : (int)score;
        }

        return scores;
    }

    /// <summary>Rebuilds the record of each detached node, with the states in which it left its resources.</summary>
    private static DetachedNodes ReadDetached(
        ClusterConfiguration cluster, NodeSet nodes, Func<string, long[]?> findOptionNumbers)
    {
        return new(nodes, nodes.Select(
            node => new DetachRecord(new(node, Incarnation: 0, IsDetached: true), [.. InstancesOn(node)])));

        // The state is the first number of a resource's option. A resource without an option is left out.
        IEnumerable<InstanceState> InstancesOn(NodeId node) =>
            from resource in cluster.Resources
            from state in findOptionNumbers(GetPropertyName(resource, node))?.Take(1) ?? []
            select new InstanceState(resource.Id, (ResourceState)state);
    }

    private static NodeId? DecodeNode(long number) => number == None ? null : new NodeId((byte)number);
}
