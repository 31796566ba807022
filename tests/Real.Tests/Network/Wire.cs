using System.Text;
using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>
/// Some channels joined by lists of packets, so that a test is the network: it may keep, drop and repeat.
/// </summary>
internal sealed class Wire
{
    private readonly NodeSet _nodes;

    public Wire(int nodes)
    {
        _nodes = NodeSet.FirstNodes(nodes);
        Channels = [.. Enumerable.Range(0, nodes).Select(i => Open(i, Key()))];
    }

    public List<SecureChannel> Channels { get; }

    /// <summary>Packets on their way: the receiver and the bytes.</summary>
    public List<(int To, byte[] Frame)> InFlight { get; } = [];

    /// <summary>Messages that arrived: the receiver, the sender and the text.</summary>
    public List<(int At, int From, string Text)> Arrived { get; } = [];

    public static ClusterKey Key(byte fill = 7, string cluster = "demo") =>
        ClusterKey.FromSecret(Enumerable.Repeat(fill, 32).ToArray(), cluster);

    /// <summary>A new incarnation of a node.</summary>
    public SecureChannel Open(int node, ClusterKey key) => new(
        new NodeId((byte)node), _nodes, key, (to, _, frames) =>
        {
            foreach (var frame in frames.ToArray().Chunk(FrameHeader.MaxFrame))
                InFlight.Add((to.Index, frame));
        });

    public void Send(int from, int to, string text) =>
        Channels[from].Send(new NodeId((byte)to), Encoding.UTF8.GetBytes(text));

    public void Deliver(int to, byte[] frame)
    {
        if (Channels[to].Accept(frame, out var from) is { } message)
            Arrived.Add((to, from.Index, Encoding.UTF8.GetString(message.Span)));
    }

    /// <summary>Delivers everything, and what that gives rise to.</summary>
    public void Settle()
    {
        for (var turns = 0; InFlight.Count > 0; turns++)
        {
            Assert.InRange(turns, 0, 10_000);
            var (to, frame) = InFlight[0];
            InFlight.RemoveAt(0);
            Deliver(to, frame);
        }
    }

    public void Connect()
    {
        foreach (var channel in Channels) channel.GreetAll();
        Settle();
    }
}
