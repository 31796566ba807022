using System.Collections.Concurrent;
using System.Diagnostics;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>
/// Real nodes are split while a client on each of them writes. Nothing is fenced, so quorum alone must stop the loser.
/// </summary>
[Needs(Need.Namespaces, Need.NetworkTools)]
[Slow]
public sealed class SplitTests(ITestOutputHelper output) : ChangingCluster
{
    private const string Arbiter = "z";

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly ConcurrentQueue<(string Node, string Key, TimeSpan Began, TimeSpan Ended)> _writes = [];
    private readonly ConcurrentQueue<(Membership View, TimeSpan At)> _views = [];
    private string[] _arbiterCommand = [];
    private string[] _members = [];
    private TimeSpan _token;

    private enum Fault
    {
        /// <summary>Both halves reach the witness.</summary>
        Split,

        /// <summary>The half with the tie-breaking node reaches nobody.</summary>
        Loss,

        /// <summary>The arbiter is killed at about the time of its decision, and restarted.</summary>
        KillDuringVote,

        /// <summary>The arbiter is killed after its decision. After the restart only the loser reaches it.</summary>
        KillAfterVote,
    }

    private NodeNamespaces Network => Lab ??= new NodeNamespaces();

    [Fact]
    public Task A_restarted_arbiter_does_not_vote_for_the_loser() =>
        RunAsync("a b", "arbiter", token: 3, Fault.KillAfterVote);

    [Fact]
    public Task A_quorum_disk_lets_one_half_write() => RunAsync("a b", "disk", token: 3, Fault.Split);

    /// <summary>Prints the times that <c>qdevice.sh</c> measures for Corosync.</summary>
    [Theory, ReleaseOnly]
    [InlineData("a b", "arbiter", 4), InlineData("a b c d", "arbiter", 4)]
    [InlineData("a b c", "none", 2), InlineData("a b", "disk", 1)]
    public Task A_series_of_splits_has_one_winner_each_and_loses_no_write(string nodes, string witness, int kinds) =>
        RunAsync(nodes, witness, token: 1, [.. Enumerable.Range(0, 7 * kinds).Select(round => (Fault)(round % kinds))]);

