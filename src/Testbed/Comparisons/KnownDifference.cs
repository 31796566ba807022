using static Ocf.Cli.DifferenceKind;

namespace Ocf.Cli;

/// <summary>
/// An accepted difference between Ocf and Pacemaker, which <c>docs/reference/pacemaker-differences.md</c> lists and
/// explains under this name. Each predicate checks both the direction of the difference and its circumstances, so that
/// a bug cannot be mistaken for it.
/// </summary>
/// <remarks>
/// A predicate gets one difference and the phase in which it occurred. The difference's <c>Pacemaker</c> and <c>Ocf</c>
/// describe what that stack did, such as <c>stop start</c>, and are empty if it did nothing. A "user" is a resource
/// that is ordered after another one, its "provider".
/// </remarks>
internal sealed record KnownDifference(string Name, Func<Difference, ComparedPhase, bool> Matches)
{
    public static IReadOnlyList<KnownDifference> All { get; } =
    [
        new("stops-before-fencing", StopsBeforeFencing),
        new("stops-without-quorum", StopsWithoutQuorum),
        new("frozen-partition", IsRestartInFrozenPartition),
        new("failed-transition", IsAfterFailedTransition),
        new("blocked-user", IsHeldByBlockedUser),
        new("behind-failed", IsBehindFailedProvider),
        new("whole-group", IsWholeGroupStopped),
        new("moved-by-hand", IsSecondCopyAfterManualMove),
        new("adoption", IsRestartAfterRename),
        new("former-definition", HasPreviousDefinition),
        new("deleted-prerequisite", IsRestartForDeletedProvider),
        new("surplus-instance", IsForSurplusInstance),
        new("behind-unmanaged", IsStopAfterUnmanagedProvider),
        new("clone-restart", (it, phase) => IsRestartOnlyOnOcf(it) && FollowsNewInstance(it, phase)),
        new("restart-for-probe", IsRestartForProbe),
        new("provisional-primary", IsForProvisionalPrimary),
        new("early-promotion", IsForEarlyPromotion),
        new("far-user", IsRestartForRemotePrimary),
        new("demotes-first", (it, _) => it is { Kind: Actions, Pacemaker: "promote", Ocf: "demote promote" }),
        new("keeps-monitoring", IsMonitorLostAfterRepromotion),
        new("more-probes", (it, _) => it is { Kind: Probes, Pacemaker: "" }),
        new("cleanup-keeps-state", IsProbeAfterCleanup),
        new("stricter-order", (it, _) => it is { Kind: Order, Ocf: Difference.Waits }),
        new("interleaved-order", IsOrderOfInterleavedClones),
        new("overlapping-starts", IsOverlapWithinClone),
        new("other-instance", IsStopOrderInCloneRestart),
        new("order-across-partitions", IsOrderAcrossPartitions),
        new("lost-instance", IsNotificationOfLostInstance),
        new("stops-during-fencing", IsStoppedBeforePeerWasFenced),
        new("failed-instance", IsNotificationToFailedInstance),
        new("separate-rounds", IsNotificationMissedWhileStopped),
        new("repeated-announcement", IsRepeatedPreStart),
        new("start-not-needed", IsPreStartOfRunningInstance),
        new("abandoned-restart", IsForAbandonedRestart),
        .. KnownVariables.All,
    ];

    /// <summary>Returns the name of the first known difference that matches, or null if none does.</summary>
    public static string? NameOf(Difference difference, ComparedPhase phase) =>
        All.FirstOrDefault(known => known.Matches(difference, phase))?.Name;

    private static bool IsRestartOnlyOnOcf(Difference it) => it is { Kind: Actions, Pacemaker: "", Ocf: "stop start" };

    /// <summary>Matches a restart that only Pacemaker makes in a frozen partition without quorum.</summary>
    private static bool IsRestartInFrozenPartition(Difference it, ComparedPhase phase) =>
        it is { Kind: Placement or Actions, Ocf: "" }
        && phase.After.Cluster.Properties.NoQuorumPolicy == Configuration.NoQuorumPolicy.Freeze
        && !phase.HasQuorum(it.Node)
        && phase.Pacemaker.Restarts(it.Resource, it.Node);

    /// <summary>Matches a resource that is active on Ocf, in a phase in which Pacemaker's transition failed.</summary>
    private static bool IsAfterFailedTransition(Difference it, ComparedPhase phase) =>
        it.Kind is Placement or Actions
        && phase.Pacemaker.Views.Any(view => view.HasGivenUp)
        && phase.Ocf.After.Any(each => each.Resource == it.Resource);

