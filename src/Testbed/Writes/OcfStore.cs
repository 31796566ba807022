using Ocf.Client;
using Ocf.Lab;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>The replicated state of three nodes. Each client has a connection of its own.</summary>
internal sealed class OcfStore : MeasuredStore
{
    private const int Port = 21405;

    public OcfStore()
        : base("Ocf")
    {
        ClusterKey.Create(At("key"));
        var nodes = Enumerable.Range(0, Members).Select(i => $"n{i}: {{address: {AddressOf(i)}, port: {Port}}}");
        File.WriteAllText(At("cluster.yaml"), $$"""
            name: writes
            key-file: key
            nodes: { {{string.Join(", ", nodes)}} }
            properties: {fencing-enabled: false}
            """);
        // The collector is set as by './ocf node run'.
        for (var i = 0; i < Members; i++)
            Start(
                "env", "DOTNET_GCgen0size=1000000", InstalledPrograms.Node, "node", "run", "--config",
                At("cluster.yaml"), "--node", $"n{i}", "--data", At($"d{i}"), "--socket", At($"s{i}"), "--no-realtime");
    }

    public override StoreWriter Connect(int number) => new Cluster(At($"s{number % Members}")).State.SetAsync;
}
