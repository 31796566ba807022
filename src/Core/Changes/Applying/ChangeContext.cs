using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Returns the settings that differ between two configurations and that a node can apply only by restarting.
/// </summary>
internal delegate IReadOnlyList<string> RestartSettingsFinder(
    ClusterConfiguration current, ClusterConfiguration next, int level);

/// <summary>
/// This node's knowledge of the cluster (view, quorum, fencing state and generation), shared by the classes that handle
/// configuration changes.
/// </summary>
internal sealed class ChangeContext(ComponentContext node, RestartSettingsFinder findRestartSettings)
{
    // Fencing's reports on the nodes that are absent from the view, such as which of them are known off.
    private readonly AbsentNodeTracker _absentNodes = new();

    // Whether fencing has reported at all. A node without fencing gets no reports, and must not wait for one.
    private bool _hasFencingReported;
    private long _lastId;

    // The last view in which the replicated state was reported to be up to date.
    private ViewId _stateCurrentInView;

    public NodeId Self => node.Self;

    public bool IsRemote => node.IsRemote;

    public ClusterConfiguration Configuration => node.Configuration;

    /// <summary>The revision that the node runs.</summary>
    public ulong Revision => Configuration.Agreed.Number;

    /// <summary>The view of the last quorum decision; null before the first one.</summary>
    public View? View { get; private set; }

    /// <inheritdoc cref="Started.Cluster"/>
    public ClusterIdentity? Cluster { get; private set; }

    /// <inheritdoc cref="Started.Generation"/>
    public ClusterGeneration? Generation { get; private set; }

    /// <summary>Zero for a cluster that was never recovered or restored.</summary>
    public ulong GenerationNumber => Generation?.Number ?? 0;

    /// <summary>The last report on "rivals": nodes whose history of this cluster has diverged from ours.</summary>
    public RivalsChanged Rivals { get; private set; } = RivalsChanged.None;

    public bool IsQuorate { get; private set; }

    /// <summary>Whether this node has quorum and its state includes everything committed before its view.</summary>
    public bool IsStateCurrent => IsQuorate && _stateCurrentInView == View?.Id;

    /// <summary>
    /// The operator commands ("decisions") as of the end of this node's log, or null until the first are received.
    /// </summary>
    public DecisionsLogged? Decisions { get; set; }

    /// <summary>The current electorates of the view, or null if it has none.</summary>
    public ViewQuorum? Quorum { get; private set; }

    /// <summary>The protocol level of the view, or the oldest level while there is no view.</summary>
    public int Level => View?.Level ?? ProtocolLevel.Oldest;

    /// <summary>
    /// The members and attached remote nodes of the view. Empty on a remote node that is not attached to a view, which
    /// such a node sees as having no quorum.
    /// </summary>
    public NodeSet PresentNodes =>
        View is { } view && (IsQuorate || !IsRemote) ? view.Nodes | view.Remotes : NodeSet.Empty;

    /// <summary>
    /// Whether there is no fencing report to wait for: fencing has reported on the current view, or has never reported.
    /// </summary>
    public bool IsFencingStateKnown => _absentNodes.IsReported || !_hasFencingReported;

    public NodeSet KnownOff => _absentNodes.Current.Off;

    /// <summary>
    /// The lost peer in a two-node cluster, until it is known to be off. Nothing can be committed until then.
    /// </summary>
    public NodeSet UnfencedPeer =>
        IsQuorate ? PairRules.FindUnfencedPeer(Configuration, PresentNodes, KnownOff) : NodeSet.Empty;

    /// <summary>
    /// The nodes that were known off in some view and have not returned since. Unlike <see cref="KnownOff"/>, it keeps
    /// a node that fencing no longer reports as off. It is cleared when this node loses quorum.
    /// </summary>
    public NodeSet AbsentSinceOff { get; private set; }

    /// <summary>
    /// Records what the event reports about the cluster's identity, its rivals or the replicated state.
    /// </summary>
    public void RecordIdentityOrState(Event @event)
    {
        if (@event is Started started)
        {
            Cluster = started.Cluster;
            Generation = started.Generation;
        }
        else if (@event is ClusterIdentified identified) Cluster = identified.Cluster;
        else if (@event is RivalsChanged rivals) Rivals = rivals;
        else if (@event is StateCurrent current) _stateCurrentInView = current.View;
    }

