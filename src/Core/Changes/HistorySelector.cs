using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// Decides which history of the cluster this node follows, when it meets a peer with another history. Each decision is
/// written to disk, and takes effect in a new incarnation.
/// </summary>
/// <remarks>
/// There are three cases:
/// <list type="number">
/// <item>The peer has a newer generation, after a recovery or restore. This node joins it, or stands down.</item>
/// <item>Other nodes (rivals) serve an unrelated history. This node stands down, unless its own is served too.</item>
/// <item>
/// This node's data directory was emptied, but its cluster file still has a revision number of another history. The
/// node drops that number, and needs no new incarnation.
/// </item>
/// </list>
/// The last case is detected by the node's "evidence": the cluster id and generation number that the machine records
/// beside its cluster file, where they survive the loss of the data directory.
/// </remarks>
internal sealed class HistorySelector(ChangeContext context)
{
    private readonly EvidenceWriter _evidenceWriter = new(context);

    // The event that started this incarnation. It has the node's evidence, and the range of protocol levels that the
    // node supports (Speaks).
    private Started _startEvent = new(Incarnation: 0, Records: []);

    // Whether the node started with a stored history, or has had quorum as a member since.
    private bool _hasHistory;

    // Whether this node's own history is in service: its view has quorum, or a witness is still deciding that.
    private bool _isOwnHistoryInService;

    // Whether this incarnation has already dropped a revision number of another history (see HasForeignRevision).
    private bool _hasDroppedRevision;

    // The id of the timer after which the node yields to a rival history, or zero if none is pending.
    private long _yieldTimerId;

    // Why this incarnation must end, or null while no decision has been written.
    private string? _restartReason;

    /// <summary>Whether a decision has been written, so that this incarnation is only waiting to end.</summary>
    public bool IsRestarting => _restartReason is not null;

    /// <inheritdoc cref="EvidenceWriter.Failure"/>
    public Finding? EvidenceWriteFailure => _evidenceWriter.Failure;

