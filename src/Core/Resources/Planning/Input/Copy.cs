using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>The state of one resource on one node, as the planner sees it.</summary>
internal enum CopyState : byte
{
    Stopped,
    Unknown,
    Started,
    Promoted,

    /// <summary>The copy must be stopped, and may then start again.</summary>
    Broken,

    /// <summary>Like <see cref="Broken"/>, but the copy may be promoted, so it is demoted first.</summary>
    BrokenPrimary,

    /// <summary>Only the promoted role has failed (<c>on-fail: demote</c>).</summary>
    BrokenRole,

    /// <summary>The copy has failed, and is left alone until an operator cleans up (<c>on-fail: block</c>).</summary>
    Blocked,

    /// <summary>The copy could not be stopped, and its node is not going to be fenced.</summary>
    StopFailed,

    /// <summary>The copy only needs a stop, while the resource keeps running on the peer node.</summary>
    Leftover,

    /// <summary>The resource has left by a live migration, and has yet to arrive on the peer node.</summary>
    Departed,
}

/// <summary>
/// The planner's input about one resource on one node. The planner calls this a copy, for any kind of resource and not
/// only a database. An action under way counts as not yet done. The action is therefore planned again and its
/// dependents wait, so nothing has to be aborted if the situation changes meanwhile.
/// <paramref name="Peer"/> is the other node of a leftover or of a live migration.
/// </summary>
internal readonly record struct Copy(CopyState State, NodeId Peer = default)
{
    /// <summary>Why the node wants this copy stopped.</summary>
    public ReasonKind StopReason { get; init; }

    public int? PromotionScore { get; init; }

    public bool IsPromoted => State is CopyState.Promoted or CopyState.BrokenPrimary or CopyState.BrokenRole;

    /// <summary>Whether the copy has failed, other than by a failed stop.</summary>
    public bool IsBroken =>
        State is CopyState.Broken or CopyState.BrokenPrimary or CopyState.BrokenRole or CopyState.Blocked;

    /// <summary>Returns this copy marked for a restart, because a resource that it needs has been deleted.</summary>
    /// <param name="isPromotedRoleOnly">Only the promoted role needed the deleted resource.</param>
    public Copy WithRestart(bool isPromotedRoleOnly) => (State, isPromotedRoleOnly) switch
    {
        (CopyState.Started, false) => this with { State = CopyState.Broken, StopReason = ReasonKind.LostPrerequisite },
        (CopyState.Promoted, _) => this with
        {
            State = isPromotedRoleOnly ? CopyState.BrokenRole : CopyState.BrokenPrimary,
            StopReason = ReasonKind.LostPrerequisite,
        },
        _ => this,
    };

    /// <summary>Derives the copy from the status that a member has reported.</summary>
    public static Copy FromMemberStatus(in Situation situation, Resource resource, NodeId node, bool willBeFenced)
    {
        var status = situation.Table[node, resource.Index];
        // Demands is the recovery that the instance's failures or a requested restart need; Ignore if there is none.
        Copy copy = (status.State, status.Demands) switch
        {
            (ResourceState.Unknown, _) => new(CopyState.Unknown),
            (ResourceState.Stopped or ResourceState.Starting, _) => new(CopyState.Stopped),
            (ResourceState.Failed or ResourceState.Demoting, not OnFail.Block) when status.IsFailedPrimary =>
                new(CopyState.BrokenPrimary),
            (ResourceState.Started, OnFail.Restart) => new(CopyState.Broken),
            (ResourceState.Promoted, OnFail.Restart) => new(CopyState.BrokenPrimary),
            (ResourceState.Promoted, OnFail.Demote) => new(CopyState.BrokenRole),
            (ResourceState.Started or ResourceState.Promoting or ResourceState.Departing, _) => new(CopyState.Started),
            (ResourceState.Promoted or ResourceState.Demoting, _) => new(CopyState.Promoted),
            // In a live migration, the source is Departing and then Departed, while the target is Expected.
            (ResourceState.Expected, _) =>
                new(IsMigrationPending(situation, resource) ? CopyState.Stopped : CopyState.Unknown),
            (ResourceState.Departed, _) when FindMigrationTargets(situation, resource) is { IsEmpty: false } target =>
                new(CopyState.Departed, target.Lowest),
            // A resource that cannot be stopped ends when its node is fenced.
            (ResourceState.StopFailed, _) => new(willBeFenced ? CopyState.Broken : CopyState.StopFailed),
            (ResourceState.Failed, OnFail.Block) => new(CopyState.Blocked),
            _ => ClassifyFailedOrStopping(situation, resource),
        };
        return copy with
        {
            StopReason = GetStopReason(status, copy.State),
            PromotionScore = GetPromotionScore(situation, resource, node, status.State),
        };
    }

    private static ReasonKind GetStopReason(in ResourceStatus status, CopyState state)
    {
        var demandsMoreThanRestart = status.Demands is not (OnFail.Ignore or OnFail.Restart);
        if (status.State == ResourceState.Failed || demandsMoreThanRestart || state == CopyState.BrokenRole)
            return ReasonKind.Failed;
        if (status.Demands != OnFail.Restart) return ReasonKind.None;
        // An outdated instance runs with another agent or other parameters than are configured now.
        return status.IsOutdated ? ReasonKind.Redefined : ReasonKind.Restart;
    }

    /// <summary>Derives the copy from the last report of a node whose daemon has detached.</summary>
    public static Copy FromDetachedNode(DetachedNodes detached, Resource resource, NodeId node)
    {
        var lastState = detached.StateOf(node, resource.Id);
        var state = CopyState.Stopped;
        if (lastState == ResourceState.Promoted && resource.IsPromotable) state = CopyState.Promoted;
        else if (detached.IsActiveOn(node, resource.Id)) state = CopyState.Started;
        return new(state)
        {
            PromotionScore = resource.IsPromotable ? StaleStatePolicy.GetRoleKeepingScore(lastState) : null,
        };
    }

    /// <summary>
    /// Returns the promotion score that counts for the instance; null if it has none. A score that cannot be trusted is
    /// replaced by a role-keeping one: plus infinity for a primary, and minus infinity for any other instance.
    /// </summary>
    private static int? GetPromotionScore(in Situation situation, Resource resource, NodeId node, ResourceState state)
    {
        if (!resource.IsPromotable) return null;
        // A score is suspect if its instance has failed, or if the replicated log has not committed a newer score in
        // time. While the resource has as many primaries as it may have, a suspect score is not trusted. Otherwise a
        // healthy primary could be displaced by a replica that has promoted itself, or by an outdated score.
        var status = situation.Table[node, resource.Index];
        var isFailing = status.FailCount > 0 && (state is ResourceState.Failed or ResourceState.Stopping);
        var isScoreSuspect = status.HasOverdueScore || status.IsFailedPrimary || isFailing;
        var mayDisplacePrimary = isScoreSuspect
            && situation.Table.In(resource.Index, ResourceState.Promoted).Count >= resource.MaxPromoted;
        // The scores are stored in the replicated state. So a score is not trusted either if that state may be outdated
        // on the planning node (IsStale), or on the instance's node (CatchingUp).
        var mustKeepRole = situation.IsStale || situation.CatchingUp.Contains(node) || mayDisplacePrimary;
        var score = mustKeepRole
            ? StaleStatePolicy.GetRoleKeepingScore(state)
            : situation.GetPromotionScore(resource.Index, node);
        // An inactive instance has no score, because its last score belongs to a run that has ended. The exception is
        // minus infinity, which forbids a promotion. If that were dropped, the planner might demote the primary in
        // favour of this instance, which then could not take over.
        var isInactive = state is ResourceState.Unknown or ResourceState.Stopped or ResourceState.Starting;
        if (isInactive && score != Score.MinusInfinity) return null;
        return score;
    }

    /// <summary>Classifies a copy that has failed or is stopping.</summary>
    /// <remarks>
    /// Such a copy is normally <see cref="CopyState.Broken"/>. The exception is a resource that is no clone and runs on
    /// exactly one other node. Say that a probe has failed on n1, while the resource runs on n2:
    /// <list type="bullet">
    /// <item>If n2's copy is healthy, it must not be interrupted. So n1's copy is only a leftover.</item>
    /// <item>
    /// If n2's copy is broken too, n1's copy counts as started. The planner then sees the resource active twice, and
    /// stops both copies before it starts one.
    /// </item>
    /// </list>
    /// </remarks>
    private static Copy ClassifyFailedOrStopping(in Situation situation, Resource resource)
    {
        var running = situation.Table.RunningOn(resource.Index) & situation.Members;
        if (resource.CloneOptions is not null || running.Count != 1) return new(CopyState.Broken);
        var runningCopy = FromMemberStatus(situation, resource, running.Lowest, willBeFenced: false);
        return runningCopy.IsBroken ? new(CopyState.Started) : new(CopyState.Leftover, running.Lowest);
    }

    /// <summary>Whether a live migration may still be heading for the node that expects the resource.</summary>
    private static bool IsMigrationPending(in Situation situation, Resource resource)
    {
        var table = situation.Table;
        Invariant.That(!table.In(resource.Index, ResourceState.Expected).IsEmpty);
        var sources = table.In(resource.Index, ResourceState.Started)
            | table.In(resource.Index, ResourceState.Departing) | table.In(resource.Index, ResourceState.Departed);
        return sources.Overlaps(situation.Members);
    }

    /// <summary>
    /// Returns the target of a migration that has left its source. Empty if the resource already runs on as many nodes
    /// as it may, because the migration is then over. Also empty if the source or the target is ambiguous.
    /// </summary>
    public static NodeSet FindMigrationTargets(in Situation situation, Resource resource)
    {
        var table = situation.Table;
        var index = resource.Index;
        var sources = table.In(index, ResourceState.Departed) & situation.Members;
        var running = table.In(index, ResourceState.Started) | table.In(index, ResourceState.Departing);
        Invariant.That(!sources.IsEmpty);
        if (sources.Count > 1 || (running & situation.Members).Count >= resource.MaxActive) return NodeSet.Empty;
        var expecting = situation.Members & table.In(index, ResourceState.Expected);
        // A node that was down may still expect an earlier migration, and no report says where this one went.
        if (expecting.Count > 1) return NodeSet.Empty;

        // The target is the node that expects the resource, or that is already starting it. For a clone, a starting
        // node may be starting another instance, so starting nodes count only if no node expects the resource.
        if (resource.CloneOptions is not null && !expecting.IsEmpty) return expecting;
        var starting = situation.Members & table.In(index, ResourceState.Starting);
        return expecting | starting;
    }
}