    public void Apply(QuorumDecided decided)
    {
        if (decided.View.Id != View?.Id) Quorum = ViewQuorum.ForView(decided.View, Configuration);
        (View, IsQuorate) = decided;
        _absentNodes.OnView(View);
        if (IsQuorate)
        {
            var onceKnownOff = (AbsentSinceOff | KnownOff) & Configuration.AllNodes;
            AbsentSinceOff = onceKnownOff - PresentNodes;
        }
        else
        {
            AbsentSinceOff = NodeSet.Empty;
        }
    }

    public void Apply(ElectorateEstablished established) => Quorum = Quorum?.WithEstablished(established.Electorate);

    public void Apply(FencingChanged changed)
    {
        _hasFencingReported = true;
        _absentNodes.OnReport(changed.Standings);
        if (IsQuorate) AbsentSinceOff |= KnownOff;
    }

    /// <summary>
    /// Returns the settings for which this node must restart to apply a configuration. A remote node that is not
    /// attached also restarts for a node removal, because its components still hold its last view, which includes the
    /// removed nodes.
    /// </summary>
    public IReadOnlyList<string> GetSettingsRequiringRestart(ClusterConfiguration next)
    {
        var isDetachedRemote = IsRemote && !IsQuorate;
        if (isDetachedRemote && View is { } lastView && !next.AllNodes.Contains(lastView.Nodes | lastView.Remotes))
            return ["nodes"];
        return findRestartSettings(Configuration, next, Level);
    }

    /// <summary>
    /// Estimates the highest epoch that this history can have reached by <paramref name="date"/>, which is in seconds
    /// since 1970. A recovery or restore continues above that epoch.
    /// </summary>
    /// <remarks>
    /// The current view's epoch is not enough. Suppose that n1 is cut off, and n2 and n3 are recovered without it and
    /// go on to higher epochs. If n1 is recovered later, it knows nothing of those epochs. The estimate grows with the
    /// age of the history, so n1 still gets higher epochs, and with them higher fencing tokens. The ordering of
    /// histories does not depend on the estimate.
    /// </remarks>
    public ulong EstimateEpochAt(long date)
    {
        var epoch = View?.Id.Epoch ?? 0;
        if (Cluster is null || epoch >= EpochGaps.MaxEpoch) return epoch;
        // Count the age from the start of the current generation, if that is later than the founding and has a date.
        // Otherwise count it from the founding of the cluster (Cluster.Epoch and Cluster.Date).
        var generationFirstEpoch = EpochGaps.FirstEpochOf(Generation);
        var epochByAge = generationFirstEpoch > Cluster.Epoch && Generation is { Date: not 0 }
            ? generationFirstEpoch + EpochGaps.MaxViewsWithin(date - Generation.Date)
            : Cluster.Epoch + EpochGaps.MaxViewsSinceFounding(date - Cluster.Date);
        // A clock that is far ahead may use up at most a quarter of the remaining epochs.
        var maxEstimate = epoch + (EpochGaps.MaxEpoch - epoch) / 4;
        return Math.Clamp(epochByAge, epoch, maxEstimate);
    }

    /// <summary>Whether the other members keep their quorum if <paramref name="leavingNode"/> leaves.</summary>
    public bool KeepsQuorumWithout(NodeId leavingNode)
    {
        var staying = (PresentNodes & Configuration.MemberNodes) - leavingNode;
        if (staying.IsEmpty) return false;
        return new QuorumForecast(Quorum, MembersReachingWitness: null)
            .WouldHaveQuorumAfterLeave(Configuration, staying);
    }

    /// <summary>Returns a new id for a call or a timer.</summary>
    public long NextId() => ++_lastId;

    /// <summary>
    /// Wraps a command so that it applies only in the current view, because its reasons may not hold in the next.
    /// </summary>
    public ComponentCommand RestrictToCurrentView(StateCommand command, object purpose) =>
        new(command, purpose) { OnlyIn = View?.Id ?? ViewId.None };

    /// <summary>Returns the name of a peer, even if the configuration no longer has it.</summary>
    public string GetLastKnownName(NodeId peer) => node.GetLastKnownName(peer);
}