    /// <summary>Matches the second copy that Pacemaker starts of a resource that was moved by hand.</summary>
    private static bool IsSecondCopyAfterManualMove(Difference it, ComparedPhase phase) =>
        it.Kind is Placement or Actions or Monitors
        && phase.After[it.Resource] is { CloneOptions: null }
        && !phase.Ocf.Touches(it.Resource)
        && phase.Pacemaker.CopiesOf(it.Resource) == 2
        && phase.Ocf.CopiesOf(it.Resource) == 1;

    /// <summary>Matches Pacemaker's restart of a renamed resource and its users, which Ocf keeps running.</summary>
    private static bool IsRestartAfterRename(Difference it, ComparedPhase phase)
    {
        if (it is not { Kind: Actions or Probes, Ocf: "" }) return false;
        return phase.Ocf.After.Any(each =>
            IsRenamed(each.Resource)
            && !phase.Ocf.Touches(each.Resource)
            && phase.After.Follows(it.Resource, each.Resource));

        bool IsRenamed(string id) => phase.Before[id] is { } previous && phase.After[id]?.Id != previous.Id;
    }

    /// <summary>Matches Ocf's restart of a resource whose provider was deleted from the configuration.</summary>
    private static bool IsRestartForDeletedProvider(Difference it, ComparedPhase phase) =>
        IsRestartOnlyOnOcf(it)
        && phase.Ocf.Actions.Any(call =>
            call.Action == "stop"
            && phase.After[call.Resource] is null
            && phase.Before.Follows(it.Resource, call.Resource));

    /// <summary>Matches a user of an unmanaged resource that Pacemaker leaves stopped and Ocf keeps running.</summary>
    private static bool IsStopAfterUnmanagedProvider(Difference it, ComparedPhase phase)
    {
        if (phase.Verb != "unmanage" || phase.Ocf.Touches(it.Resource)) return false;
        var isStoppedOnPacemaker = it is { Kind: Placement, Pacemaker: "" } or { Kind: Actions, Pacemaker: "stop" };
        return isStoppedOnPacemaker && phase.Ocf.After.Any(provider =>
            !phase.Pacemaker.Touches(provider.Resource) && phase.After.Follows(it.Resource, provider.Resource));
    }

    /// <summary>Matches an extra restart by Pacemaker, which has probed the resource or one of its providers.</summary>
    private static bool IsRestartForProbe(Difference it, ComparedPhase phase) =>
        it.Kind == Actions
        && it.Pacemaker == $"stop start {it.Ocf}".Trim()
        && phase.Pacemaker.Calls.Any(call => call.Action == "probe" && phase.After.Follows(it.Resource, call.Resource));

    /// <summary>Matches Ocf's restart of a resource that is ordered after a failed primary on another node.</summary>
    private static bool IsRestartForRemotePrimary(Difference it, ComparedPhase phase) =>
        IsRestartOnlyOnOcf(it)
        && phase.Ocf.Before.Any(primary =>
            primary.IsPromoted
            && primary.Node != it.Node
            && primary.Resource != it.Resource
            && phase.After.Follows(it.Resource, primary.Resource)
            && phase.Ocf.HasFailed(primary.Resource, primary.Node));

    /// <summary>Matches a primary that Pacemaker has promoted again, and then no longer monitors.</summary>
    private static bool IsMonitorLostAfterRepromotion(Difference it, ComparedPhase phase) =>
        it is { Kind: Monitors, Pacemaker: "" }
        && phase.Pacemaker.Before.Contains(new(it.Resource, it.Node, IsPromoted: true))
        && phase.Pacemaker.CallsOf(it.Resource, it.Node, "promote").Any();

    /// <summary>Matches Pacemaker's probe, at a cleanup, of an instance that had failed and runs again.</summary>
    private static bool IsProbeAfterCleanup(Difference it, ComparedPhase phase) =>
        it is { Kind: Probes, Ocf: "" }
        && phase.Verb == "config"
        && phase.Ocf.HasFailedBefore(it.Resource, it.Node)
        && phase.Ocf.Before.Any(each => (each.Resource, each.Node) == (it.Resource, it.Node));

    /// <summary>Matches an order between interleaved clones across nodes. Ocf waits only on the same node.</summary>
    private static bool IsOrderOfInterleavedClones(Difference it, ComparedPhase phase) =>
        it is { Kind: Order, First: { } first }
        && first.Node != it.Node
        && first.Resource != it.Resource
        && AreInterleaved(first.Resource, it, phase);

