using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;

namespace Ocf.Tests.Locks;

/// <summary>
/// The lock managers of two nodes and nothing else, so that millions of runs are cheap. The test decides when a message
/// arrives, and when the timers of the masters ring. No other time passes.
/// </summary>
internal sealed class LockPair
{
    private readonly LockManager?[] _nodes = [new(new NodeId(0), Configuration), new(new NodeId(1), Configuration)];
    private readonly Queue<(int From, int To, Event Event)> _underWay = [];
    private readonly List<(int Node, Event Timer)> _timers = [];
    private readonly Effects _effects = new();
    private readonly Action<Answered> _receive;
    private ulong _epoch;

    public LockPair(Action<Answered> receive)
    {
        _receive = receive;
        ChangeView();
    }

    public static ClusterConfiguration Configuration { get; } = TestConfiguration.Of(2, new QuorumOptions());

    public int Locks => _nodes.Sum(node => node?.Locks ?? 0);

    public string Sketch(string name) => string.Join('|', _nodes.Select(node => MasterSketch.Of(node, name)));

    public void Ask(int node, Event asked) => Step(node, node, asked);

    /// <returns>How many messages and timers have arrived.</returns>
    public int Deliver(int most = int.MaxValue)
    {
        var count = 0;
        for (; count < most && _underWay.TryDequeue(out var next); count++) Step(next.From, next.To, next.Event);
        return count;
    }

    /// <summary>The nodes lose contact for a moment, and with it the messages between them.</summary>
    public void Lose()
    {
        while (_underWay.TryDequeue(out var next))
            if (next.From == next.To)
                Step(next.From, next.To, next.Event);
    }

    /// <summary>No client does anything for so long that the masters have nothing left to wait for.</summary>
    /// <remarks>What they send meanwhile stays under way.</remarks>
    public void Rest()
    {
        while (_timers is [var (node, timer), ..])
        {
            _timers.RemoveAt(0);
            Ask(node, timer);
        }
    }

    /// <summary>The other node learns at once that this one is off. What is under way arrives after that.</summary>
    public void Crash(int node)
    {
        _nodes[node] = null;
        ChangeView();
    }

    public void ChangeView()
    {
        NodeId[] alive = [.. new NodeId[] { new(0), new(1) }.Where(node => _nodes[node.Index] is not null)];
        var view = new View(new ViewId(++_epoch, alive[0]), [.. alive.Select(MemberOf)], [1, 1], Level: 2);
        foreach (var node in alive)
        {
            Ask(node.Index, new QuorumDecided(view, true));
            Ask(node.Index, new NodesKnownOff(Configuration.AllNodes - view.Nodes, NodeSet.Empty));
        }
    }

    private static Member MemberOf(NodeId node) => new(node, 1, 1);

    private void Step(int from, int to, Event happened)
    {
        _nodes[to]?.Step(new Input(default, new NodeId((byte)from), happened), _effects);
        for (var i = 0; i < _effects.Count; i++)
        {
            var effect = _effects[i];
            foreach (var node in effect.To) _underWay.Enqueue((to, node.Index, effect.Event));
            if (effect is { Kind: EffectKind.After, Delay.Ticks: 0 }) _underWay.Enqueue((to, to, effect.Event));
            if (effect.Event is MasterAlarm) _timers.Add((to, effect.Event));
            if (effect.Event is Answered answered) _receive(answered);
        }

        _effects.Clear();
    }
}
