using System.Diagnostics;
using System.Net.Sockets;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Periodically checks that the port of this copy accepts connections, and on a primary also the ports of its standbys.
/// A standby streams over an outgoing connection, so a wrong <c>listen_addresses</c> or a firewall would otherwise show
/// only after a failover.
/// </summary>
internal sealed class Reachability(NodeId self)
{
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromSeconds(15), Timeout = TimeSpan.FromSeconds(5);

    private readonly Stopwatch _sinceProbe = new();
    private Task<CopyNode[]>? _probe;
    private CopyNode[] _unreachable = [];
    private NodeSet _probedNodes;

    /// <summary>Starts a probe if one is due, and adds the latest result to the copy's state.</summary>
    public LocalCopy AddTo(LocalCopy copy, CopyContext context)
    {
        // Probe only while the server accepts sessions. Do not probe a database with a single copy, which may be meant
        // for local clients only.
        var acceptsSessions = copy.Server >= ServerState.Standby;
        var skipsProbe = !acceptsSessions || context.Nodes.Length < 2;

        // The targets are this node, and the node of each standby that streams from it.
        var targetNodes = skipsProbe
            ? NodeSet.Empty
            : copy.Streams.Aggregate(NodeSet.Of(self), (all, each) => all + each.Copy.Node);
        if (targetNodes != _probedNodes || _sinceProbe.Elapsed > ProbeInterval)
        {
            _probedNodes = targetNodes;
            _unreachable = Array.FindAll(_unreachable, each => targetNodes.Contains(each.Id));
            _probe = FindUnreachableAsync(
                Array.FindAll(context.Nodes, each => targetNodes.Contains(each.Id)),
                ServerOptions.ParseNumber(context.Options.Port) ?? 0);
            _sinceProbe.Restart();
        }

        if (_probe is { IsCompletedSuccessfully: true }) _unreachable = _probe.Result;
        // Report only one node, and prefer the local one: true is greater than false.
        if (_unreachable.MaxBy(each => each.Id == self) is not { } node) return copy;
        var fault = $"{(node.Id == self ? "it" : $"its standby on {node.Name}")} cannot be reached at "
            + $"{string.Join(" or ", node.Addresses)}, port {context.Options.Port}: correct listen_addresses there "
            + "and restart that copy, or open the firewall";
        return copy with { IsUnreachable = node.Id == self, Fault = ServerWarnings.Join(copy.Fault, fault) };
    }

    /// <summary>Returns the nodes that accept a connection at none of their addresses.</summary>
    private static async Task<CopyNode[]> FindUnreachableAsync(CopyNode[] nodes, int port)
    {
        var answers = await Task.WhenAll(
            nodes.Select(node => Task.WhenAll(node.Addresses.Select(address => CanConnectAsync(address, port)))));
        return [.. nodes.Where((_, index) => !answers[index].Contains(true))];
    }

    private static async Task<bool> CanConnectAsync(string address, int port)
    {
        using var timeout = new CancellationTokenSource(Timeout);
        using var client = new TcpClient();
        await client.ConnectAsync(address, port, timeout.Token).AsTask()
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return client.Connected;
    }
}
