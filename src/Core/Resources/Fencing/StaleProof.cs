using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// In a pair, re-verifies a stored record that the peer is off (paper 4.4.3). While this node was down the peer may
/// have taken over, and no third node would know. So the record is not trusted after a reboot
/// (a-rebooted-node-of-a-pair-does-not-trust-an-old-fencing), until all devices of one level report the peer off again.
/// </summary>
/// <remarks>
/// An agent that rejects its arguments may exit with 2, which also means "off". So a bare exit code counts only if the
/// device then reports this node as on, which shows that the agent works.
/// </remarks>
internal sealed class StaleProof(OffKnowledge off)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);

    private readonly List<PowerCall> _open = [];

    // The ids of the devices that have reported the peer off in this round, and of those that ever reported it on.
    private readonly List<string> _confirming = [];
    private readonly List<string> _denying = [];

    // The ids start far from those of FenceExecution and OwnAccess, which make calls in the same component.
    private long _lastCall = long.MaxValue / 2;

    // The peer has been on since the record was stored, so it may have commits that this node lacks. Only an operator
    // may discard those.
    private bool _isRefuted;

    /// <summary>The stored fact that is in doubt; null if there is none.</summary>
    public OffFact? Fact { get; private set; }

    private ClusterConfiguration Cluster => off.Configuration;

    /// <summary>Puts a stored record in doubt at startup, and schedules its verification.</summary>
    /// <returns>False if the record needs no verification.</returns>
    public bool TryDoubt(OffRecord stored, Started started, Effects effects)
    {
        var (node, incarnation, _) = stored.Fact;
        if (!PairRules.IsMember(Cluster, node) || node == off.Self) return false;
        var isOutdated = incarnation < started.History?.LastSeen.ElementAtOrDefault(node.Index);
        if (isOutdated) return false;

        // Without wait-for-all the peer may even have taken over during a restart, so it is fenced again.
        _isRefuted = PairRules.StartsAlone(Cluster.Quorum, started.Level) && Cluster.Properties.FencingEnabled;
        if (!_isRefuted && IsOfThisBoot(stored, started, effects)) return false;
        Fact = stored.Fact;
        effects.After(TimeSpan.Zero, new PeerCheckDue());
        return true;
    }

    /// <summary>Records that the peer has been on, so that no device can verify the stored fact any more.</summary>
    public void Refute() => _isRefuted = true;

    /// <summary>Ends the doubt when the peer joins the view.</summary>
    /// <returns>
    /// The fact, which is still true of the old incarnation, if the peer is now a member; otherwise null.
    /// </returns>
    public OffFact? OnView(View view)
    {
        if (Fact is not { } fact || !view.Contains(fact.Node)) return null;
        Fact = null;
        return fact;
    }

    /// <summary>Starts a round of checks: asks each usable device whether the peer is off.</summary>
    public void OnDue(Effects effects)
    {
        if (_isRefuted || Fact is not { Node: var peer } || off.IsOver(peer)) return;
        _confirming.Clear();
        foreach (var device in LevelsOf(peer).SelectMany(level => level.Switches).DistinctBy(each => each.Id))
            Ask(device, peer, effects);
    }

    public bool IsAnsweredBy(PowerReply reply) => _open.Exists(each => each.Id == reply.Id);

    /// <summary>Handles a device's reply, and schedules another round if this one ends without a result.</summary>
    /// <returns>The fact, if all switches of one level have now verified it; otherwise null.</returns>
    public OffFact? OnReply(PowerReply reply, Effects effects)
    {
        var call = _open.Single(each => each.Id == reply.Id);
        _open.Remove(call);
        if (_isRefuted || Fact is not { } fact) return null;
        var device = call.Device;
        var isAboutPeer = call.Target != off.Self;
        switch (reply)
        {
            case { Outcome: PowerOutcome.On } when isAboutPeer:
                _denying.Add(device.Id);
                break;
            case { Outcome: PowerOutcome.Off, IsBareExitCode: true } when isAboutPeer:
                if (device.Targets.Contains(off.Self)) Ask(device, off.Self, effects);
                break;
            // The peer is off, or this node is on, which validates the bare exit code for the peer.
            case { Outcome: PowerOutcome.Off, IsStateless: false } when isAboutPeer:
            case { Outcome: PowerOutcome.On, IsStateless: false }:
                _confirming.Add(device.Id);
                break;
        }

        var isVerified = LevelsOf(fact.Node).Any(level => level.Switches.All(each => _confirming.Contains(each.Id)));
        if (isVerified) return fact;
        if (_open.Count == 0) effects.After(RetryInterval, new PeerCheckDue());
        return null;
    }

    private void Ask(FencingDevice device, NodeId target, Effects effects)
    {
        _lastCall++;
        var call = new PowerCall(_lastCall, device, target, PowerAction.Check, device.Timeout);
        _open.Add(call);
        effects.Ask(call);
    }

    /// <summary>
    /// Whether the record was stored during this boot. A record from an earlier protocol level names no boot, and is
    /// trusted only if boot notes show that just the daemon restarted. The first incarnation of a boot has no such
    /// notes, and deletes the record.
    /// </summary>
    private static bool IsOfThisBoot(OffRecord stored, Started started, Effects effects)
    {
        if (stored.Boot == started.Boot || (stored.Boot == "" && started.BootNotes.Count > 0)) return true;
        if (stored.Boot == "") effects.Delete(new RecordRange(stored.Tag, stored.Key, stored.Key));
        return false;
    }

    /// <summary>Returns the levels whose devices can all show the peer's state, and have not reported it on.</summary>
    private IEnumerable<FencingLevel> LevelsOf(NodeId peer) =>
        from level in Cluster.MemberNodes.Contains(peer) ? Cluster.LevelsOf(peer) : []
        where AgentScopes.WhyTooLittle(Cluster, level) is null && level.Switches.All(device =>
            device is { IsWatchdog: false, IsKdump: false, IsHeuristic: false } && !_denying.Contains(device.Id))
        select level;
}

/// <summary>The timer for asking the devices whether the peer is still off.</summary>
internal sealed record PeerCheckDue : Alarm;