    /// <summary>
    /// Whether this node must stand down ("yield"): other nodes serve an unrelated (rival) history, and nobody is known
    /// to serve this node's.
    /// </summary>
    private bool MustYieldToRival =>
        context.Rivals is { Serving.IsEmpty: false, IsOwnServed: false } && !_isOwnHistoryInService
            && !_startEvent.HasStoodDown;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case GenerationStored when input.From == context.Self && _restartReason is { } reason:
                effects.Raise(new GenerationEnded(reason));
                return;
            case not null when IsRestarting:
                return;
            case Started started:
                OnStarted(started, effects);
                return;
            case ClusterIdentified identified:
                UpdateEvidence(identified.Cluster, effects);
                return;
            case PeerDiffers { Cluster: not 0 } peer when HasForeignRevision(peer.Cluster):
                OnForeignRevision(peer, effects);
                return;
            case EvidenceKept kept:
                _evidenceWriter.OnWriteCompleted(kept, effects);
                return;
            case QuorumDecided decided:
                OnQuorumDecided(decided, effects);
                return;
            case RivalsChanged:
                UpdateYieldTimer(effects);
                return;
            case NewerGenerationSeen { Generation: var next }
                when _startEvent.Speaks.Contains(FeatureLevel.Generations):
                if (ChooseRoleIn(next) is { } role) EnterGeneration(next, role, effects);
                return;
            case RivalsGone:
                OnRivalsGone(effects);
                return;
            case ChangeTimer timer when timer.Id == _yieldTimerId:
                YieldToRival(effects);
                return;
            case ChangeTimer timer:
                _evidenceWriter.OnTimer(timer, effects);
                return;
            default:
                return;
        }
    }

    private void OnForeignRevision(PeerDiffers peer, Effects effects)
    {
        _hasDroppedRevision = true;
        DropForeignRevision(peer, effects);
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        _hasHistory |= decided.Quorate && !context.IsRemote;
        _isOwnHistoryInService = !decided.IsLost;
        UpdateYieldTimer(effects);
    }

    /// <summary>Deletes the record that makes this node stand down, and restarts it.</summary>
    private void OnRivalsGone(Effects effects)
    {
        effects.Delete(new RecordRange(YieldRecord.Wire.Tag, First: 0, Last: 0));
        EndIncarnation("no longer stands down, because no unrelated history is served", effects);
    }

    private void OnStarted(Started started, Effects effects)
    {
        _startEvent = started with { Records = [] };
        _hasHistory = started.History is { IsNew: false };
        if (started is { Cluster: { } storedCluster, HasStoodDown: false }) UpdateEvidence(storedCluster, effects);
    }

    private void DropForeignRevision(PeerDiffers peer, Effects effects)
    {
        effects.Raise(new RevisionProgress(
            $"change {context.Revision} in the cluster file is of another history than that of "
            + $"{context.GetLastKnownName(peer.Node)}, so this node drops it", IsError: true));
        _evidenceWriter.StartWrite(new Evidence(peer.Cluster, context.GenerationNumber), dropsRevision: true, effects);
    }

    /// <summary>
    /// Starts or cancels the wait before yielding. The node waits one token, because a booting node may hear from the
    /// other history before it hears from its own peers. It gains no quorum meanwhile.
    /// </summary>
    private void UpdateYieldTimer(Effects effects)
    {
        if (!MustYieldToRival)
        {
            _yieldTimerId = 0;
        }
        else if (_yieldTimerId == 0)
        {
            _yieldTimerId = context.NextId();
            effects.After(context.Configuration.Timing.Token, new ChangeTimer(_yieldTimerId));
        }
    }

    /// <summary>
    /// Whether the cluster file carries a revision number from another history than that of the peer, whose cluster id
    /// is <paramref name="peerClusterId"/>. That happens if the data directory was emptied but the file was kept. The
    /// number would keep the node from applying the cluster's revision, which may be lower.
    /// </summary>
    private bool HasForeignRevision(ulong peerClusterId)
    {
        var hasRevisionButNoCluster = context is { Cluster: null, Revision: > 0 };
        return !_hasDroppedRevision && hasRevisionButNoCluster
            && _startEvent.HasLeftoverClusterFile && _startEvent.IsEvidenceForeignTo(peerClusterId);
    }

    /// <summary>
    /// Writes the cluster id and generation beside the cluster file if they have changed. Logs an error if the node has
    /// moved from another cluster into a newly founded one.
    /// </summary>
    private void UpdateEvidence(ClusterIdentity cluster, Effects effects)
    {
        var previousClusterId = _startEvent.Evidence.Cluster;
        var evidence = new Evidence(cluster.Id, context.GenerationNumber);
        if (evidence == _startEvent.Evidence) return;
        _evidenceWriter.StartWrite(evidence, dropsRevision: false, effects);
        // IsOriginal means that the cluster got its id when it was founded. An id of zero means no earlier cluster.
        var wasInOtherCluster = previousClusterId != 0 && previousClusterId != cluster.Id;
        if (cluster.IsOriginal && wasInOtherCluster)
            effects.Raise(new RevisionProgress(
                $"this node was in cluster {ClusterIdentity.FormatId(previousClusterId)}, and is now in cluster "
                + $"{ClusterIdentity.FormatId(cluster.Id)}, which was founded on empty data directories; 'ocf cluster "
                + "restore' brings back a backup of the former", IsError: true));
    }

    /// <summary>
    /// Returns this node's role in a newer generation, or null to ignore that generation. A founder supplies the
    /// generation's initial state, a joiner has no history of its own, and any other node stands down. A restore does
    /// not affect a node that has history or quorum, so that a mistaken restore on one node cannot stop a running
    /// cluster.
    /// </summary>
    private GenerationRole? ChooseRoleIn(ClusterGeneration next)
    {
        if (context.Generation?.Role == GenerationRole.StoodDown) return null;
        // A recovery lists the nodes that it gives up in Lost. A restore gives up none.
        var isRestore = next.Lost.IsEmpty;
        if (isRestore && (_hasHistory || context.IsQuorate)) return null;
        if (!_hasHistory) return GenerationRole.Joiner;
        if (!isRestore && WasStillEmptyAt(next)) return GenerationRole.Joiner;
        // The new generation continues this node's state if it was recovered from this node's generation. The same
        // holds if both generations stem from one recovery command, which gave them different numbers on two survivors.
        var continuesOwnState =
            next.Parent == context.GenerationNumber || next.IsFromSameRecoveryAs(context.Generation);
        var isFounder = next.Founders.Contains(context.Self) && continuesOwnState;
        return isFounder ? GenerationRole.Founder : GenerationRole.StoodDown;
    }

    /// <summary>
    /// Whether this node was present at the recovery with a store that began empty and has not caught up. It may have
    /// had quorum for a moment, but has no history to keep (scenario <c>an-empty-member-joins-a-recovery</c>).
    /// </summary>
    private bool WasStillEmptyAt(ClusterGeneration recovery)
    {
        var hasStartedEmpty = _startEvent.History is not { IsNew: false };
        var isStillNewcomer = !context.IsQuorate && context.View?.Newcomers.Contains(context.Self) == true;
        return hasStartedEmpty && isStillNewcomer && !(recovery.Founders | recovery.Lost).Contains(context.Self);
    }

    /// <summary>Stores the generation with this node's role in it, and ends this incarnation.</summary>
    private void EnterGeneration(ClusterGeneration next, GenerationRole role, Effects effects)
    {
        // Omit the fields of a protocol level that this node does not support.
        if (!_startEvent.Speaks.Contains(FeatureLevel.Ancestry)) next = next with { Ancestors = [], Date = 0 };
        effects.Write(new GenerationRecord(next with { Role = role }));
        EndIncarnation(
            role == GenerationRole.StoodDown
                ? "stands down, because the cluster was recovered without it"
                : "joins a cluster that was recovered or restored",
            effects);
    }

    /// <summary>
    /// Gives way to the history that other nodes run. A node that joined a generation with an empty store has nothing
    /// to keep, so it switches to that history. Any other member writes a <c>YieldRecord</c> and stands down. Below
    /// protocol level <see cref="FeatureLevel.Identity"/> such a member does nothing, because its store must stay
    /// readable by an older release, which does not know that record.
    /// </summary>
    private void YieldToRival(Effects effects)
    {
        var isEmptyJoiner =
            !_hasHistory && context.Cluster is null && context.Generation?.Role == GenerationRole.Joiner;
        if (isEmptyJoiner)
        {
            if (context.Rivals.Generation is { } servedGeneration)
            {
                EnterGeneration(servedGeneration, GenerationRole.Joiner, effects);
                return;
            }

            // The rivals were never recovered or restored, so their nodes have no generation record.
            effects.Delete(new RecordRange(GenerationRecord.Wire.Tag, First: 0, Last: 0));
            EndIncarnation("joins the cluster that runs, instead of one that was restored", effects);
        }
        else if (Math.Max(_startEvent.Level, context.Level) >= FeatureLevel.Identity && !context.IsRemote)
        {
            effects.Write(new YieldRecord(context.GenerationNumber, context.Rivals.Serving));
            EndIncarnation("stands down, because other nodes run the cluster with an unrelated history", effects);
        }
    }

    /// <summary>
    /// Ends this incarnation once the decision is durable. The message to itself arrives only after the writes that
    /// precede it are on disk.
    /// </summary>
    private void EndIncarnation(string reason, Effects effects)
    {
        _restartReason = reason;
        effects.Send(context.Self, new GenerationStored());
    }
}
