using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tells programs on this node each change in the judgement of a peer (paper 4.2.1), and shows troubled peers in the
/// status. Liveness does not keep the programs itself: it hears late, so their ends would pile up behind a slow disk.
/// </summary>
public sealed class LivenessWatch(NodeSet configured) : IComponent, IDescribed, IReported
{
    public static ComponentKind Kind { get; } = new("liveness-watch", "local", 34)
    {
        RunsOnRemoteNodes = true,
        Create = node => new LivenessWatch(node.Configuration.AllNodes),
        Messages = [WatchLiveness.Wire],
        Hears = [typeof(PeerJudged), typeof(CallEnded)],
        Commands = [typeof(CallEnded)],
    };

    private readonly PeerEvidence?[] _last = new PeerEvidence?[configured.IndexLimit];
    private readonly List<ClientCall> _watchers = [];

    public IEnumerable<StatusValue> Status =>
        from peer in _last where peer is { IsWell: false } select new StatusValue(peer.Node, Text: peer.Verdict);

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case PeerJudged judged:
                Invariant.That(configured.Contains(judged.Peer));
                _last[judged.Peer.Index] = judged.Evidence;
                foreach (var watcher in _watchers)
                    effects.Answer(watcher, new LivenessTold([judged.Evidence]), isLast: false);
                break;
            case WatchLiveness watch:
                Invariant.That(!_watchers.Contains(watch.Call));
                _watchers.Add(watch.Call);
                effects.Answer(watch.Call, new LivenessTold([.. _last.OfType<PeerEvidence>()]), isLast: false);
                break;
            case CallEnded ended:
                _watchers.Remove(ended.Call);
                break;
        }
    }

    public void Describe(StateText state) => state.Add("programs that watch", _watchers.Count);
}

/// <summary>
/// How does this node judge its peers? Answered with the last judgement of each peer that was ever heard, and again
/// with each change.
/// </summary>
[Wire(34, 0), Since(2)]
public sealed partial record WatchLiveness : ClientRequest;
