namespace Ocf.Tests;

/// <summary>
/// A file system, a database and an address fail over after faults of five kinds, on three machines made of namespaces.
/// Needs root. <c>OCF_FAILOVERS=1000</c> makes the series so long.
/// </summary>
[Collection(typeof(AloneCollection))]
public sealed class FailoverSeriesTests(ITestOutputHelper output) : IDisposable
{
    private const int Kinds = 5;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task No_two_nodes_write_at_once_and_no_acknowledged_write_is_lost()
    {
        var failovers = ScriptedLab.Failovers(Kinds);
        output.WriteLine(await ScriptedLab.RunAsync("failovers.sh", _folder, failovers));
        var faults = Read("faults", words => (At: long.Parse(words[0]), Kind: words[1]));
        var writes = Read("witness", words => (Node: words[0], Token: ulong.Parse(words[1])));
        var counts = Read("counts", words => (At: long.Parse(words[0]), Value: long.Parse(words[1])));
        var handovers = writes.Zip(writes.Skip(1)).Where(pair => pair.First != pair.Second).ToList();
        Assert.DoesNotContain(handovers, pair => pair.First.Token >= pair.Second.Token);
        Assert.InRange(handovers.Count, faults.Count(fault => fault.Kind != "failed-resource"), int.MaxValue);
        var steps = counts.Zip(counts.Skip(1)).ToList();
        Assert.DoesNotContain(steps, pair => pair.First.Value >= pair.Second.Value);
        var outages =
            from step in steps
            group step.Second.At - step.First.At by faults.FindLastIndex(fault => fault.At < step.Second.At) into pauses
            where pauses.Key >= 0
            group pauses.Max() by faults[pauses.Key].Kind;
        foreach (var kind in outages) output.WriteLine($"{kind.Key}: {ScriptedLab.Summary(kind)}");
        output.WriteLine($"{writes.Count} writes of the witness, {handovers.Count} handovers, {counts.Count} counts");
    }

    private List<T> Read<T>(string file, Func<string[], T> parse) =>
        [.. File.ReadLines(_folder.At(file)).Select(line => parse(line.Split(' ')))];
}
