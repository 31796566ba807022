using Ocf.Client;
using Ocf.Lab;
using Ocf.Real;

namespace Ocf.TestbedCli;

/// <summary>
/// Runs Ocf's replicated state as a store whose writes are benchmarked. Its three nodes start from an aged state, in
/// which every bounded history is full, as after long use. Each client has its own connection.
/// </summary>
internal sealed class OcfStore : MeasuredStore
{
    private const int Port = 21405;

    public OcfStore()
        : base("Ocf")
    {
        ClusterKey.Create(PathOf("key"));
        var nodes = Enumerable.Range(0, Members).Select(i => $"n{i}: {{address: {AddressOf(i)}, port: {Port}}}");
        File.WriteAllText(PathOf("n0.yaml"), $$"""
            name: writes
            key-file: key
            nodes: { {{string.Join(", ", nodes)}} }
            properties: {fencing-enabled: false}
            """);
        // From that cluster file, create each node's configuration (nI.yaml) and its aged data directory (dI).
        AgedState.Restore(
            PathOf("n0.yaml"),
            Enumerable.Range(0, Members).Select(i => ($"n{i}", PathOf($"n{i}.yaml"), PathOf($"d{i}"))));
        // Use the same size of GC generation 0 as './ocf node run' does.
        for (var i = 0; i < Members; i++)
            StartServer(
                "env", "DOTNET_GCgen0size=1000000", InstalledPrograms.Node, "node", "run", "--config",
                PathOf($"n{i}.yaml"), "--node", $"n{i}", "--data", PathOf($"d{i}"), "--socket", PathOf($"s{i}"),
                "--no-realtime");
    }

    /// <summary>Fills the running nodes' in-memory caches and histories, which the aged data does not cover.</summary>
    public Task AgeAsync(CancellationToken stop) =>
        AgingWorkload.RunAsync([.. Enumerable.Range(0, Members).Select(CreateClient)], stop);

    public override StoreWriter Connect(int number) => CreateClient(number).State.SetAsync;

    /// <summary>Creates a client on a node's socket. Client numbers are spread over the nodes in turn.</summary>
    private Cluster CreateClient(int number) => new(PathOf($"s{number % Members}"));
}
