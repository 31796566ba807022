using Ocf.Client;

namespace Ocf.Tests;

/// <summary>Clients on each of three real nodes, which are processes of their own.</summary>
[Slow]
public sealed class ThreeNodeClientTests : ChangingCluster
{
    private static readonly string[] Names = ["a", "b", "c"];

    [Fact]
    public async Task The_programs_of_the_manual_do_what_it_says()
    {
        await StartAsync();
        await RunOnAllAsync("A group", said => said.All(lines => lines.Contains("3 at work")));
        // The client that joins first hears the others.
        await RunOnAllAsync("An ordered stream", said => said.Any(lines => lines is ["ready", "ready", "ready"]));
        await RunOnAllAsync("An election", said => said.SelectMany(lines => lines).ToArray() is ["leading"]);
        await RunOnAllAsync(
            "A barrier",
            said => said.SelectMany(lines => lines).Order().ToArray() is ["passed", "passed", "passed first"]);
        await RunOnAllAsync("A watch", said => said.All(lines => lines.Contains("limits/connections = 100")));
        await RunOnAllAsync("Events", said => said.All(lines => lines.Count(line => line.EndsWith("is live")) == 3));
    }

    /// <summary>What clients hold on a node that leaves ends. The last node has no quorum.</summary>
    [Fact]
    public async Task Clients_learn_that_their_node_leaves_and_that_their_group_has_lost_its_quorum()
    {
        await StartAsync();
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        var (a, c, stop) = (new Cluster(Folder.At("a.sock")), new Cluster(Folder.At("c.sock")), limit.Token);
        var rules = new GroupOptions { Quorum = GroupQuorum.Majority, IsPrimaryOnly = true };
        await using var staying = await a.JoinAsync("g", rules, stop);
        await using var leaving = await c.JoinAsync("g", rules, stop);
        await using var lead = await c.LeadAsync("e", cancellation: stop);
        await using var barrier = await c.JoinBarrierAsync("b", new() { Parties = 2 }, stop);
        var entering = barrier.EnterAsync(cancellation: stop);
        var news = staying.ReadAsync(stop).OfType<GroupQuorumChanged>();
        await news.FirstAsync(told => told.HasQuorum, stop);
        await staying.SendAsync("with two of three");

        await LeaveAsync("c");

        await Assert.ThrowsAsync<NodeUnavailableException>(async () => await leaving.ReadAsync(stop).LastAsync(stop));
        await Assert.ThrowsAsync<OutcomeUnknownException>(() => entering);
        await Polling.UntilAsync(() => lead.Lost.IsCancellationRequested, "the lead is lost", 60);
        Assert.False((await news.FirstAsync(stop)).HasQuorum);
        await Assert.ThrowsAsync<RequestRefusedException>(() => staying.SendAsync("alone"));
    }

    /// <summary>A busy test machine must not change the view.</summary>
    private Task StartAsync() =>
        StartAsync("a b c", Text("a b c", "web") + "timing: {token: 10s}\n");

    /// <summary>Runs a part of the manual's client on each node, until the lines that they print are right.</summary>
    private async Task RunOnAllAsync(string part, Func<string[][], bool> isRight)
    {
        var parts = DocumentedProgram.ProgramOf("docs/develop/clients.md", 0).Split("\n\n");
        using var folder = new TemporaryFolder();
        DocumentedProgram.Compile($"{parts[0]}\n{parts.Single(each => each.StartsWith($"// {part}"))}", folder);
        var programs = Array.ConvertAll(Names, node => new OcfProgram(
            "env", new DirectoryInfo(folder.Path), $"OCF_SOCKET={Folder.At(node)}.sock", "dotnet", "program.dll"));
        try
        {
            await Polling.UntilAsync(() => isRight(Array.ConvertAll(programs, LinesOf)), $"'{part}' is right", 60);
        }
        finally
        {
            foreach (var program in programs) program.Dispose();
        }

        static string[] LinesOf(OcfProgram program) => program.Output.Split('\n')[..^1];
    }
}
