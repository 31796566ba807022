using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>RA4: an instance is promoted by the score that its agent has set with <c>crm_attribute</c>.</summary>
[Needs(Need.ResourceAgents)]
public sealed class PromotionTests
{
    [Fact]
    public async Task Debians_stateful_agent_is_promoted_by_a_node()
    {
        using var folder = new TemporaryFolder();
        var span = TimeSpan.FromSeconds(20);
        var database = new Resource(
            0, "db", "ocf:heartbeat:Stateful", [KeyValuePair.Create("state", folder.At("state"))],
            TimeSpan.FromSeconds(1), span, span, span, 0, TimeSpan.Zero)
        {
            CloneOptions = new CloneOptions(Max: 1, PromotedMax: 1, IsInterleaved: false, IsOrdered: false),
        };
        var cluster = new ClusterConfiguration(
            "c", [new NodeConfiguration("only")], new QuorumOptions(), TimingOptions.Default,
            ClusterProperties.Default with { FencingEnabled = false }, [],
            [new ResourceGroup(0, "db", [database], [0], 0, true)]);
        var place = new RealNodePlace(
            folder.At("data"), LoopbackCluster.AnyPort, ClusterKey.FromSecret(new byte[32], "c"));
        using var node = new RealNode(cluster, new NodeId(0), place);
        node.Start();
        await Patience.UntilAsync(
            () => node.AskAsync(stack => stack.Of<IInstantiation>().StateOf(0) == ResourceState.Promoted),
            "the instance is promoted").WaitAsync(span);
        Assert.Contains("master", await File.ReadAllTextAsync(folder.At("state")));
    }
}
