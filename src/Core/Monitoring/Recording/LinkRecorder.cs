using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Monitoring;

/// <summary>Records changes in the link to each peer: its overall state, and its state on each network.</summary>
internal sealed class LinkRecorder(ChangeHistory history)
{
    private const string Up = "up", Lossy = "lossy", Suspect = "suspect", Down = "down";

    // The last recorded state of each link. The key is the peer's index, followed by the network's name if the state is
    // that of one network.
    private readonly SortedDictionary<string, string> _states = new(StringComparer.Ordinal);

    public void OnJudged(NodeId node, PeerEvidence peer)
    {
        var state = peer switch
        {
            { Condition: PeerCondition.Suspect } => Suspect,
            { Condition: not PeerCondition.Alive } or { IsOneWay: true } => Down,
            _ => peer.IsLossy || peer.IsLossyThere ? Lossy : Up,
        };
        var link = $"the link from {history.Self} to {peer.Node}";
        if (TryChange($"{node.Index}", state, initial: Down))
        {
            var kind = state == Suspect ? ChangeKind.NodeSuspected : ChangeKind.LinkChanged;
            var text = state switch
            {
                Suspect => $"{peer.Node} is {peer.Verdict}",
                Up => $"{link} is up",
                _ => $"{link} is {state} ({peer.Verdict})",
            };
            var silenceMilliseconds = peer.Silence.Ticks / TimeSpan.TicksPerMillisecond;
            history.Add(new(kind, peer.Node, Subject: "", state, text, Count: silenceMilliseconds));
        }

        foreach (var each in peer.Networks)
        {
            var now = Down;
            if (each.Condition != NetworkCondition.Down) now = each.Complaint is null ? Up : Lossy;

            // The previous incarnation may have reported the network as down. An empty initial state differs from every
            // real state, so the first state is then always recorded.
            var initial = history.PreviousIncarnation != 0 && peer.Condition == PeerCondition.Alive ? "" : Up;
            if (TryChange($"{node.Index} {each.Network}", now, initial))
                history.Add(new(
                    ChangeKind.LinkChanged, peer.Node, each.Network, now, $"{link} is {now} on {each.Network}"));
        }
    }

    /// <summary>Stores the state of a link and returns true, unless the link already has that state.</summary>
    /// <param name="initial">The state to assume for a link that has none yet.</param>
    private bool TryChange(string link, string state, string initial)
    {
        if (_states.GetValueOrDefault(link, initial) == state) return false;
        _states[link] = state;
        return true;
    }
}
