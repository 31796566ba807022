using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>
/// The control socket: which users may open it, what it answers, and that no client can make it grow.
/// </summary>
public sealed class ControlSocketTests : IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();

    private string Path => _local.Socket;

    public void Dispose() => _local.Dispose();

    [Fact]
    public void Only_its_owner_may_open_it() =>
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Path));

    [Fact]
    public async Task It_returns_when_it_is_removed()
    {
        File.Delete(Path);
        await Polling.UntilAsync(
            async () =>
            {
                using var client = await ControlClient.ConnectAsync(Path, CancellationToken.None);
                return client is not null;
            },
            "the node listens again");
        Assert.NotNull((await Ask(new ControlRequest("status"))).Status);
    }

    [Fact]
    public async Task The_status_names_the_node_and_its_cluster()
    {
        var answer = await Ask(new ControlRequest("status"));
        Assert.Equal(("only", "c"), (answer.Status?.Node, answer.Status?.Cluster));
    }

    [Fact]
    public async Task The_status_of_an_earlier_release_lacks_what_was_added_since()
    {
        var answer = await Ask(new ControlRequest("status"));
        var json = JsonSerializer.SerializeToNode(answer, ControlJson.Default.ControlAnswer)?["status"]?.AsObject();
        Assert.NotNull(json);
        Assert.True(json.Remove("sections") && json.Remove("strangers"));
        var read = json.Root.Deserialize(ControlJson.Default.ControlAnswer)?.Status;
        Assert.NotNull(read);
        Assert.Empty(read.Sections);
        Assert.Empty(read.Strangers);
    }

    /// <summary>What nodes say to each other is not for clients, and neither is what cannot be read.</summary>
    [Fact]
    public async Task A_client_can_tell_components_their_commands_only()
    {
        ControlRequest[] wrong = [ControlRequest.Tell(new Goodbye(1)), new("tell", Message: [1, 2]), new("tell")];
        foreach (var request in wrong)
            Assert.Equal("no component of this node takes that from a client", (await Ask(request)).Error);
    }

    [Theory]
    [InlineData("dance", null, null, "no 'dance'")]
    [InlineData("standby", "nobody", null, "there is no node 'nobody'")]
    [InlineData("cleanup", null, "nothing", "there is no resource 'nothing'")]
    public async Task What_does_not_exist_is_refused_by_name(
        string verb, string? node, string? resource, string words) =>
        Assert.Contains(words, (await Ask(new ControlRequest(verb, node, resource))).Error);

    [Theory]
    [InlineData("standby", false)]
    [InlineData("standby", true)]
    [InlineData("leave", false)]
    public async Task A_command_is_answered_when_it_is_done(string verb, bool noWait)
    {
        var answer = await Ask(new ControlRequest(verb, NoWait: noWait));
        Assert.Equal((OperatorOutcome.Done, null), (answer.Outcome, answer.Error));
        var status = (await Ask(new ControlRequest("status"))).Status;
        Assert.Equal(verb == "standby", status?.Standby.Contains("only"));
        Assert.NotNull(status);
        var warnings = status.Sections.SelectMany(section => section.Warnings);
        Assert.Equal(verb == "leave", warnings.Contains("is leaving the cluster"));
    }

    [Fact]
    public async Task A_watcher_hears_of_the_view()
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        using var client = await ControlClient.ConnectAsync(Path, CancellationToken.None);
        Assert.NotNull(client);
        await foreach (var status in client.WatchAsync(timeout.Token))
            if (status is { Quorate: true, View.Members.Count: 1 })
                return;
    }

    [Theory]
    [InlineData("not json\n", "not a request")]
    [InlineData("{}\n", "not a request")]
    [InlineData("[1]\n", "not a request")]
    public async Task Rubbish_is_answered_with_what_would_be_right(string text, string words) =>
        Assert.Contains(words, await Send(text));

    [Fact]
    public async Task An_endless_line_is_cut_off() => Assert.Equal("", await Send(new string('x', 70_000)));

    /// <summary><see cref="ManyGroupsTests"/> opens the connections of an administrator.</summary>
    [Theory]
    [InlineData(ClientAccess.Use, 1023, 0, false)]
    [InlineData(ClientAccess.Use, 1024, 9000, true)]
    [InlineData(ClientAccess.Read, 1024, 9000, true)]
    [InlineData(ClientAccess.Administer, 1024, 9000, false)]
    [InlineData(ClientAccess.Administer, 1024, 0, true)]
    public void Only_administrators_get_more_than_1024_places(ClientAccess access, int alike, int spare, bool isFull) =>
        Assert.Equal(isFull, ControlServer.IsFull(access, alike, spare));

    [Fact]
    public async Task Idle_clients_do_not_keep_the_administrator_out()
    {
        var idle = new List<ControlClient?>();
        for (var i = 0; i < ControlServer.MaxNonHoldingClients + 8; i++)
            idle.Add(await ControlClient.ConnectAsync(Path, CancellationToken.None));
        Assert.NotNull((await Ask(new ControlRequest("status"))).Status);
        foreach (var client in idle) client?.Dispose();
    }

    [Fact]
    public async Task A_client_waits_while_the_node_has_not_let_in_those_before()
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        using var busy = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        busy.Bind(new UnixDomainSocketEndPoint(Path + ".busy"));
        busy.Listen(1);
        var clients = Enumerable.Range(0, 5)
            .Select(_ => ControlClient.ConnectAsync(Path + ".busy", timeout.Token)).ToList();
        Assert.Contains(clients, client => !client.IsCompleted);
        foreach (var client in clients)
        {
            using var accepted = await busy.AcceptAsync(timeout.Token);
            accepted.Dispose();
        }

        foreach (var client in await Task.WhenAll(clients))
        {
            Assert.NotNull(client);
            client.Dispose();
        }
    }

    private async Task<ControlAnswer> Ask(ControlRequest request)
    {
        using var client = await ControlClient.ConnectAsync(Path, CancellationToken.None);
        Assert.NotNull(client);
        return await client.AskAsync(request).WaitAsync(TimeSpan.FromMinutes(2));
    }

    private async Task<string> Send(string text)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(Path));
        var buffer = new byte[4096];
        try
        {
            await socket.SendAsync(Encoding.UTF8.GetBytes(text));
            var count = await socket.ReceiveAsync(buffer).WaitAsync(TimeSpan.FromMinutes(2));
            return Encoding.UTF8.GetString(buffer, 0, count);
        }
        catch (SocketException)
        {
            return "";
        }
    }
}
