using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Microsoft.Extensions.Time.Testing;
using Ocf.Cli;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>An arbiter and its clients in this process, over TLS on the loopback. The test advances the time.</summary>
public sealed class ArbiterTests : IAsyncLifetime
{
    private static readonly VotePoll Poll = new(
        new PartitionReport(0, ViewId.None, NodeSet.Empty, PartitionState.Inquorate, HeuristicsResult.Off),
        new VoteTerms(1000, 1000, false, NodeSet.Empty, false));

    private readonly TemporaryFolder _folder = new();
    private readonly FakeTimeProvider _time = new();
    private readonly NodeLog _log = new(Stream.Null, LogFormat.Text, "arbiter");
    private readonly IPEndPoint _endPoint = new(IPAddress.Parse("127.43.1.1"), FreePort.Take());
    private readonly ClusterKey _web = NewKey("web");
    private (TaskCompletionSource Stop, Task<int> Exit) _running;

    private string Fingerprint => ArbiterProcess.LoadOrCreateIdentity(_folder.Path).Fingerprint;

    public async ValueTask InitializeAsync()
    {
        Start();
        await AdmitAsync(_web);
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _log.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task A_key_serves_only_the_cluster_for_which_it_is_admitted()
    {
        var mail = NewKey("mail");
        await AdmitAsync(mail);
        Assert.NotEqual(await IdentityAsync(_web), await IdentityAsync(mail));
        Assert.Contains("web is not admitted", await FaultAsync(NewKey("web")));
        using var confused = await GreetAsync(mail);
        Assert.Contains("web is not admitted", ArbiterFrames.DecodeText(await confused.ReadAsync()));
        await ExpectAsync(
            ExitCode.Unsatisfied, "another key", $"admit web {TlsIdentity.FromClusterKey(mail).Fingerprint}");
        await ExpectAsync(ExitCode.Unsatisfied, "64 hex digits", "admit news 1234");
    }

    [Fact]
    public async Task A_node_finds_its_arbiter_by_memory_while_the_name_does_not_resolve()
    {
        var arbiter = new Configuration.ArbiterAddress("third.test", _endPoint.Port, Fingerprint);
        using var data = new TemporaryFolder();
        new HostNames(data.Path).Remember(arbiter, _endPoint.Address);
        var memory = new HostNames(data.Path) { Resolver = _ => [] };
        using var client = new ArbiterClient(arbiter, default, () => _web, _time, memory);
        Assert.Equal("", (await client.SendRequestAsync(Poll)).Fault);
    }

    [Fact]
    public async Task A_node_refuses_an_arbiter_with_another_fingerprint()
    {
        using var client = ClientOf(() => _web, new string('0', 64));
        Assert.Contains("its fingerprint is not", (await client.SendRequestAsync(Poll)).Fault);
    }

    [Fact]
    public async Task A_cluster_is_remembered_over_a_restart_until_it_is_removed()
    {
        var identity = await IdentityAsync(_web);
        await StopAsync();
        await ExpectAsync(ExitCode.NotConnected, "no arbiter runs", "status");
        Start();
        using var client = ClientOf(() => _web);
        Assert.Equal(identity, await IdentityAsync(client));
        await ExpectAsync(0, "connected:   node 0 (127.", "status");
        await ExpectAsync(0, "\"name\": \"web\"", "status -o json");

        await ExpectAsync(ExitCode.Unsatisfied, "are connected", "remove web");
        await ExpectAsync(0, "removed web", "remove web --force");
        Assert.Null((await client.SendRequestAsync(Poll)).Message);
        await AdmitAsync(_web);
        Assert.NotEqual(identity, await IdentityAsync(client));
    }

    [Fact]
    public async Task The_arbiter_follows_both_steps_of_a_key_replacement()
    {
        var (identity, next) = (await IdentityAsync(_web), NewKey("web"));
        Assert.Equal(identity, await IdentityAsync(next with { Former = _web }));
        Assert.Equal(identity, await IdentityAsync(_web));
        Assert.Equal(identity, await IdentityAsync(next));
        Assert.Equal(identity, await IdentityAsync(next with { Former = _web }));
        Assert.Contains("not admitted", await FaultAsync(_web));
    }

    [Fact]
    public async Task A_running_node_introduces_a_key_whose_replacement_the_arbiter_has_missed()
    {
        var key = _web;
        using var client = ClientOf(() => key);
        var identity = await IdentityAsync(client);
        key = NewKey("web");
        Assert.Equal(identity, await IdentityAsync(client));
        Assert.Contains("not admitted", await FaultAsync(_web));
    }

    [Fact]
    public async Task Silent_peers_are_bounded_and_lock_nobody_out()
    {
        var silent = new List<Socket>();
        while (silent.Count < ArbiterListener.MaxHandshakes) silent.Add(await ConnectAsync());
        await IdentityAsync(_web);
        Assert.Equal(0, await silent[0].ReceiveAsync(new byte[1]).WaitAsync(Polling.Limit));
        await AdvanceUntilAsync(silent[^1].ReceiveAsync(new byte[1]));
        silent.ForEach(socket => socket.Dispose());
    }

    [Fact]
    public async Task A_malformed_request_is_refused_and_a_long_one_ends_the_connection()
    {
        using var connection = await GreetAsync(_web);
        Assert.Empty(await connection.ReadAsync());
        await connection.WriteAsync([0xff, 0xff]);
        Assert.Contains("upgrade", ArbiterFrames.Decode(await connection.ReadAsync()).Fault);
        await Assert.ThrowsAnyAsync<IOException>(async () =>
        {
            await connection.WriteAsync(new byte[ArbiterConnection.MaxFrameBytes + 1]);
            await connection.ReadAsync();
        });
    }

    [Fact]
    public async Task A_node_that_falls_silent_is_disconnected()
    {
        using var connection = await GreetAsync(_web);
        Assert.Empty(await connection.ReadAsync());
        await AdvanceUntilAsync(connection.RunAsync(TimeSpan.FromDays(1), _ => Task.CompletedTask));
        await ExpectAsync(0, "connected:   none", "status");
    }

    private static ClusterKey NewKey(string name) => ClusterKey.FromSecret(RandomNumberGenerator.GetBytes(32), name);

    private static async Task<ulong> IdentityAsync(ArbiterClient client)
    {
        var (answer, fault) = await client.SendRequestAsync(Poll).WaitAsync(Polling.Limit);
        Assert.True(fault == "", fault);
        return Assert.IsType<VoteVerdict>(answer).Identity;
    }

    private async Task<ulong> IdentityAsync(ClusterKey key)
    {
        using var client = ClientOf(() => key);
        return await IdentityAsync(client);
    }

    private async Task<string> FaultAsync(ClusterKey key)
    {
        using var client = ClientOf(() => key);
        return (await client.SendRequestAsync(Poll)).Fault;
    }

    private Task AdvanceUntilAsync(Task closed) => Polling.UntilAsync(
        () =>
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            return closed.IsCompleted;
        },
        "the arbiter closes the connection");

