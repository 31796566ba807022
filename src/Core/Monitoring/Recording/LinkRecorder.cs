using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Monitoring;

/// <summary>Records how this node reaches each peer: as a whole, and on each of several networks.</summary>
internal sealed class LinkRecorder(ChangeHistory history)
{
    private const string Up = "up", Lossy = "lossy", Suspect = "suspect", Down = "down";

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
            history.Add(new(
                state == Suspect ? ChangeKind.NodeSuspected : ChangeKind.LinkChanged, peer.Node, Subject: "", state,
                state == Suspect ? $"{peer.Node} is {peer.Verdict}"
                : state == Up ? $"{link} is up"
                : $"{link} is {state} ({peer.Verdict})",
                Count: peer.Silence.Ticks / TimeSpan.TicksPerMillisecond));
        foreach (var each in peer.Networks)
        {
            var now = each.Condition == NetworkCondition.Down ? Down : each.Complaint is null ? Up : Lossy;
            // The previous incarnation may have reported it down.
            var initial = history.PreviousIncarnation != 0 && peer.Condition == PeerCondition.Alive ? "" : Up;
            if (TryChange($"{node.Index} {each.Network}", now, initial))
                history.Add(new(
                    ChangeKind.LinkChanged, peer.Node, each.Network, now, $"{link} is {now} on {each.Network}"));
        }
    }

    private bool TryChange(string link, string state, string initial)
    {
        if (_states.GetValueOrDefault(link, initial) == state) return false;
        _states[link] = state;
        return true;
    }
}
