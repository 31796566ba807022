using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tracks whether a lost node has a watchdog that will reset it, and how long that takes (paper 4.4.3). The cluster
/// file does not prove this, because the node may never have read it, or may lack the device. So each incarnation
/// reports what it has armed, and all members store that report and pass it on in each view (scenario
/// <c>a-watchdog-that-was-added-while-a-node-is-lost-confirms-nothing</c>).
/// </summary>
/// <remarks>
/// <para>
/// What is known about one node's watchdog is a <see cref="WatchdogFact"/>, and members exchange their facts in
/// "notices". In a fact, <c>Configured</c> is the watchdog according to this node's cluster file. <c>Armed</c> is the
/// watchdog that the node has reported, and <c>Incarnation</c> is the incarnation that made this report. For both
/// watchdogs, <c>default</c> means none.
/// </para>
/// <para>
/// Suppose that n2 is lost before it has reported. There are three cases:
/// </para>
/// <list type="number">
/// <item>n2 had the same watchdog in its cluster file as the members. No report is needed, because n2 starts no
/// resource without arming that watchdog, and does not stop the watchdog of its previous incarnation.</item>
/// <item>n2's file may have had another watchdog. That incarnation of n2 is "in doubt", and waiting for its watchdog
/// does not fence it. <see cref="WatchdogFact.Doubted"/> is the last such incarnation. A member stores the doubt before
/// it agrees to a view with that incarnation, or when its own file changes, so every later quorum knows of it.</item>
/// <item>n2 is a remote node. A member may agree to a view with n2 without hearing it, and so miss a difference in
/// their files. So n2 is in doubt until some member has compared the watchdog in n2's heartbeats with the cluster file.
/// <c>Seen</c> is n2's last incarnation that was in a view, and <c>Compared</c> is the last one compared.</item>
/// </list>
/// </remarks>
internal sealed class ArmedWatchdogs(FencingState state)
{
    private const string Remedy = "start Ocf there, or switch it off and run 'ocf fence confirm'";

    private static readonly FindingKind CannotFenceFinding = new(
        "watchdog-cannot-fence", "cannot fence {peer} by {device}: {why}", Remedy);

    // What is known of each node's watchdog, and the last notice from each member, by node index.
    private readonly SortedDictionary<int, WatchdogFact> _facts = [];
    private readonly SortedDictionary<int, WatchdogNotice> _notices = [];

    // The last report of which peers this node hears, and in which incarnations; null before the first.
    private ContactsChanged? _contacts;

    // The nodes whose facts have changed since they were last written to disk.
    private NodeSet _dirtyNodes;

    // This node's incarnation, and the current protocol level.
    private ulong _incarnation;
    private int _protocolLevel;

    /// <summary>A finding for each lost node that waiting for its watchdog cannot fence.</summary>
    public IEnumerable<Finding> Findings
    {
        get
        {
            if (state is not { IsQuorate: true, View: { } view, HasAllNotices: true }) yield break;
            var lostNodes = Cluster.AllNodes - view.Nodes - state.KnownOff - state.Detachments.Detached.Nodes;
            foreach (var node in lostNodes)
                if (Cluster.FindWatchdog(node) is { } device && ExplainUnprovenReset(node, device) is { } why)
                    yield return CannotFenceFinding.About(Cluster.NameOf(node), device.Id, why);
        }
    }

    private ClusterConfiguration Cluster => state.Configuration;

    /// <summary>The remote nodes whose configured watchdog this member compares with its own cluster file.</summary>
    private NodeSet WatchedRemoteNodes =>
        _protocolLevel >= FeatureLevel.RemoteWatchdogs && Cluster.MemberNodes.Contains(state.Self)
            ? Cluster.RemoteNodes.Where(node => Cluster.FindWatchdog(node) is not null)
            : NodeSet.Empty;

    public void OnStarted(Started started, Effects effects)
    {
        _incarnation = started.Incarnation;
        _protocolLevel = started.Level;
        foreach (var record in started.Records.OfType<WatchdogRecord>()) _facts[record.Fact.Node.Index] = record.Fact;
        RecordRemoteIncarnations(started.History?.LastSeen ?? []);
        RecordConfiguredWatchdogs(started.History?.LastSeen ?? [], effects);
    }

    public void OnReconfigured(Effects effects)
    {
        var hasChanged = RecordConfiguredWatchdogs(state.View?.LastSeen ?? [], effects);
        if (hasChanged) SendNotice(effects);
    }

    public void OnView(View view, Effects effects)
    {
        _protocolLevel = view.Level;
        RecordRemoteIncarnations(view.LastSeen);
        MarkReachableRemoteNodesCompared();
        PersistChangedFacts(effects);
        SendNotice(effects);
    }

    public void OnContacts(ContactsChanged contacts, Effects effects)
    {
        _contacts = contacts;
        var hasComparedAny = MarkReachableRemoteNodesCompared();
        if (!hasComparedAny) return;
        PersistChangedFacts(effects);
        SendNotice(effects);
    }