    /// <summary>Matches overlapping actions on two instances of a clone without <c>notify</c>.</summary>
    private static bool IsOverlapWithinClone(Difference it, ComparedPhase phase) =>
        it is { Kind: Order, First: { } first }
        && first.Resource == it.Resource
        && phase.After[it.Resource]?.CloneOptions is { Notifies: false }
        && (first.Action, it.Action) is ("start", "promote") or ("stop" or "demote", "start");

    /// <summary>Matches a restarting clone instance that does not wait for its user on another node to stop.</summary>
    private static bool IsStopOrderInCloneRestart(Difference it, ComparedPhase phase) =>
        it is { Kind: Order, Action: "stop", First: { Action: "stop" } user }
        && user.Node != it.Node
        && phase.Before[it.Resource]?.CloneOptions is not null
        && phase.Ocf.Restarts(it.Resource, it.Node)
        && phase.Ocf.Restarts(it.Resource, user.Node);

    /// <summary>Matches the accidental order of a stop or demotion and an action in another partition.</summary>
    private static bool IsOrderAcrossPartitions(Difference it, ComparedPhase phase) =>
        it is { Kind: Order, First: { } first }
        && Dependencies.IsDown(it.Action)
        && phase.AreApart(first.Node, it.Node);

    /// <summary>
    /// Matches notifications of the demotion or stop of a lost node's instance. It does not match a <c>post-stop</c>
    /// that is missing on a node with quorum, because Ocf must send that one.
    /// </summary>
    private static bool IsNotificationOfLostInstance(Difference it, ComparedPhase phase) =>
        it is { Kind: Notifications, Action: "demote" or "stop" }
        && phase.AreApart(it.Peer, it.Node)
        && !(it is { Action: "stop", Pacemaker: "post" } && phase.HasQuorum(it.Node));

    /// <summary>Matches a <c>post-stop</c> that an instance missed because Ocf stopped it before the fencing.</summary>
    private static bool IsStoppedBeforePeerWasFenced(Difference it, ComparedPhase phase) =>
        it is { Kind: Notifications, Action: "stop", Pacemaker: "post" }
        && phase.Ocf.CallsOf(it.Resource, it.Node, "stop").Any(stop =>
            phase.Ocf.Fencings.Any(fencing => fencing.Subject == it.Peer && stop.Begin < fencing.At));

    /// <summary>Matches the <c>post</c> notifications that only Pacemaker sends to a failed instance.</summary>
    private static bool IsNotificationToFailedInstance(Difference it, ComparedPhase phase) =>
        it is { Kind: Notifications, Ocf: "", Pacemaker: "post", Action: "demote" or "promote" }
        && phase.Ocf.HasFailed(it.Resource, it.Node);

    /// <summary>Matches a notification that an instance missed because the instances changed in turns.</summary>
    private static bool IsNotificationMissedWhileStopped(Difference it, ComparedPhase phase)
    {
        if (it is not { Kind: Notifications, Action: "start" or "stop" } || it.Peer == it.Node) return false;
        var silentStack = it.Ocf == "" ? phase.Ocf : phase.Pacemaker;
        return WasStopped(it, silentStack);
    }

    /// <summary>Matches a <c>pre-start</c> of Ocf that names an instance which started in an earlier turn.</summary>
    private static bool IsRepeatedPreStart(Difference it, ComparedPhase phase) =>
        it is { Kind: Notifications, Action: "start", Ocf: "pre" }
        && phase.Ocf.CallsOf(it.Resource, it.Peer, "start").Any(done => phase.Ocf.Actions.Any(
            later => (later.Resource, later.Action) == (it.Resource, "start") && later.Begin > done.End));

    /// <summary>Matches Pacemaker's <c>pre-start</c> for an instance that its probe then finds running.</summary>
    private static bool IsPreStartOfRunningInstance(Difference it, ComparedPhase phase) =>
        it is { Kind: Notifications, Action: "start", Pacemaker: "pre" }
        && phase.Pacemaker.CallsOf(it.Resource, it.Peer, "probe").Any()
        && !phase.Pacemaker.Touches(it.Resource);

    private static bool OnlyEnds(Reaction side, Difference it) =>
        side.ActionsOf(it.Resource, it.Node).All(call => Dependencies.IsDown(call.Action));

    /// <summary>
    /// Returns whether the resource is a clone without <c>interleave</c> that is ordered after another clone, of which
    /// an instance has started on another node.
    /// </summary>
    private static bool FollowsNewInstance(Difference it, ComparedPhase phase) =>
        phase.After[it.Resource]?.CloneOptions is { IsInterleaved: false }
        && phase.Ocf.Actions.Any(first => first.Action == "start" && first.Node != it.Node
            && phase.After[first.Resource]?.CloneOptions is not null
            && first.Resource != it.Resource && phase.After.Follows(it.Resource, first.Resource));

