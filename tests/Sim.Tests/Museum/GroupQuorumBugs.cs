using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Sim.Tests;

/// <summary>Bugs in what members are told of the quorum of a group, and in what needs that quorum.</summary>
internal static class GroupQuorumBugs
{
    public static IEnumerable<PlantedBug> All =>
    [
        Bug("each-side-names-its-own-place", "Partitions that meet are not told the nodes of a group at one place.",
            Planting.In("group-quorum", site => HearsNoRepetition(site.Sound))),
        Bug("a-group-keeps-the-quorum-of-the-cluster", "Groups do not hear that the cluster has lost its quorum.",
            Planting.Hears<QuorumDecided>("group-quorum", decided => decided.Quorate ? decided : null)),
        new("a-transaction-ignores-its-group", "transactions", "The decision does not name the group.",
            Planting.Hears<BeginTransaction>("transactions", begin => begin with { QuorumOf = "" }),
            MuseumSwarm.GroupTransactions),
    ];

    private static IComponent HearsNoRepetition(IComponent sound)
    {
        var last = new Dictionary<string, GroupNodes>();
        return Planting.Deaf<GroupNodesChanged>(sound, changed =>
        {
            var before = last.GetValueOrDefault(changed.Group);
            last[changed.Group] = changed.Nodes;
            return before with { Place = changed.Nodes.Place } == changed.Nodes ? null : changed;
        });
    }

    private static PlantedBug Bug(string id, string story, RunOptions options) =>
        new(id, "group-quorum", story, options, MuseumSwarm.GroupQuorum);
}
