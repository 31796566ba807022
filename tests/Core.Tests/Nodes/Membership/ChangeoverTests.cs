using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Tests.Groups;

namespace Ocf.Tests.Nodes;

/// <summary>The members start again with other votes, and keep out those that have not yet done so.</summary>
public sealed class ChangeoverTests
{
    private readonly MiniCluster _cluster = new MiniCluster(5).BootAll();

    [Theory]
    [InlineData(0)]
    [InlineData(100)]
    [InlineData(400)]
    public void No_member_is_in_a_view_without_quorum(int millisecondsApart)
    {
        AgreeOnChange();
        foreach (var node in _cluster.Nodes)
        {
            node.Crash();
            node.Boot();
            _cluster.Run(TimeSpan.FromMilliseconds(millisecondsApart));
        }

        _cluster.RunSeconds(10);
        Assert.All(_cluster.Views, installed => Assert.True(installed.View.Members.Count >= 3, $"{installed}"));
        Assert.All(_cluster.Nodes, node => Assert.Equal(NodeSet.FirstNodes(5), node.View?.Nodes));
    }

    [Fact]
    public void A_member_that_is_cut_off_meanwhile_gives_up_its_quorum_in_the_end()
    {
        AgreeOnChange();
        _cluster.Isolate(0);
        foreach (var node in _cluster.Nodes) node.Switch = _ => PowerOutcome.Failed;
        _cluster.Run(_cluster.Configuration.Timing.Patience + _cluster.Configuration.Timing.Heartbeat);
        Assert.Equal(NodeSet.FirstNodes(1), _cluster.Nodes[0].View?.Nodes);
    }

    private void AgreeOnChange()
    {
        _cluster.RunSeconds(5);
        _cluster.Views.Clear();
        _cluster.Nodes[1].Set(ConfigurationChanges.KeyOf(1), "file");
        foreach (var node in _cluster.Nodes) node.Raise(new RestartAnnounced());
        var old = _cluster.Configuration;
        _cluster.Run(old.Timing.Token);
        _cluster.Configuration = old with
        {
            Agreed = new AgreedText(1, "file") { IsNew = true },
            Nodes = [.. old.Nodes.Select(node => node with { Votes = 2 })],
        };
    }
}