    private void Start()
    {
        var stop = new TaskCompletionSource();
        _running = (stop, new ArbiterProcess(_folder.Path, _endPoint, _log) { Time = _time }.RunAsync(stop.Task));
    }

    private async Task StopAsync()
    {
        _running.Stop.SetResult();
        Assert.Equal(0, await _running.Exit);
    }

    private Task ExpectAsync(int exitCode, string text, string words) =>
        Shell.ExpectAsync(exitCode, text, $"arbiter {words} --data {_folder.Path}");

    private Task AdmitAsync(ClusterKey key) =>
        ExpectAsync(
            0, $"--fingerprint {Fingerprint}", $"admit {key.Name} {TlsIdentity.FromClusterKey(key).Fingerprint}");

    private ArbiterClient ClientOf(Func<ClusterKey> key, string? pinned = null) =>
        new(new($"{_endPoint.Address}", _endPoint.Port, pinned ?? Fingerprint), default, key, _time, new(null));

    private async Task<Socket> ConnectAsync()
    {
        var socket = new Socket(_endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(_endPoint);
        return socket;
    }

    /// <summary>As a node of the cluster web, whose own clock stands still.</summary>
    private async Task<ArbiterConnection> GreetAsync(ClusterKey key)
    {
        var connection = new ArbiterConnection(await ConnectAsync(), new FakeTimeProvider());
        await connection.ConnectAsync(TlsIdentity.FromClusterKey(key), Fingerprint);
        await connection.WriteAsync(
            new ArbiterHello("web", default, TlsIdentity.FromClusterKey(_web).Fingerprint, true).ToFrame());
        return connection;
    }
}
