using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests;

public sealed class LineageTests
{
    private static readonly Lineage First = new(7, null, 4);

    [Fact]
    public void Two_recoveries_of_one_history_are_unrelated_whatever_their_numbers()
    {
        var (one, other) = (Recovered(First, 900, survivor: 0), Recovered(First, 500, survivor: 1));

        Assert.Equal(
            (HistoryRelation.Sibling, HistoryRelation.Sibling), (one.GetRelationOf(other), other.GetRelationOf(one)));
        Assert.Equal(HistoryRelation.Sibling, other.GetRelationOf(Recovered(one, 2000, survivor: 0)));
    }

    [Fact]
    public void A_recovery_supersedes_all_its_ancestors()
    {
        var child = Recovered(First, 500, survivor: 0);
        var grandchild = Recovered(child, 900, survivor: 0);

        Assert.Equal(
            (HistoryRelation.Descendant, HistoryRelation.Descendant),
            (First.GetRelationOf(grandchild), child.GetRelationOf(grandchild)));
        Assert.Equal(HistoryRelation.Ancestor, grandchild.GetRelationOf(First));
    }

    [Fact]
    public void The_same_command_on_two_survivors_makes_one_history()
    {
        Assert.Equal(
            HistoryRelation.Descendant,
            Recovered(First, 500, survivor: 0).GetRelationOf(Recovered(First, 501, survivor: 0)));
    }

    [Fact]
    public void A_recovery_of_another_cluster_supersedes_nothing()
    {
        Assert.Equal(
            HistoryRelation.Foreign, First.GetRelationOf(Recovered(First with { ClusterId = 8 }, 500, survivor: 0)));
    }

    [Fact]
    public void A_restore_is_unrelated_to_its_original_and_an_empty_store_follows_either()
    {
        var restore = new ClusterGeneration(900, 0, NodeSet.FirstNodes(3), NodeSet.Empty, GenerationRole.Founder);
        var (restored, empty) = (new Lineage(0, restore, 4), new Lineage(0, null, 4));

        Assert.Equal(
            (HistoryRelation.Sibling, HistoryRelation.Sibling),
            (First.GetRelationOf(restored), restored.GetRelationOf(First)));
        Assert.Equal(
            (HistoryRelation.Same, HistoryRelation.Descendant),
            (empty.GetRelationOf(First), empty.GetRelationOf(restored)));
    }

    private static Lineage Recovered(Lineage parent, ulong number, byte survivor)
    {
        var (from, founders) = (parent.Generation?.Number ?? 0, NodeSet.Of(new NodeId(survivor)));
        return parent with
        {
            Generation = new ClusterGeneration(
                number, from, founders, NodeSet.FirstNodes(3) - founders, GenerationRole.Founder,
                [.. parent.Generation?.Ancestors ?? [], from]),
        };
    }
}
