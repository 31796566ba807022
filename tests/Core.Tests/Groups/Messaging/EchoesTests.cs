using Ocf.Groups;
using Ocf.Nodes;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Groups;

/// <summary>What a member has said does not travel back to it.</summary>
public sealed class EchoesTests
{
    [Fact]
    public void A_sender_hears_its_message_although_only_the_others_are_sent_the_content()
    {
        var cluster = Formed(3);
        var members = cluster.Nodes.Select(node => Join(node, "", cluster)).ToArray();
        var (text, bytes) = (new string('x', 10_000), new int[3]);
        cluster.Lose = (_, to, message) =>
        {
            if (message is Data { Payload: ItemsOrdered ordered })
                bytes[to.Index] += ordered.Items.Sum(item => item.Content.Bytes.Length);
            return false;
        };
        Assert.Equal(GroupOutcome.Done, Outcome(cluster.Nodes[1], Say(cluster.Nodes[1], text), cluster));
        Assert.Equal([0, 0, text.Length], bytes);
        Assert.All(cluster.Nodes.Zip(members), each => Assert.Equal(text, Heard(each.First, each.Second)[^1]));
    }
}
