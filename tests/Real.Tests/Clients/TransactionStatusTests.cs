using System.Text.Json;
using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Tests;

/// <summary>What <c>ocf status</c> says of transactions that are in doubt.</summary>
public sealed class TransactionStatusTests : IDisposable
{
    private const string Age = "age of the oldest in doubt in seconds";

    private readonly LocalNode _local = new LocalNode().Start();

    private Cluster Cluster => new(_local.Socket);

    public void Dispose() => _local.Dispose();

    /// <summary>Each transaction counts once, however many branches and entries it has.</summary>
    [Fact]
    public async Task It_has_their_number_and_the_age_of_the_oldest()
    {
        XaStore[] stores = [.. "ab".Select(name => new ScriptedResource("commit", XaCode.Retry).As($"{name}"))];
        await using var unfinished = await Cluster.Transactions.BeginAsync();
        foreach (var store in stores) await unfinished.OpenAsync(store);
        await unfinished.CommitAsync();
        var site = Cluster.Transactions.AsStore("site");
        await using var waiting = await site.BeginAsync("1");
        await waiting.Transaction.OpenAsync(new ScriptedResource().As("c"));
        await waiting.PrepareAsync(default);
        foreach (var entry in await Cluster.State.ListAsync(TransactionEntries.CommitPrefix))
            if (entry.Key.Contains($"{unfinished.Id}/"))
                await Cluster.State.SetAsync(entry.Key, $"{DateTime.UtcNow.AddDays(-1):s}Z an old program");
        var told = await StatusAsync();
        Assert.Equal(2, told["in doubt"]);
        Assert.InRange(told[Age], 86_000, 90_000);
        await waiting.CommitAsync(default);
        foreach (var store in stores) await Cluster.Transactions.RecoverAsync(new ScriptedResource().As(store.Name));
        told = await StatusAsync();
        Assert.Equal((0, false), (told["in doubt"], told.ContainsKey(Age)));
    }

    private async Task<Dictionary<string, long>> StatusAsync()
    {
        // The monitor answers before its last change is in the state. A later write waits for that change.
        await Cluster.State.SetAsync("later", "");
        using var status = await OcfProgram.RunAsync(90, "status", "-o", "json", "--socket", _local.Socket);
        using var json = JsonDocument.Parse(status.Output);
        var section = json.RootElement.GetProperty("components").GetProperty("transactions");
        return section.EnumerateObject().ToDictionary(value => value.Name, value => value.Value.GetInt64());
    }
}
