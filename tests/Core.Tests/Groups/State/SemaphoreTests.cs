using Ocf.Groups;
using Ocf.Hosting;

namespace Ocf.Tests.Groups;

/// <summary>So many clients have a permit at a time, and the others wait in line.</summary>
public sealed class SemaphoreTests
{
    private readonly MiniCluster _cluster = TestClient.Formed(3);
    private ulong _id = 100;

    [Fact]
    public void Permits_pass_on_in_the_order_of_the_requests()
    {
        TestClient[] line = [Ask(0), Ask(1), Ask(2), Ask(0), Ask(1)];
        Assert.Equal("HHWWW", StatesOf(line));
        line[2].End(hasDied: false);
        Assert.Equal("WW", StatesOf(line[3..]));
        line[1].End(hasDied: true);
        Assert.Equal("HW", StatesOf(line[3..]));
    }

    [Fact]
    public void Each_client_keeps_its_own_limit_and_name() =>
        Assert.Equal("HHHWHE", StatesOf([Ask(0, 1, "s#t"), Ask(0), Ask(0), Ask(1), Ask(2, 4), Ask(0, 0)]));

    [Fact]
    public void The_permit_of_a_lost_node_waits_for_its_fencing()
    {
        TestClient[] line = [Ask(0), Ask(1), Ask(2)];
        _cluster.Nodes[1].Switch = _cluster.Nodes[2].Switch = _ => PowerOutcome.Failed;
        _cluster.Isolate(0);
        _cluster.RunSeconds(10);
        Assert.Equal("HW", StatesOf(line[1..]));
        _cluster.Nodes[1].Switch = _cluster.Nodes[2].Switch = null;
        _cluster.RunSeconds(60);
        Assert.Equal("HH", StatesOf(line[1..]));
    }

    private static string StatesOf(TestClient[] clients) =>
        string.Concat(clients.Select(client => $"{client.Last<HoldTold>().State}"[0]));

    private TestClient Ask(int node, int limit = 2, string name = "s") =>
        new TestClient(_cluster, node).Ask(new HoldPermit(name, limit, --_id, ""));
}
