using Microsoft.Extensions.Time.Testing;
using Ocf.Client;

namespace Ocf.Tests;

/// <summary>A client keeps its connection between changes. The test moves its clock.</summary>
public sealed class IdleConnectionTests : IDisposable
{
    private readonly LocalNode _node = new LocalNode().Start();
    private readonly FakeTimeProvider _time = new();

    public void Dispose() => _node.Dispose();

    [Fact]
    public async Task Further_changes_need_no_new_connection()
    {
        var state = new Cluster(_node.Socket) { Time = _time }.State;
        // The first change may come before the first view, and then has no session.
        for (var i = 0; i < 3; i++) await state.AddAsync("counter");
        File.Delete(_node.Socket);
        Assert.Equal(4, await state.AddAsync("counter"));
    }

    [Fact]
    public async Task A_connection_that_the_node_has_closed_is_not_used()
    {
        var (idle, connection) = await KeepOneAsync();
        _node.Crash();
        await Polling.UntilAsync(() => !connection.IsQuiet, "the node has closed the connection");
        Assert.Null(idle.Rent());
    }

    [Fact]
    public async Task An_idle_connection_is_closed()
    {
        var (idle, connection) = await KeepOneAsync();
        _time.Advance(TimeSpan.FromSeconds(1));
        await Polling.UntilAsync(
            () => Xunit.Record.Exception(() => connection.IsQuiet) is ObjectDisposedException, "it is closed");
        Assert.Null(idle.Rent());
    }

    private async Task<(IdleConnections, Connection)> KeepOneAsync()
    {
        var (idle, connection) = (new IdleConnections(_time), await Connection.OpenAsync(_node.Socket, default));
        Assert.True(connection.IsQuiet && idle.TryReturn(connection));
        return (idle, connection);
    }
}
