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
    public void The_cluster_ends_up_as_with_crm_simulate(int seed, string rule)
    {
        Assert.SkipUnless(CrmSimulate.IsInstalled, "needs Debian's package pacemaker-cli-utils");
        Assert.True(Differences.Among([seed]) is ([], []), rule);
    }

    /// <summary>RM4. Pacemaker starts a second instance on a node in each of these clusters.</summary>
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
