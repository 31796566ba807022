using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>The settings in which two configurations differ, and that a node applies only by a restart.</summary>
internal delegate IReadOnlyList<string> RestartRule(ClusterConfiguration now, ClusterConfiguration next, int level);

/// <summary>What this node knows of its cluster, as far as changes depend on it.</summary>
internal sealed class ChangeContext(ComponentContext node, RestartRule restarts)
{
    private readonly KnownStandings _standings = new();
    private bool _hasFencing;
    private long _lastId;
    private ViewId _currentIn;

    public NodeId Self => node.Self;

    public bool IsRemote => node.IsRemote;

    public ClusterConfiguration Configuration => node.Configuration;

    /// <summary>The revision that the node runs.</summary>
    public ulong Revision => Configuration.Agreed.Number;

    public View? View { get; private set; }

    /// <inheritdoc cref="Started.Cluster"/>
    public ClusterIdentity? Cluster { get; private set; }

    /// <inheritdoc cref="Started.Generation"/>
    public ClusterGeneration? Generation { get; private set; }

    /// <summary>Zero for a cluster that was never recovered or restored.</summary>
    public ulong GenerationNumber => Generation?.Number ?? 0;

    public RivalsChanged Rivals { get; private set; } = RivalsChanged.None;

    public bool IsQuorate { get; private set; }

    /// <summary>It has quorum, and its state has all that was committed before its view.</summary>
    public bool IsCurrent => IsQuorate && _currentIn == View?.Id;

    /// <summary>The decisions of operators at the end of this node's log; null while it has had none.</summary>
    public DecisionsLogged? Decisions { get; set; }

    /// <summary>The electorates of the view as they are now, if it has any.</summary>
    public ViewQuorum? Quorum { get; private set; }

    public int Level => View?.Level ?? ProtocolLevel.Oldest;

    /// <summary>Members and attached remote nodes. A detached remote node is with no other node.</summary>
    public NodeSet Present => View is { } view && (IsQuorate || !IsRemote) ? view.Nodes | view.Remotes : NodeSet.Empty;

    /// <inheritdoc cref="KnownStandings.AreReported"/>
    public bool IsConsistent => _standings.AreReported || !_hasFencing;

    public NodeSet KnownOff => _standings.Current.Off;

    /// <summary>The lost peer of a pair, until it is known to be off. So long nothing can be committed.</summary>
    public NodeSet UnfencedPeer =>
        IsQuorate ? PairRules.UnfencedPeer(Configuration, Present, KnownOff) : NodeSet.Empty;

    /// <summary>The nodes that were off in some view. Each view since has had quorum, and lacked them.</summary>
    public NodeSet AbsentSinceOff { get; private set; }

    public void Identify(Event happened)
    {
        if (happened is Started started) (Cluster, Generation) = (started.Cluster, started.Generation);
        else if (happened is ClusterIdentified identified) Cluster = identified.Cluster;
        else if (happened is RivalsChanged rivals) Rivals = rivals;
        else if (happened is StateCurrent current) _currentIn = current.View;
    }

    public void Take(QuorumDecided decided)
    {
        if (decided.View.Id != View?.Id) Quorum = ViewQuorum.Of(decided.View, Configuration);
        (View, IsQuorate) = decided;
        _standings.OnView(View);
        AbsentSinceOff = IsQuorate ? ((AbsentSinceOff | KnownOff) & Configuration.AllNodes) - Present : NodeSet.Empty;
    }

    public void Take(ElectorateEstablished established) => Quorum = Quorum?.After(established.Electorate);

    public void Take(FencingChanged changed)
    {
        _hasFencing = true;
        _standings.OnReport(changed.Standings);
        if (IsQuorate) AbsentSinceOff |= KnownOff;
    }

    /// <summary>The components of a detached remote node still have its last view, with the removed nodes.</summary>
    public IReadOnlyList<string> RestartsFor(ClusterConfiguration next) =>
        IsRemote && !IsQuorate && View is { } last && !next.AllNodes.Contains(last.Nodes | last.Remotes)
            ? ["nodes"]
            : restarts(Configuration, next, Level);

    /// <summary>
    /// The epoch above which a recovery or a restore skips. It grows with the age of this history, so that the fencing
    /// tokens of a second recovery pass those of a first one that no survivor knows of. No order of histories rests on
    /// that, and a clock that is far ahead uses up a quarter of the remaining epochs at most.
    /// </summary>
    public ulong EpochAt(long date)
    {
        var epoch = View?.Id.Epoch ?? 0;
        if (Cluster is null || epoch >= EpochGaps.MaxEpoch) return epoch;
        var first = EpochGaps.FirstEpochOf(Generation);
        var byAge = first > Cluster.Epoch && Generation is { Date: not 0 }
            ? first + EpochGaps.Within(date - Generation.Date)
            : Cluster.Epoch + EpochGaps.SinceFounding(date - Cluster.Date);
        return Math.Clamp(byAge, epoch, epoch + (EpochGaps.MaxEpoch - epoch) / 4);
    }

    /// <summary>Whether the other members keep their quorum if that node leaves.</summary>
    public bool CanSpare(NodeId node) => (Present & Configuration.MemberNodes) - node is { IsEmpty: false } staying
        && new QuorumForecast(Quorum, null).WouldWinAfterLeave(Configuration, staying);

    /// <summary>A number for a call or a timer.</summary>
    public long NextId() => ++_lastId;

    /// <summary>A command whose reasons may not hold in the next view.</summary>
    public ComponentCommand InThisView(StateCommand command, object purpose) =>
        new(command, purpose) { OnlyIn = View?.Id ?? ViewId.None };

    public string LastNameOf(NodeId peer) => node.LastNameOf(peer);
}
