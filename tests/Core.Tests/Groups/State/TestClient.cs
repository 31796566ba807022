using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>A client on a node of a <see cref="MiniCluster"/>. The cluster runs a moment after each request.</summary>
internal sealed class TestClient(MiniCluster cluster, int node)
{
    private readonly ClientCall _first = StateClients.NextCall();
    private ulong _calls;

    /// <summary>The answers to all its calls, in order.</summary>
    public ClientAnswer[] Told =>
        [.. cluster.Nodes[node].Answers.Where(each => each.Call.Session == _first.Session).Select(each => each.Answer)];

    public RefusalReason Refusal => Assert.IsType<ProgramRefused>(Told[^1]).Reason;

    /// <summary>A cluster with quorum, which fences lost nodes.</summary>
    public static MiniCluster Formed(int nodes)
    {
        var plain = TestConfiguration.Of(nodes, new QuorumOptions());
        var cluster = new MiniCluster(new ClusterConfiguration(
            plain.Name, plain.Nodes, plain.Quorum, plain.Timing, ClusterProperties.Default, plain.Fencing, []));
        cluster.BootAll();
        cluster.RunSeconds(5);
        return cluster;
    }

    public T Last<T>() => Told.OfType<T>().Last();

    public TestClient Ask(ClientRequest request) => Do(request with { Call = _first with { Number = ++_calls } });

    /// <summary>Asks without letting the cluster run.</summary>
    public void Begin(ClientRequest request) =>
        cluster.Nodes[node].Raise(request with { Call = _first with { Number = ++_calls } });

    public void Cancel() => Do(new CallEnded(_first with { Number = _calls }));

    public void End(bool hasDied) => Do(new CallEnded(_first, hasDied));

    private TestClient Do(Event happened)
    {
        cluster.Nodes[node].Raise(happened);
        cluster.Run(TimeSpan.FromMilliseconds(30));
        return this;
    }
}
