using System.Globalization;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Delays fencing by an impaired node: one with no network carrier, a slow processor or bad links. When two nodes lose
/// contact, each tries to fence the other first (the "fence race"). An impaired node waits longer than any healthy
/// node, because the fault is probably its own (scenario
/// <c>an-idle-node-without-a-carrier-does-not-fence-its-peer</c>). The wait is bounded, so a sole survivor still
/// recovers.
/// </summary>
internal sealed class ImpairedFencingDelay(FencingState state)
{
    private static readonly FindingKind FencingDeferredFinding = new(
        "fencing-deferred", "waits {seconds} s before it fences {peer}, because it has had {impairment} itself",
        "repair that node, or wait");

    // The deadlines persist across views. Otherwise a node whose views keep changing would never fence a dead peer.
    private readonly Instant?[] _deadlines = new Instant?[NodeSet.Capacity];

    // By peer: the last incarnation that this node has heard.
    private readonly ulong[] _incarnations = new ulong[NodeSet.Capacity];

    // The peers whose fencing is being delayed now.
    private NodeSet _deferredPeers;
    private Impairment _lastImpairment;

    // Null while this node is impaired.
    private Instant? _healthySince;

    /// <summary>The nodes that are to be fenced, and from which some member still receives messages.</summary>
    public NodeSet AudibleTargets { get; set; }

    /// <summary>
    /// Returns the length of the wait. It is equal on all nodes, so the configured delays still decide the race between
    /// two impaired nodes.
    /// </summary>
    public static TimeSpan GetDuration(ClusterConfiguration cluster)
    {
        // First cancel out the longest head start that the configuration could give this node.
        var ownHeadStart =
            LivenessKinds.AllowsActingWithoutMajority(cluster) ? GetLongestHeadStart(cluster) : TimeSpan.Zero;

        // Then give the peer a head start that is as long, and at least long enough to decide a race.
        var peerHeadStart =
            TimeSpan.FromTicks(Math.Max(ownHeadStart.Ticks, PairHeadStart.GetMinimumHeadStart(cluster).Ticks));
        // Finally allow the time that a lost node may need to regain contact with all members.
        var timeToRegainContact = cluster.Timing.Patience;
        return ownHeadStart + peerHeadStart + timeToRegainContact;
    }

    /// <summary>Reports the pending fencings that are being deferred.</summary>
    /// <param name="pending">The nodes that this one wants fenced.</param>
    public IEnumerable<Finding> GetFindings(NodeSet pending) =>
        from node in (_deferredPeers & pending).Select(each => each)
        let seconds =
            (GetDuration(state.Configuration).Ticks / TimeSpan.TicksPerSecond).ToString(CultureInfo.InvariantCulture)
        select FencingDeferredFinding.Of(seconds, state.Configuration.NameOf(node), Describe(_lastImpairment));

    public void OnImpairmentChanged(Instant now, Impairment impairment)
    {
        _healthySince = impairment == Impairment.None ? now : null;
        if (impairment != Impairment.None) _lastImpairment = impairment;
    }

    /// <summary>
    /// Restarts the wait for each peer that has rebooted, because its new incarnation has not had a chance to win.
    /// </summary>
    public void OnContacts(ContactsChanged contacts)
    {
        foreach (var node in contacts.Reachable)
        {
            if (contacts.LifeOf(node) == _incarnations[node.Index]) continue;
            _incarnations[node.Index] = contacts.LifeOf(node);
            _deadlines[node.Index] = null;
        }
    }

    /// <summary>Begins the wait for that peer, unless it has begun already.</summary>
    /// <returns>
    /// The delay until the caller must ask again, or zero if the fencing may begin. It is at most a heartbeat, because
    /// the repair of this node, or an operator's command, ends the wait early.
    /// </returns>
    public TimeSpan GetOrStartDelay(Instant now, NodeId peer)
    {
        _deferredPeers -= peer;
        if (!state.Configuration.Properties.ImpairedNodeWaits || !IsImpaired(now) || !MayWinFenceRace(peer))
            return TimeSpan.Zero;
        var deadline = _deadlines[peer.Index] ?? now + GetDuration(state.Configuration);
        _deadlines[peer.Index] = deadline;
        if (deadline <= now) return TimeSpan.Zero;
        _deferredPeers += peer;
        return TimeSpan.FromTicks(Math.Min((deadline - now).Ticks, state.Configuration.Timing.Heartbeat.Ticks));
    }

    /// <summary>Clears the wait for nodes that are members or off, so that their next loss begins a new one.</summary>
    public void ClearDelays(NodeSet nodes)
    {
        _deferredPeers -= nodes;
        foreach (var node in nodes) _deadlines[node.Index] = null;
    }

    /// <summary>
    /// Whether the peer may still win the fence race. If only one partition can have quorum, a peer from which no
    /// member receives messages has already lost. But the peer's silence proves nothing while this node has no carrier,
    /// or has only just regained it.
    /// </summary>
    private bool MayWinFenceRace(NodeId peer) =>
        LivenessKinds.AllowsActingWithoutMajority(state.Configuration) || AudibleTargets.Contains(peer)
        || _lastImpairment == Impairment.NoCarrier;

    /// <summary>
    /// Whether this node is impaired, or was recently. Evidence of bad links or a slow processor is intermittent, so
    /// those impairments linger for <see cref="GetDuration"/> after they end. A lost carrier lingers only until the
    /// nodes have had time to regain contact. That lets this node win against a peer that still has no carrier
    /// (scenario <c>a-node-whose-carrier-is-back-wins-against-one-without</c>).
    /// </summary>
    private bool IsImpaired(Instant now)
    {
        if (_lastImpairment == Impairment.None) return false;
        var cluster = state.Configuration;
        var lingerTime = _lastImpairment == Impairment.NoCarrier ? cluster.Timing.Patience : GetDuration(cluster);
        return _healthySince is not { } since || now < since + lingerTime;
    }

    /// <summary>Returns the sum of the configured delays by which one node can be favoured in a fence race.</summary>
    private static TimeSpan GetLongestHeadStart(ClusterConfiguration cluster) =>
        cluster.Properties.PriorityFencingDelay + PairHeadStart.GetDefaultHeadStart(cluster)
        + cluster.Fencing.Select(device => device.LongestDelay + device.AgentDelay).DefaultIfEmpty().Max();

    private static string Describe(Impairment impairment) => impairment switch
    {
        Impairment.NoCarrier => "no carrier",
        Impairment.SlowProcessor => "a slow processor",
        Impairment.BadLinks => "bad links to most peers",
        _ => throw new ArgumentOutOfRangeException(nameof(impairment)),
    };
}
