using Ocf.Kernel;
using Ocf.Nodes;
using static Ocf.Tests.TestPictures;

namespace Ocf.Tests.Nodes;

/// <summary>An answer to a proposal that the disk of the answering node has held back.</summary>
public sealed class HeldAnswerTests
{
    /// <summary>
    /// A node that missed the view answers each node that has installed it, and not its founder alone.
    /// </summary>
    [Fact]
    public void An_answer_to_several_nodes_is_said_again_to_all_of_them()
    {
        var self = new NodeId(2);
        var bench = new ComponentBench(new Membership(self, TestResources.Cluster(3)), self);
        var picture = Of(2, "12", "02", "01");
        bench.Deliver(new Started(1, []) { Speaks = LevelRange.Ours, Level = 1 }).Deliver(ListenDue.Instance);
        bench.Deliver(new ConnectivityChanged(picture));
        bench.Deliver(new NodeId(0), new Propose(1, Set("012"), [1, 1, 1]));
        var view = new ViewId(1, new NodeId(0)).Packed;
        bench.Deliver(new ConnectivityChanged(
            picture.With((said, node) => node == self.Index ? said : said with { Beacon = view })));
        bench.Forget();
        var answer = Assert.Single(bench.Deliver(new RepeatDue(1)).All, effect => effect.Event is Accept);
        Assert.Equal(Set("01"), answer.To);
        bench.Forget();
        bench.Deliver(new HeldTooLong(answer.Event, answer.To));
        Assert.Equal(Set("01"), Assert.Single(bench.All, effect => effect.Event is Accept).To);
    }
}
