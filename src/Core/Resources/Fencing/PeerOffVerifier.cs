using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// In a pair (a two-node cluster), re-verifies a stored record that the peer is off (paper 4.4.3). Suppose that n1
/// fences n2, stores that n2 is off, and reboots. While n1 is down, n2 may boot and take over, and no third node would
/// know. So n1 does not trust its record after a reboot
/// (scenario <c>a-rebooted-node-of-a-pair-does-not-trust-an-old-fencing</c>).
/// <para>
/// The record stays "in doubt" until all switches of one fencing level report the peer off again. A level is a set of
/// devices that fence the peer together, and its switches are those that actually fence, as opposed to heuristics.
/// The record is "refuted" if the peer is known to have been on, or may have started alone. The devices are then not
/// asked any more.
/// </para>
/// </summary>
/// <remarks>
/// An agent that rejects its arguments may exit with 2, which also means "off". So a bare exit code (one with no other
/// evidence) counts only if the device then reports this node as on, which shows that the agent works.
/// </remarks>
internal sealed class PeerOffVerifier(FencingState state)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);

    private readonly List<PowerCall> _pendingCalls = [];

    // The ids of the devices that have reported the peer off in this round, and of those that ever reported it on.
    private readonly List<string> _devicesReportingOff = [];
    private readonly List<string> _devicesReportingOn = [];

    // The ids start far from those of FenceExecution and OwnFencingCheck, which make calls in the same component.
    private long _lastCallId = long.MaxValue / 2;

    // The peer has been on since the record was stored, so it may have commits that this node lacks. Only an operator
    // may discard those.
    private bool _isRefuted;

    /// <summary>The stored fact that is in doubt; null if there is none.</summary>
    public OffFact? DoubtedFact { get; private set; }

    private ClusterConfiguration Cluster => state.Configuration;

    /// <summary>Puts a stored record in doubt at startup, and schedules its verification.</summary>
    /// <returns>False if the record needs no verification.</returns>
    public bool TryStartVerification(OffRecord stored, Started started, Effects effects)
    {
        var (node, incarnation, _) = stored.Fact;
        if (!PairRules.IsPairMember(Cluster, node) || node == state.Self) return false;
        // A record about an older incarnation than the last one seen cannot make the peer count as off anyway.
        var lastSeenIncarnation = started.History?.LastSeen.ElementAtOrDefault(node.Index);
        var isOutdated = lastSeenIncarnation is not null && incarnation < lastSeenIncarnation;
        if (isOutdated) return false;

        // Without wait-for-all the peer can start alone, so it may have taken over even while only the daemon
        // restarted here. The record then proves nothing, and the peer must be fenced again.
        _isRefuted = PairRules.MayStartAlone(Cluster.Quorum, started.Level) && Cluster.Properties.FencingEnabled;
        if (!_isRefuted && KeepIfStoredInThisBoot(stored, started, effects)) return false;
        DoubtedFact = stored.Fact;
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
        if (DoubtedFact is not { } fact || !view.Contains(fact.Node)) return null;
        DoubtedFact = null;
        return fact;
    }

    /// <summary>Starts a round of checks: asks each usable device whether the peer is off.</summary>
    public void OnCheckDue(Effects effects)
    {
        if (_isRefuted || DoubtedFact is not { Node: var peer } || state.HasEnded(peer)) return;
        _devicesReportingOff.Clear();
        foreach (var device in GetVerifyingLevels(peer).SelectMany(level => level.FencingSwitches)
            .DistinctBy(each => each.Id))
            QueryDevice(device, peer, effects);
    }

    public bool IsAwaitedReply(PowerReply reply) => _pendingCalls.Exists(each => each.Id == reply.Id);

    /// <summary>Handles a device's reply, and schedules another round if this one ends without a result.</summary>
    /// <returns>The fact, if all switches of one level have now verified it; otherwise null.</returns>
    public OffFact? OnReply(PowerReply reply, Effects effects)
    {
        var call = _pendingCalls.Single(each => each.Id == reply.Id);
        _pendingCalls.Remove(call);
        if (_isRefuted || DoubtedFact is not { } fact) return null;
        var device = call.Device;
        var isAboutPeer = call.Target != state.Self;
        switch (reply)
        {
            case { Outcome: PowerOutcome.On } when isAboutPeer:
                _devicesReportingOn.Add(device.Id);
                break;
            case { Outcome: PowerOutcome.Off, IsBareExitCode: true } when isAboutPeer:
                // Test the agent by asking it about this node, which is certainly on.
                if (device.Targets.Contains(state.Self)) QueryDevice(device, state.Self, effects);
                break;
            // Either the device reports the peer off, or the test above finds this node on, which validates the bare
            // exit code for the peer. A stateless device cannot show a node's state, so its answers do not count.
            case { Outcome: PowerOutcome.Off, IsStateless: false } when isAboutPeer:
            case { Outcome: PowerOutcome.On, IsStateless: false }:
                _devicesReportingOff.Add(device.Id);
                break;
        }

        var isVerified = GetVerifyingLevels(fact.Node)
            .Any(level => level.FencingSwitches.All(each => _devicesReportingOff.Contains(each.Id)));
        if (isVerified) return fact;
        if (_pendingCalls.Count == 0) effects.After(RetryInterval, new PeerCheckDue());
        return null;
    }

    private void QueryDevice(FencingDevice device, NodeId target, Effects effects)
    {
        _lastCallId++;
        var call = new PowerCall(_lastCallId, device, target, PowerAction.Check, device.Timeout);
        _pendingCalls.Add(call);
        effects.Ask(call);
    }

    /// <summary>
    /// Returns true if the record was stored during this boot of the machine, so that it can be trusted. Otherwise
    /// returns false, and deletes the record if it has no boot id.
    /// </summary>
    /// <remarks>
    /// A record from an earlier protocol level has an empty boot id, so the boot notes decide. A daemon leaves these
    /// notes for its later incarnations in the same boot. If there are notes, only the daemon has restarted, and the
    /// record is trusted. If there are none, the machine has rebooted. The record must then be deleted, because the
    /// next incarnation would find notes and wrongly trust it.
    /// </remarks>
    private static bool KeepIfStoredInThisBoot(OffRecord stored, Started started, Effects effects)
    {
        var hasNoBootId = stored.Boot == "";
        if (stored.Boot == started.Boot || (hasNoBootId && started.BootNotes.Count > 0)) return true;
        if (hasNoBootId) effects.Delete(new RecordRange(stored.Tag, stored.Key, stored.Key));
        return false;
    }

    /// <summary>Returns the levels whose devices can all show the peer's state, and have not reported it on.</summary>
    private IEnumerable<FencingLevel> GetVerifyingLevels(NodeId peer) =>
        from level in Cluster.MemberNodes.Contains(peer) ? Cluster.LevelsOf(peer) : []
        let isSufficient = AgentScopes.ExplainInsufficientLevel(Cluster, level) is null
        where isSufficient && level.FencingSwitches.All(CanVerify)
        select level;

    private bool CanVerify(FencingDevice device) =>
        device is { IsWatchdog: false, IsKdump: false, IsHeuristic: false } && !_devicesReportingOn.Contains(device.Id);
}

/// <summary>The timer for asking the devices whether the peer is still off.</summary>
internal sealed record PeerCheckDue : Alarm;