    /// <summary>
    /// Marks a peer's incarnation as doubted if its watchdog may differ from ours. Nodes can share a view although a
    /// device's agent or timeout differs between their files. A difference in other settings raises no doubt (scenario
    /// <c>a-node-that-missed-another-change-is-reset-by-its-pill</c>).
    /// </summary>
    public void OnPeerDiffers(PeerDiffers peer, Effects effects)
    {
        if (!_facts.TryGetValue(peer.Node.Index, out var ownFact) || ownFact.Doubted >= peer.Incarnation) return;

        // There is no doubt in two cases. A new node whose protocol level is too low to report a watchdog (IsPremature)
        // establishes no contact yet. Or the peer has the same watchdog as this node's cluster file: Watchdog is a key
        // that stands for the peer's settings, or zero if the peer reports none.
        if (peer.IsPremature || (peer.Watchdog != 0 && peer.Watchdog == Cluster.GetWatchdogKey(peer.Node))) return;
        SetFact(ownFact with { Doubted = peer.Incarnation });
        PersistChangedFacts(effects);
    }

    public void OnOwnWatchdogOpened(WatchdogOpened opened, Effects effects)
    {
        SetFact(GetFactOrEmpty(state.Self) with { Incarnation = _incarnation, Armed = opened.Armed });
        PersistChangedFacts(effects);
        SendNotice(effects);
    }

    /// <summary>Merges the facts in a member's notice into this node's own, and stores the changes.</summary>
    public void OnNotice(NodeId from, WatchdogNotice notice, Effects effects)
    {
        _notices[from.Index] = notice;
        foreach (var fact in notice.Facts)
        {
            var ownFact = GetFactOrEmpty(fact.Node);
            // A later incarnation's report replaces an earlier one. Within one incarnation, only "not armed" (the
            // default value) is replaced: the node may fail to open the device and succeed later. The reverse needs no
            // report, because a node never stops an armed watchdog without giving another proof, such as a detach.
            var supersedes = fact.Incarnation > ownFact.Incarnation
                || (fact.Incarnation == ownFact.Incarnation && ownFact.Armed == default);
            if (supersedes) ownFact = ownFact with { Incarnation = fact.Incarnation, Armed = fact.Armed };
            SetFact(ownFact with { Doubted = Math.Max(ownFact.Doubted, fact.Doubted) });

            // Another member's comparison counts only if its cluster file has the same watchdog as ours.
            if (fact.Configured == ownFact.Configured) MarkCompared(fact.Node, fact.Compared);
        }

        PersistChangedFacts(effects);
    }

    public void SendNotice(NodeSet nodes, Effects effects)
    {
        if (_facts.Count > 0 && state.View is { Level: >= FeatureLevel.ArmedWatchdogs } view)
            effects.Send(nodes - state.Self, new WatchdogNotice(view.Id, [.. _facts.Values]));
    }

    /// <summary>
    /// Returns why waiting for the watchdog does not prove that a node was reset, or null if it does. The answer is
    /// valid once all members have sent their notices.
    /// </summary>
    public string? ExplainUnprovenReset(NodeId node, FencingDevice device)
    {
        if (state.View is not { Level: >= FeatureLevel.ArmedWatchdogs } view) return null;
        var fact = GetFactOrEmpty(node);
        var lastIncarnation = view.LastLifeOf(node);

        // A member's cluster file is always known. A remote node's is known if its last incarnation was compared.
        var isNodeFileKnown = !Cluster.RemoteNodes.Contains(node)
            || (view.Level >= FeatureLevel.RemoteWatchdogs && fact.Compared >= lastIncarnation);

        // If the members' files differ, the lost node may have had any of those files. Its last incarnation is then in
        // doubt too.
        var doubtedIncarnation =
            isNodeFileKnown && DoMembersAgreeOnWatchdog(view, fact)
                ? Math.Min(lastIncarnation, fact.Doubted)
                : lastIncarnation;

        // The last incarnation that is known to be off; zero if there is none.
        var endedIncarnation = state.OffFacts.FirstOrDefault(each => each.Node == node).Life;
        // No report is needed if every incarnation that is in doubt, or that has reported, is known to have ended.
        if (endedIncarnation >= doubtedIncarnation && endedIncarnation >= fact.Incarnation) return null;
        if (fact.Incarnation < doubtedIncarnation)
            return $"the node has not reported that its watchdog is armed; {Remedy}";
        var hasArmedNothing = fact.Armed == default;
        if (hasArmedNothing) return $"the node has reported that it cannot arm its watchdog; {Remedy}";
        // The node has armed a watchdog. That proves a reset only if it is of the device's kind: with or without pill.
        return fact.Armed.HasPill == device.IsPoisonPill
            ? null
            : $"the node has armed its watchdog {(fact.Armed.HasPill ? "with" : "without")} a poison pill; {Remedy}";
    }

    /// <summary>
    /// Returns the watchdog times for a node, using the longer of the configured and the armed timeout, because the
    /// node may have missed a change that shortened it.
    /// </summary>
    public WatchdogTimes GetWatchdogTimes(NodeId node, FencingDevice device) =>
        new(new TimeSpan(
            Math.Max(WatchdogTerms.FromDevice(device).Timeout.Ticks, GetFactOrEmpty(node).Armed.Timeout.Ticks)));

