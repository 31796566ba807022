using Ocf.Client;

namespace Ocf.Tests;

/// <summary>Three real nodes, and faults of the ports of their switch.</summary>
[Needs(Need.Namespaces, Need.NetworkTools)]
[Slow]
public sealed class SwitchPortTests : ChangingCluster
{
    [Fact]
    public async Task A_small_MTU_is_named_in_the_status_before_it_harms_anything()
    {
        var lab = await StartAsync(token: "1s");
        // A node that still catches up may need large packets, and would be excluded without them.
        await RunAsync("wait", "stable and revision(a) == revision(b) and revision(a) == revision(c)");
        lab.SetPort("c", "mtu 1000");
        await UntilStatusSaysAsync("gets no large packets from c");
        await UntilMembersAsync("a b c");
    }

    [Fact]
    public async Task The_sequence_of_memberships_goes_on_over_a_loss_of_quorum()
    {
        var lab = await StartAsync(token: "2s");
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(90));
        await using var told = new Cluster(Socket).WatchNumberedMembershipAsync(timeout.Token).GetAsyncEnumerator();
        await ExpectAsync("1 NewMembership abc");
        await LeaveAsync("c");
        await ExpectAsync("2 NewMembership ab");
        lab.SetPort("b", "nomaster");
        await ExpectAsync("2 NotPrimary ab");
        lab.SetPort("b", "master lan");
        await ExpectAsync("2 PrimaryRestored ab");

        async Task ExpectAsync(string line)
        {
            Assert.True(await told.MoveNextAsync());
            var names = string.Concat(told.Current.Members.Select(member => member.Name));
            Assert.Equal(line, $"{told.Current.Sequence} {told.Current.Event} {names}");
        }
    }

    private async Task<NodeNamespaces> StartAsync(string token)
    {
        Lab = new NodeNamespaces();
        var text = NodeNamespaces.Readdress(Text("a b c", "web"));
        await StartAsync("a b c", text + $"timing: {{token: {token}}}\n");
        return Lab;
    }
}
