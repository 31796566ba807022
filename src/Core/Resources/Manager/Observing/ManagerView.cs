using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Holds the current view, quorum and configuration as this node's resource manager sees them, and this node's role in
/// the view.
/// </summary>
/// <remarks>
/// The oldest member of a view is its <i>head</i>, which the property <see cref="Coordinator"/> names. The head acts as
/// the coordinator only if the view may act (<see cref="IsCoordinator"/>).
/// <para>
/// This folder collects the facts from which the coordinator plans. <c>ManagerView</c> has the view and quorum,
/// <c>MemberReports</c> has what the members run, and <c>FencingGracePeriod</c> keeps the grace period of absent nodes.
/// <c>PlacementAttributes</c> bundles the attributes that affect placement, and <c>StateCurrencyTracker</c> decides
/// whether they are current enough.
/// </para>
/// </remarks>
internal sealed class ManagerView(ClusterConfiguration configuration, NodeId self)
{
    // The hash of the votes in the last configuration that had this node as its only member; null if there was none.
    // After a second node is added, the view keeps the old votes until that node joins. Planning must go on meanwhile,
    // so those votes stay valid (scenario a-single-node-recovers-resources-while-its-new-peer-is-away).
    private ulong? _singleNodeVotesHash;

    /// <summary>The hash of the configuration's settings, which is compared with the hash in node reports.</summary>
    public ulong SettingsHash { get; private set; } = SettingList.Of(configuration).Hash;

    /// <summary>
    /// Whether a configuration change requires a new view. No report counts until then, so nothing is planned.
    /// </summary>
    public bool IsOutdated { get; private set; }

    /// <summary>The latest quorum decision; null until the first view of this incarnation.</summary>
    public QuorumDecided? LastQuorumDecision { get; private set; }

    /// <summary>The quorum rules and witness contacts, from which the effect of a departure is predicted.</summary>
    public QuorumForecast QuorumForecast { get; private set; }

    /// <summary>What fencing knows about the nodes outside the view, such as which of them are off.</summary>
    public AbsentNodeTracker AbsentNodes { get; } = new();

    public ClusterConfiguration Configuration => configuration;

    public NodeId Self => self;

    /// <summary>The current view; null until the first view of this incarnation.</summary>
    public View? Current { get; private set; }

    /// <summary>The id of the current view; <see cref="ViewId.None"/> before the first.</summary>
    public ViewId Id => Current?.Id ?? ViewId.None;

    /// <summary>The oldest member; this node itself before the first view.</summary>
    public NodeId Coordinator => Current?.Coordinator ?? self;

    /// <summary>The view may act: it has quorum, or <c>no-quorum-policy</c> says that none is needed.</summary>
    public bool MayAct { get; private set; }

    /// <summary>Whether this node is the oldest member, to which the others report even without quorum.</summary>
    public bool IsHead => Current is not null && Current.Coordinator == self;

    /// <summary>Whether this node heads a view that may act, and therefore plans for the cluster.</summary>
    public bool IsCoordinator => MayAct && IsHead;

    public NodeSet Members => Current?.Nodes ?? NodeSet.Empty;

    /// <summary>Applies a quorum decision. Returns true if it belongs to a new view.</summary>
    public bool Apply(QuorumDecided decided)
    {
        var isNewView = Current is null || Current.Id != decided.View.Id;
        Invariant.That(decided.View.Contains(self));
        Invariant.That(!isNewView || Current is null || decided.View.Id.CompareTo(Current.Id) > 0);
        LastQuorumDecision = decided;
        Current = decided.View;
        AbsentNodes.OnView(Current);
        if (isNewView)
        {
            // On the head, no member counts as reaching the witness until a WitnessReached event says so. The other
            // members use null, which means unknown.
            QuorumForecast = new(
                ViewQuorum.ForView(Current, configuration), MembersReachingWitness: IsHead ? NodeSet.Empty : null);

            // A view can be outdated from its start, if an administrator has changed the votes again while it formed.
            // Votes is the hash of the votes with which the view was formed. Protocol level 1 leaves it zero.
            var hasVotesHash = Current.Votes != 0;
            IsOutdated = hasVotesHash && !HasValidVotes(Current);
        }
        MayAct = Authority.MayManage(decided.Quorate, configuration);
        return isNewView;
    }

    /// <summary>
    /// Updates the quorum forecast from a new electorate or witness contact. Returns true if it has changed.
    /// </summary>
    public bool UpdateQuorumForecast(Event @event)
    {
        var before = QuorumForecast;
        if (@event is ElectorateEstablished established && established.View == Id)
            QuorumForecast =
                QuorumForecast with { Rules = QuorumForecast.Rules?.WithEstablished(established.Electorate) };
        if (@event is WitnessReached reached && reached.View == Id)
            QuorumForecast = QuorumForecast with { MembersReachingWitness = reached.By };
        return QuorumForecast != before;
    }

    /// <summary>Switches to a new configuration, and decides whether the current view remains valid under it.</summary>
    public void Apply(ClusterConfiguration next)
    {
        Invariant.That(next.AllNodes.Contains(Members + self));
        if (configuration.MemberNodes.Count == 1) _singleNodeVotesHash = VoteChange.HashOf(configuration);
        configuration = next;
        SettingsHash = SettingList.Of(next).Hash;
        // At older protocol levels, every change needs a new view. At newer ones, only a change of the votes does.
        IsOutdated = Current is not { Level: >= FeatureLevel.ChangesInView } || !HasValidVotes(Current);
    }

    /// <summary>
    /// Whether the sender's configuration is compatible with this node's, so that both mean the same resources.
    /// <c>report.Settings</c> is the hash of the sender's settings. It is zero at protocol level 1, where nodes with
    /// different configurations never share a view.
    /// </summary>
    public bool IsCompatibleWith(NodeReport report) =>
        !IsOutdated && (report.Settings == 0 || SettingList.AgreeOnVital(report.Settings, SettingsHash));

    /// <summary>
    /// Whether a message comes from the coordinator of this node's current view, and was sent in that view.
    /// </summary>
    public bool IsFromCoordinator(NodeId from, ViewId view) =>
        Current is not null && Current.Id == view && Current.Coordinator == from;

    public bool IsFromMember(NodeId from, ViewId view) =>
        Current is not null && Current.Id == view && Current.Contains(from);

    /// <summary>
    /// Whether a message was sent by a member in the view that this node heads. A message from an older view is
    /// obsolete, and one from a newer view will be sent again.
    /// </summary>
    public bool IsReportToThisHead(NodeId from, ViewId view) => IsHead && IsFromMember(from, view);

    /// <summary>Whether the view was formed with a vote configuration that is still valid.</summary>
    private bool HasValidVotes(View view) =>
        view.Votes == VoteChange.HashOf(configuration) || view.Votes == _singleNodeVotesHash;
}