    /// <summary>Matches the <c>pre</c> notifications of a clone restart that neither stack then carries out.</summary>
    private static bool IsForAbandonedRestart(Difference it, ComparedPhase phase) =>
        it is { Kind: Notifications } and ({ Action: "stop", Pacemaker: "pre" } or { Action: "start", Ocf: "pre" })
        && !phase.Pacemaker.ActionsOf(it.Resource, it.Peer).Any() && !phase.Ocf.ActionsOf(it.Resource, it.Peer).Any()
        && FollowsNewInstance(it, phase);

    /// <summary>
    /// Matches stops on a node that both stacks fence. How far an isolated node gets depends on when it loses power.
    /// </summary>
    private static bool StopsBeforeFencing(Difference it, ComparedPhase phase) =>
        it.Kind is Actions or Notifications && phase.Pacemaker.Fences(it.Node) && phase.Ocf.Fences(it.Node)
        && OnlyEnds(phase.Pacemaker, it) && OnlyEnds(phase.Ocf, it)
        && !phase.Ocf.ActionsOf(it.Resource, it.Node).Any(call => call.ExitCode > 0);

    /// <summary>Matches a resource whose user was on another node, and which only Ocf stops without quorum.</summary>
    private static bool StopsWithoutQuorum(Difference it, ComparedPhase phase) =>
        it.Kind is Placement or Actions && !phase.HasQuorum(it.Node)
        && phase.Ocf.ActionsOf(it.Resource, it.Node).Any() && OnlyEnds(phase.Ocf, it)
        && !phase.Pacemaker.ActionsOf(it.Resource, it.Node).Any()
        && phase.After.Cluster.Properties.NoQuorumPolicy != Configuration.NoQuorumPolicy.Freeze
        && phase.Ocf.Before.Any(user => user.Node != it.Node && user.Resource != it.Resource
            && phase.Before.Follows(user.Resource, it.Resource));

    /// <summary>
    /// Matches a resource that Ocf left alone because it, or one that depends on it, has failed and cannot stop.
    /// </summary>
    private static bool IsHeldByBlockedUser(Difference it, ComparedPhase phase) =>
        it.Kind is Placement or Actions or Monitors && !phase.Ocf.ActionsOf(it.Resource, it.Node).Any()
        && phase.Ocf.After.Any(user => phase.After.Follows(user.Resource, it.Resource)
            && (it.Kind == Monitors) == (user.Resource == it.Resource)
            && phase.Ocf.LastCallOf(user) is { ExitCode: not (0 or Resources.AgentVerdict.RunningPromoted) } last
            && (last.Action == "stop" || phase.After[user.Resource]?.OnFail.Monitor == Resources.OnFail.Block));

    /// <summary>
    /// Matches when Ocf has left an instance as it was after its monitor failed. Ocf then neither monitors the instance
    /// nor starts the resources that depend on it.
    /// </summary>
    private static bool IsBehindFailedProvider(Difference it, ComparedPhase phase) =>
        it is { Kind: Placement or Actions or Monitors, Ocf: "" } && !phase.Ocf.Touches(it.Resource)
        && phase.Ocf.After.Any(provider => phase.After.Follows(it.Resource, provider.Resource)
            && (it.Kind == Monitors) == (provider.Resource == it.Resource)
            && !phase.Pacemaker.Touches(provider.Resource)
            && phase.Ocf.LastCallOf(provider) is
                { Action: "monitor", ExitCode: not (0 or Resources.AgentVerdict.RunningPromoted) });

    /// <summary>
    /// Matches differences that come from a changed or deleted resource definition. An agent that is called without
    /// parameters cannot name its resource, so the resource may be empty.
    /// </summary>
    private static bool HasPreviousDefinition(Difference it, ComparedPhase phase)
    {
        if (phase.After[it.Resource] is not { } now)
        {
            // The resource was deleted, or the agent could not name it.
            return it is { Kind: Actions, Resource: "", Ocf: "" }
                or { Kind: Actions, Pacemaker: "stop", Ocf: "demote stop" }
                or { Kind: DifferenceKind.Environment or Notifications, Pacemaker: "" };
        }

        // Pacemaker demotes with the new parameters, so the agent reports "not running" (exit code 7).
        return it.Kind == Actions
            && it.Pacemaker.Replace("demote(7)", "demote", StringComparison.Ordinal) == it.Ocf
            && phase.Before[it.Resource]?.Parameters.SequenceEqual(now.Parameters) == false;
    }

