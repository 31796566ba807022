using Ocf.Pacemaker;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>
/// Random clusters from each of which a rule was learnt, as <see cref="ObservedTests"/>. Their histories are long,
/// so the seed stands for the cluster, and <c>crm_simulate</c> for what is right.
/// </summary>
public sealed class ObservedSeedTests
{
    [Theory]
    [InlineData(7020, "of equal nodes without room for a group, the first of a hash table gets it")]
    [InlineData(7978, "a better score outweighs that choice")]
    [InlineData(7271, "with utilization, nodes that can run something rank resources first")]
    [InlineData(7759, "the company of a resource lowers its rank by the score of the colocation")]
    [InlineData(8346, "a clone that follows a resource does not lower its rank")]
    [InlineData(7731, "a cloned group stops while a joining node cannot be probed")]
    [InlineData(8370, "an instance that is unwanted on a joining node is placed last")]
    [InlineData(7945, "a fence device ignores its copy on a node to be fenced")]
    [InlineData(8317, "any other resource is at home on its first node")]
    [InlineData(7506, "an unmanaged group on a lost node is not listed")]
    [InlineData(8040, "no node is fenced for an unmanaged instance")]
    [InlineData(10568, "what follows a group of one member is heard through it")]
    [InlineData(30914, "an unmanaged instance of a group on a node that has left is not listed")]
    [InlineData(30592, "nothing starts after an unmanaged primary on a node that has left")]
    [InlineData(30757, "nothing starts after an unmanaged resource without quorum")]
    [InlineData(30973, "a member that on-fail stops has no say in the place of its group")]
    [InlineData(31630, "the ban of a group holds for a member behind an unmanaged one")]
    [InlineData(7806, "clone-min stops what follows, also without symmetry")]
    [InlineData(7181, "resource-discovery=never does not undo exclusive")]
    [InlineData(7313, "a wish to be promoted elsewhere outweighs the score of the clone")]
    [InlineData(8944, "a wish about the promoted role places the instance")]
    [InlineData(7722, "the wishes of dependents may admit a clone to a node")]
    [InlineData(7869, "ignored failures of an instance reach the migration-threshold")]
    [InlineData(8675, "a resource without influence is heard by one that does not run")]
    [InlineData(40302, "a member behind an unmanaged one keeps the colocation of its group")]
    [InlineData(40924, "a colocation by an attribute waits for the start of its primary")]
    [InlineData(43150, "a clone in a circle does not start without the clone that it needs")]
    [InlineData(43552, "nothing in a circle starts without the promoted instance that it needs")]
    [InlineData(41592, "no node is fenced while nothing is managed")]
    [InlineData(40033, "Pacemaker fences a node under maintenance for a failure")]
    [InlineData(40101, "a wish for a clone counts a blocked instance")]
    [InlineData(40210, "a wish for a clone counts a stopped instance against all nodes")]
    [InlineData(40808, "every instance hears what is to keep away from its clone")]
    [InlineData(42798, "also what is to keep away from the promoted role")]
    [InlineData(40143, "a wish to be promoted beside another resource does not place the instance")]
    [InlineData(45204, "a colocation with a whole clone promotes no instance without a score")]
    [InlineData(40684, "a dependent that leaves no node is not heard")]
    [InlineData(45001, "a wish that leaves no node is dropped")]
    [InlineData(40275, "at equal scores an instance that is unwanted on its node is promoted last")]
    [InlineData(40561, "an instance on a node that leaves is placed after one on a joining node")]
    [InlineData(43487, "a colocation with a clone ignores its attribute")]
    [InlineData(42688, "nothing starts after a frozen promotion")]
    [InlineData(45070, "a resource starts beside a frozen one")]
    [InlineData(45132, "nothing starts beside a frozen instance")]
    [InlineData(41995, "in a frozen partition the role moves with its instance")]
    [InlineData(44111, "an interleaved instance starts without its peer if the order has no symmetry")]
    [InlineData(44337, "with utilization, what a resource avoids lowers its rank")]
    [InlineData(44323, "a chain of colocations needs room as a whole")]
    [InlineData(46354, "an expired failure on a joining node is no probe")]
    [InlineData(101861, "a group counts as managed on a node under maintenance")]
    [InlineData(101775, "a group in a circle starts as a whole")]
    [Needs(Need.Pacemaker)]
    public void The_cluster_ends_up_as_with_crm_simulate(int seed, string rule)
    {
        Assert.True(Differences.Among([seed]) is ([], []), rule);
    }

    /// <summary>Pacemaker starts a second instance on a node in each of these clusters.</summary>
    [Theory]
    [InlineData(7540)]
    [InlineData(7687)]
    [InlineData(7833)]
    public void No_instance_starts_beside_another_one(int seed)
    {
        var cib = RandomCib.Write(seed);
        var instances = Scheduler.Plan(CibReader.Read(cib, 1_000_000).Input).Resources
            .Where(each => each.CloneId is not null)
            .SelectMany(each => each.Nodes.Select(node => (each.CloneId, each.Definition, node)));
        Assert.All(instances.CountBy(each => each), same => Assert.InRange(same.Value, 1, NodeMaxOf(same.Key.CloneId)));

        int NodeMaxOf(string? clone) =>
            cib.Contains($"id=\"{clone}-clone-node-max\" name=\"clone-node-max\" value=\"2\"") ? 2 : 1;
    }
}