    /// <summary>
    /// Whether every other member has reported, in this view, the same configured watchdog for the fact's node.
    /// </summary>
    private bool DoMembersAgreeOnWatchdog(View view, WatchdogFact fact)
    {
        foreach (var member in view.Nodes - view.Remotes - state.Self)
        {
            if (!_notices.TryGetValue(member.Index, out var notice)) return false;
            var isFromEarlierView = notice.View.CompareTo(view.Id) < 0;
            if (isFromEarlierView) return false;
            if (!notice.Facts.Any(each => each.Node == fact.Node && each.Configured == fact.Configured)) return false;
        }
        return true;
    }

    /// <summary>
    /// Records each node's watchdog as the cluster file has it. If it has changed, the node's incarnations so far are
    /// in doubt.
    /// </summary>
    /// <returns>True if the watchdog of some node has changed.</returns>
    private bool RecordConfiguredWatchdogs(IReadOnlyList<ulong> lastSeen, Effects effects)
    {
        var hasChanged = false;
        // Include the nodes that have a fact but are no longer configured.
        var nodes = _facts.Values.Aggregate(Cluster.AllNodes, (all, each) => all + each.Node);
        foreach (var node in nodes)
        {
            var ownFact = GetFactOrEmpty(node);
            var configuredWatchdog = WatchdogTerms.FromDevice(Cluster.FindWatchdog(node));
            if (ownFact.Configured == configuredWatchdog) continue;
            var doubtedIncarnation = Math.Max(ownFact.Doubted, lastSeen.ElementAtOrDefault(node.Index));
            SetFact(ownFact with { Configured = configuredWatchdog, Doubted = doubtedIncarnation });
            hasChanged = true;
        }

        PersistChangedFacts(effects);
        return hasChanged;
    }

    /// <summary>
    /// Records new incarnations of remote nodes. One that was replaced before any member had compared its file stays in
    /// doubt.
    /// </summary>
    private void RecordRemoteIncarnations(IReadOnlyList<ulong> lastSeen)
    {
        foreach (var node in WatchedRemoteNodes)
        {
            var lastIncarnation = lastSeen.ElementAtOrDefault(node.Index);
            if (lastIncarnation > GetFactOrEmpty(node).Seen)
                SetFact(
                    DoubtUncomparedPredecessor(lastIncarnation, GetFactOrEmpty(node)) with { Seen = lastIncarnation });
        }
    }

    /// <summary>
    /// Marks the reachable remote nodes as compared. The comparison itself has already happened: liveness raises
    /// <see cref="PeerDiffers"/> for a differing heartbeat before it reports the contact, so any doubt is stored.
    /// </summary>
    /// <returns>True if this node has heard an incarnation that no member had compared.</returns>
    private bool MarkReachableRemoteNodesCompared()
    {
        if (_contacts is not { } contacts) return false;
        var uncompared =
            (WatchedRemoteNodes & contacts.Reachable)
                .Where(node => contacts.LifeOf(node) > GetFactOrEmpty(node).Compared);
        foreach (var node in uncompared) MarkCompared(node, contacts.LifeOf(node));
        return !uncompared.IsEmpty;
    }

    private void MarkCompared(NodeId node, ulong incarnation)
    {
        var ownFact = GetFactOrEmpty(node);
        if (incarnation <= ownFact.Compared) return;
        // Nothing is known of the incarnations before the first comparison. So the first one that is compared is
        // doubted too, and has to report what it has armed.
        var isFirstComparison = ownFact.Compared == 0;
        if (isFirstComparison) ownFact = ownFact with { Doubted = Math.Max(ownFact.Doubted, incarnation) };
        ownFact = DoubtUncomparedPredecessor(incarnation, ownFact);
        SetFact(ownFact with { Compared = incarnation });
    }

    /// <summary>
    /// Doubts the last seen incarnation if the given one has replaced it before its file was compared.
    /// </summary>
    private static WatchdogFact DoubtUncomparedPredecessor(ulong incarnation, WatchdogFact fact) =>
        fact.Compared < fact.Seen && fact.Seen < incarnation
            ? fact with { Doubted = Math.Max(fact.Doubted, fact.Seen) }
            : fact;

    private WatchdogFact GetFactOrEmpty(NodeId node) =>
        _facts.TryGetValue(node.Index, out var fact)
            ? fact
            : new WatchdogFact(node, Configured: default, Doubted: 0, Incarnation: 0, Armed: default);

    private void SetFact(WatchdogFact fact)
    {
        if (fact == GetFactOrEmpty(fact.Node)) return;
        _facts[fact.Node.Index] = fact;
        _dirtyNodes += fact.Node;
    }

    private void PersistChangedFacts(Effects effects)
    {
        if (_protocolLevel < FeatureLevel.ArmedWatchdogs) return;
        foreach (var node in _dirtyNodes) effects.Write(new WatchdogRecord(GetFactOrEmpty(node)));
        _dirtyNodes = NodeSet.Empty;
    }

    private void SendNotice(Effects effects) => SendNotice(state.View?.Nodes ?? NodeSet.Empty, effects);
}