    private async Task RunAsync(string nodes, string witness, int token, params Fault[] faults)
    {
        (_members, _token) = (nodes.Split(' '), TimeSpan.FromSeconds(token));
        using var stop = new CancellationTokenSource();
        try
        {
            await StartClusterAsync(witness);
            var clients = Task.WhenAll(
                _members.SelectMany(node => new[] { WriteAsync(node, stop.Token), WatchAsync(node, stop.Token) }));
            foreach (var (round, fault) in faults.Index())
            {
                await UntilWholeAsync(witness);
                await SplitAsync(fault, round);
            }

            await UntilWholeAsync(witness);
            await stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => clients);
            foreach (var node in _members)
            {
                var stored = (await ClientOf(node).State.ListAsync("w/")).Select(entry => entry.Key);
                Assert.Empty(_writes.Select(write => write.Key).Except(stored));
            }

            output.WriteLine($"each node has all {_writes.Count} acknowledged writes");
        }
        catch
        {
            await stop.CancelAsync();
            output.WriteLine(string.Join('\n', Nodes.Values));
            throw;
        }
    }

    /// <summary>Adds the witness to the running cluster, with the commands of the manual.</summary>
    private async Task StartClusterAsync(string witness)
    {
        Lab = Network;
        ClusterKey.Create(Folder.At("key"));
        var text = $"name: splits\nkey-file: ../key\ntiming: {{token: {_token.Seconds}s}}\n"
            + "properties: {fencing-enabled: false}\nnodes:\n"
            + string.Concat(_members.Select(node => $"  {node}: {{address: {NodeNamespaces.AddressOf(node)}}}\n"));
        foreach (var node in _members) await StartNodeAsync(node, text);
        await UntilMembersAsync(string.Join(' ', _members));
        var (config, data) = (Folder.At("a/cluster.yaml"), Folder.At("witness"));
        if (witness == "arbiter")
        {
            _arbiterCommand =
            [
                .. Network.Plug(Arbiter), OcfProgram.Tested,
                "arbiter", "run", "--data", data, "--address", NodeNamespaces.AddressOf(Arbiter),
            ];
            await StartArbiterAsync();
            var admit = await Shell.OutputAsync($"ocf arbiter request --config {config}");
            await Shell.OutputAsync($"{await Shell.OutputAsync($"{admit} --data {data}")} --socket {Socket}");
        }
        else if (witness == "disk")
        {
            await File.WriteAllBytesAsync(data, new byte[QuorumDiskFile.MinBytes]);
            await Shell.OutputAsync($"ocf quorum disk init {data} --config {config}");
            await Shell.OutputAsync($"ocf quorum disk add {data} --socket {Socket}");
        }
    }

    private async Task StartArbiterAsync()
    {
        Nodes[Arbiter] = new OcfProgram("ip", new DirectoryInfo(Folder.Path), _arbiterCommand);
        await Nodes[Arbiter].UntilLoggedAsync("arbiter at");
    }

    private async Task SplitAsync(Fault fault, int round)
    {
        string[] half = _members.Length == 2 || (_members.Length == 3 && fault == Fault.Loss)
            ? ["a"]
            : ["a", _members[1 + round % (_members.Length - 1)]];
        string[] rest = [.. _members.Except(half)];
        await Task.Delay(_token * Random.Shared.NextDouble());
        Network.Cut(half, fault == Fault.Loss ? [.. rest, Arbiter] : rest);
        var cut = _clock.Elapsed;
        var writes = _writes.Where(write => write.Began > cut);
        var views = _views.Where(seen => seen.At > cut && IsHalf(seen.View));
        if (fault == Fault.KillDuringVote)
        {
            await Polling.UntilAsync(views.Any, "a half has its view");
            await Task.Delay(Random.Shared.Next(20));
            Nodes[Arbiter].Dispose();
            await StartArbiterAsync();
        }

        await Polling.UntilAsync(writes.Any, $"a half writes in round {round}");
        var winners = half.Contains(writes.First().Node) ? half : rest;
        await Polling.UntilAsync(() => views.Any(seen => !winners.Contains(seen.View.Node)), "the loser has its view");
        if (fault == Fault.KillAfterVote)
        {
            Nodes[Arbiter].Dispose();
            Network.Cut(winners, [Arbiter]);
            await StartArbiterAsync();
            await Nodes[Arbiter].UntilLoggedAsync("is connected");
        }

        // The loser gets time to do wrong, and the winner goes on, also without the arbiter.
        var until = _clock.Elapsed + 2 * _token;
        await Polling.UntilAsync(() => writes.Any(write => write.Began > until), "the winner still writes");
        var quorate = views.Where(seen => seen.View.IsQuorate).ToList();
        Assert.Empty(writes.Select(write => write.Node).Union(quorate.Select(seen => seen.View.Node)).Except(winners));
        output.WriteLine(
            $"{fault}: {string.Concat(winners)} has quorum after {(quorate[0].At - cut).TotalMilliseconds:F0} ms, "
            + $"and writes after {(writes.First().Ended - cut).TotalMilliseconds:F0} ms");
        Network.Heal();

        bool IsHalf(Membership view) => view.Members.DistinctBy(member => half.Contains(member.Name)).Count() == 1;
    }

    private async Task UntilWholeAsync(string witness)
    {
        var since = _clock.Elapsed;
        foreach (var node in _members)
        {
            await Polling.UntilAsync(
                () => _writes.Any(write => write.Node == node && write.Began > since), $"{node} writes");
            if (witness != "none") await Polling.UntilAsync(() => HasWitnessAsync(node), $"{node} has the {witness}");
        }
    }

    private async Task<bool> HasWitnessAsync(string node) =>
        (await Shell.OutputAsync($"ocf quorum --socket {Folder.At(node)}.sock")).Contains(": enrolled");

    private Cluster ClientOf(string node) => new(Folder.At($"{node}.sock"));

    private async Task WriteAsync(string node, CancellationToken stop)
    {
        var state = ClientOf(node).State;
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        for (var number = 0; await pace.WaitForNextTickAsync(stop); number++)
        {
            var (key, began) = ($"w/{node}{number}", _clock.Elapsed);
            try
            {
                await state.SetAsync(key, "x", stop);
                _writes.Enqueue((node, key, began, _clock.Elapsed));
            }
            catch (Exception fault) when (fault is TimeoutException or RequestRefusedException)
            {
                // Without an acknowledgement the write may be kept or lost.
            }
        }
    }

    private async Task WatchAsync(string node, CancellationToken stop)
    {
        await foreach (var view in ClientOf(node).WatchMembershipAsync(stop)) _views.Enqueue((view, _clock.Elapsed));
    }
}