    /// <summary>Matches when the stacks stop different instances after <c>clone-max</c> was lowered.</summary>
    private static bool IsForSurplusInstance(Difference it, ComparedPhase phase) =>
        it.Kind is Placement or Actions
        && phase.Pacemaker.CopiesOf(it.Resource) == phase.Ocf.CopiesOf(it.Resource)
        && phase.Ocf.Actions.All(call => call.Action == "stop")
        && phase.Ocf.Actions.Any(call => phase.After.Depends(it.Resource, call.Resource)
            && phase.After[call.Resource]?.CloneOptions?.Max < phase.Before[call.Resource]?.CloneOptions?.Max);

    /// <summary>
    /// Returns whether the instance that missed a notification was not running at that time, because it underwent the
    /// same action.
    /// </summary>
    private static bool WasStopped(Difference it, Reaction side)
    {
        // Only one stack sent the notification, so the concatenation is its type: "pre" or "post".
        var type = it.Pacemaker + it.Ocf;
        return side.CallsOf(it.Resource, it.Node, it.Action).Any(own =>
            side.CallsOf(it.Resource, it.Peer, it.Action).Any(peer => (type, it.Action) switch
            {
                ("pre", "start") => own.End > peer.Begin,
                ("post", "start") => own.Begin > peer.End,
                ("pre", _) => own.End < peer.Begin,
                _ => own.Begin < peer.End,
            }));
    }

    /// <summary>Matches a group member that only Ocf stops, because a later member has failed on all nodes.</summary>
    private static bool IsWholeGroupStopped(Difference it, ComparedPhase phase)
    {
        var runsOnlyOnPacemaker =
            it is { Kind: Placement, Ocf: "" } || (it.Kind == Actions && it.Pacemaker == $"{it.Ocf} start".Trim());
        return runsOnlyOnPacemaker && phase.After.MembersBehind(it.Resource).Any(member =>
            phase.After.Cluster.Names.All(node => phase.Ocf.HasFailed(member, node)));
    }

    /// <summary>
    /// Matches effects of a provisional choice of primary: a starting instance has no promotion score yet, so a stack
    /// plans as if it would not be promoted.
    /// </summary>
    private static bool IsForProvisionalPrimary(Difference it, ComparedPhase phase)
    {
        var isClusterStart = phase.Line == 0;
        var isChangedOnlyByPacemaker = it.Kind is Actions or Placement
            && !phase.Ocf.Touches(it.Resource)
            && phase.Pacemaker.CopiesOf(it.Resource) == 1
            && phase.Ocf.CopiesOf(it.Resource) == 1;
        var isUndoneFirstStart =
            isClusterStart && it is { Kind: Actions, Pacemaker: "start stop" or "", Ocf: "start stop" or "" };
        if (!isChangedOnlyByPacemaker && !isUndoneFirstStart) return false;

        return phase.Pacemaker.After.Any(primary =>
            primary.IsPromoted
            && phase.Pacemaker.CallsOf(primary.Resource, primary.Node, "start").Any()
            && (primary.Node != it.Node || isClusterStart)
            && phase.After.Depends(it.Resource, primary.Resource));
    }

    /// <summary>
    /// Matches when only Ocf promoted a replica on this node, before the instance that later took over had started.
    /// </summary>
    private static bool IsForEarlyPromotion(Difference it, ComparedPhase phase) =>
        it.Kind == Actions
        && (it.Ocf == $"{it.Pacemaker} promote demote".Trim() || it is { Pacemaker: "", Ocf: "start stop" })
        && phase.Ocf.After.Any(primary => primary.IsPromoted && phase.After.Depends(it.Resource, primary.Resource)
            && phase.After[primary.Resource]?.CloneOptions is { Notifies: false }
            && !phase.Pacemaker.CallsOf(primary.Resource, it.Node, "promote").Any()
            && phase.Ocf.CallsOf(primary.Resource, it.Node, "promote").Any()
            && phase.Ocf.CallsOf(primary.Resource, primary.Node, "start").Any());

    /// <summary>Returns whether both resources are clones, and the dependent one has <c>interleave</c> set.</summary>
    private static bool AreInterleaved(string first, Difference then, ComparedPhase phase) =>
        phase.Before[first]?.CloneOptions is { } earlier && phase.Before[then.Resource]?.CloneOptions is { } later
        && (Dependencies.IsDown(then.Action) ? earlier : later).IsInterleaved;
}
