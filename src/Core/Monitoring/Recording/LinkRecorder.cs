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

    public void OnPeerJudged(NodeId node, PeerEvidence evidence)
    {
        var state = evidence switch
        {
            { Condition: PeerCondition.Suspect } => Suspect,
            { Condition: not PeerCondition.Alive } or { IsOneWay: true } => Down,
            // IsLossy is about the direction from the peer to this node, and IsLossyThere about the opposite one.
            _ => evidence.IsLossy || evidence.IsLossyThere ? Lossy : Up,
        };
        var linkDescription = $"the link from {history.SelfName} to {evidence.Node}";
        if (TryUpdateState($"{node.Index}", state, initial: Down))
        {
            var kind = state == Suspect ? ChangeKind.NodeSuspected : ChangeKind.LinkChanged;
            var text = state switch
            {
                Suspect => $"{evidence.Node} is {evidence.Verdict}",
                Up => $"{linkDescription} is up",
                _ => $"{linkDescription} is {state} ({evidence.Verdict})",
            };
            var silenceMilliseconds = evidence.Silence.Ticks / TimeSpan.TicksPerMillisecond;
            history.Add(new(kind, evidence.Node, Subject: "", state, text, Count: silenceMilliseconds));
        }

        foreach (var network in evidence.Networks)
        {
            var networkState = Down;
            if (network.Condition != NetworkCondition.Down) networkState = network.Complaint is null ? Up : Lossy;

            // Normally a network is assumed to start as up, so that a healthy start records nothing. After a restart,
            // however, the last record of the previous incarnation may say "down". The first state of a live peer's
            // network is then always recorded: the empty string differs from every real state.
            var mustRecordFirstState = history.PreviousIncarnation != 0 && evidence.Condition == PeerCondition.Alive;
            var initial = mustRecordFirstState ? "" : Up;
            if (TryUpdateState($"{node.Index} {network.Network}", networkState, initial))
                history.Add(new(
                    ChangeKind.LinkChanged, evidence.Node, network.Network, networkState,
                    $"{linkDescription} is {networkState} on {network.Network}"));
        }
    }

    /// <summary>Stores the state of a link and returns true, unless the link already has that state.</summary>
    /// <param name="initial">The state to assume for a link that has none yet.</param>
    private bool TryUpdateState(string key, string state, string initial)
    {
        if (_states.GetValueOrDefault(key, initial) == state) return false;
        _states[key] = state;
        return true;
    }
}
