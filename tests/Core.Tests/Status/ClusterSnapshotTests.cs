using Ocf.Resources;

namespace Ocf.Tests.Resources;

public sealed class ClusterSnapshotTests
{
    /// <summary>Another partition may have fenced the node. With quorum, the members would know of that.</summary>
    [Theory]
    [InlineData(false, true, true)]
    [InlineData(false, false, false)]
    [InlineData(true, true, false)]
    public void Without_quorum_a_silent_node_may_lack_its_storage(bool isQuorate, bool isSilent, bool mayLackStorage)
    {
        var node = default(NodeSummary) with { Name = "x1", IsMember = true, IsRemote = true };
        var status = new StatusTold([node], Resources: [], StatusDetails.Empty with { IsQuorate = isQuorate });
        var facts = HealthFacts.None with { Silent = isSilent ? [node.Name] : [] };
        Assert.Equal(mayLackStorage, new ClusterSnapshot(status, facts).MayLackStorage(node));
    }
}
