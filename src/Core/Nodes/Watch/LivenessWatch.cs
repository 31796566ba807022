using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Notifies local clients whenever this node's assessment of a peer changes, and shows unhealthy peers in the status
/// (paper 4.2.1). An assessment (<see cref="PeerEvidence"/>) is the liveness component's verdict on a peer's health.
/// </summary>
/// <remarks>
/// The liveness component does not track the clients itself, because it receives an event only after the preceding
/// writes are on disk. While the disk is slow, the notifications of ended client calls would pile up there.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LivenessWatch(ComponentContext node) : IComponent, IDescribed, IReported
{
    public static ComponentKind Kind { get; } = new("liveness-watch", "local", Family: 34)
    {
        RunsOnRemoteNodes = true,
        Create = node => new LivenessWatch(node),
        Messages = [WatchLiveness.Wire],
        Hears = [typeof(PeerJudged), typeof(CallEnded)],
        Commands = [typeof(CallEnded)],
    };

    private readonly SortedSet<ClientCall> _watchers = [];

    // The latest assessment of each peer, by node index; null until the peer has been assessed.
    private PeerEvidence?[] _evidenceByNode = new PeerEvidence?[node.Configuration.AllNodes.IndexLimit];

    public IEnumerable<StatusValue> Status =>
        from peer in PeerAssessments where !peer.IsWell select new StatusValue(peer.Node, Text: peer.Verdict);

    /// <summary>
    /// The latest assessment of each peer that is still configured. The peer's name must still have the same node
    /// index, because a node that was removed and added again has the same name and another index.
    /// </summary>
    internal IEnumerable<PeerEvidence> PeerAssessments =>
        _evidenceByNode.Where(
            (peer, index) => peer is not null && node.Configuration.FindNode(peer.Node)?.Index == index)
            .OfType<PeerEvidence>();

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case PeerJudged judged:
                OnPeerJudged(judged, effects);
                break;
            case WatchLiveness watch:
                OnWatch(watch, effects);
                break;
            case CallEnded ended:
                _watchers.Remove(ended.Call);
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    public void Describe(StateText state) => state.Add("programs that watch", _watchers.Count);

    private void OnPeerJudged(PeerJudged judged, Effects effects)
    {
        Invariant.That(judged.Peer != node.Self);
        // Grow the array if the peer's index lies beyond its end.
        NodeSet.Of(judged.Peer).MakeRoomIn(ref _evidenceByNode);
        _evidenceByNode[judged.Peer.Index] = judged.Evidence;
        if (_watchers.Count == 0) return;
        foreach (var watcher in _watchers)
            effects.Answer(watcher, new LivenessTold([judged.Evidence]), isLast: false);
    }

    private void OnWatch(WatchLiveness watch, Effects effects)
    {
        Invariant.That(!_watchers.Contains(watch.Call));
        _watchers.Add(watch.Call);
        effects.Answer(watch.Call, new LivenessTold([.. PeerAssessments]), isLast: false);
    }
}

/// <summary>
/// Subscribes to this node's assessment of its peers. Answered with the latest assessment of each peer that was ever
/// heard, and again with each change.
/// </summary>
[Wire(34, 0), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record WatchLiveness : ClientRequest;
