using Ocf.Client;
using Ocf.Lab;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// Ocf's replicated state as a store to measure. Its three nodes start from an aged state, in which every bounded
/// history is full. Each client has its own connection.
/// </summary>
internal sealed class OcfStore : MeasuredStore
{
    private const int Port = 21405;

    public OcfStore()
        : base("Ocf")
    {
        ClusterKey.Create(At("key"));
        var nodes = Enumerable.Range(0, Members).Select(i => $"n{i}: {{address: {AddressOf(i)}, port: {Port}}}");
        File.WriteAllText(At("n0.yaml"), $$"""
            name: writes
            key-file: key
            nodes: { {{string.Join(", ", nodes)}} }
            properties: {fencing-enabled: false}
            """);
        AgedState.Restore(
            At("n0.yaml"), Enumerable.Range(0, Members).Select(i => ($"n{i}", At($"n{i}.yaml"), At($"d{i}"))));
        // Use the same size of GC generation 0 as './ocf node run' does.
        for (var i = 0; i < Members; i++)
            Start(
                "env", "DOTNET_GCgen0size=1000000", InstalledPrograms.Node, "node", "run", "--config",
                At($"n{i}.yaml"), "--node", $"n{i}", "--data", At($"d{i}"), "--socket", At($"s{i}"), "--no-realtime");
    }

    public Task AgeAsync(CancellationToken stop) =>
        AgingWork.RunAsync([.. Enumerable.Range(0, Members).Select(ClientOf)], stop);

    public override StoreWriter Connect(int number) => ClientOf(number).State.SetAsync;

    private Cluster ClientOf(int number) => new(At($"s{number % Members}"));
}
