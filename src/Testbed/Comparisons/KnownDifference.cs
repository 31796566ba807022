using Ocf.Cli;
using static Ocf.TestbedCli.DifferenceKind;

namespace Ocf.TestbedCli;

/// <summary>
/// An accepted difference between Ocf and Pacemaker, which <c>docs/reference/pacemaker-differences.md</c> lists and
/// explains under this name. Each predicate checks both the direction of the difference and its circumstances, so that
/// a bug cannot be mistaken for it.
/// </summary>
/// <remarks>
/// <para>
/// A predicate gets one difference and the phase in which it occurred. The difference concerns one instance: its
/// <c>Resource</c> on its <c>Node</c>. Its <c>Pacemaker</c> and <c>Ocf</c> describe what that stack did, and are empty
/// if it did nothing. Their meaning depends on the difference's <c>Kind</c>:
/// </para>
/// <list type="bullet">
/// <item><c>Placement</c>: the instance's final role, <c>started</c> or <c>promoted</c>.</item>
/// <item><c>Actions</c>: the actions in order, with any exit code other than 0, as in <c>stop start(1)</c>.</item>
/// <item><c>Probes</c> and <c>Monitors</c>: not empty for the stack that probed or monitored the instance.</item>
/// <item><c>Order</c>: <c>waits</c> for the stack on which <c>Action</c> waited for the call <c>First</c>.</item>
/// <item>
/// <c>Notifications</c>: <c>pre</c> or <c>post</c> for the stack that notified the instance of <c>Action</c> on the
/// node <c>Peer</c>.
/// </item>
/// </list>
/// <para>
/// A "user" is a resource that is ordered after another one, its "provider". <c>IsOrderedAfter(user, provider)</c>
/// tests this, and is also true if both are the same resource. <c>ConfigBefore[id]</c> and <c>ConfigAfter[id]</c> are
/// null if that configuration lacks the resource, and <c>CloneOptions</c> is null for a resource that is no clone.
/// </para>
/// </remarks>
internal sealed record KnownDifference(string Name, Func<Difference, ComparedPhase, bool> Matches)
{
    public static IReadOnlyList<KnownDifference> All { get; } =
    [
        new("stops-before-fencing", StopsBeforeFencing),
        new("stops-without-quorum", StopsWithoutQuorum),
        new("frozen-partition", IsRestartInFrozenPartition),
        new("failed-transition", IsAfterFailedTransition),
        new("blocked-user", IsLeftAloneForBlockedUser),
        new("behind-failed", IsLeftAloneForFailedProvider),
        new("whole-group", IsWholeGroupStopped),
        new("moved-by-hand", IsSecondCopyAfterManualMove),
        new("adoption", IsRestartAfterRename),
        new("former-definition", IsDueToChangedDefinition),
        new("deleted-prerequisite", IsRestartForDeletedProvider),
        new("surplus-instance", IsForSurplusInstance),
        new("behind-unmanaged", IsStopAfterUnmanagedProvider),
        new("clone-restart", (diff, phase) => IsRestartOnlyOnOcf(diff) && FollowsNewInstance(diff, phase)),
        new("restart-for-probe", IsRestartForProbe),
        new("provisional-primary", IsForProvisionalPrimary),
        new("early-promotion", IsForEarlyPromotion),
        new("far-user", IsRestartForRemotePrimary),
        new("demotes-first", (diff, _) => diff is { Kind: Actions, Pacemaker: "promote", Ocf: "demote promote" }),
        new("keeps-monitoring", IsMonitorLostAfterRepromotion),
        new("more-probes", (diff, _) => diff is { Kind: Probes, Pacemaker: "" }),
        new("cleanup-keeps-state", IsProbeAfterCleanup),
        new("stricter-order", (diff, _) => diff is { Kind: Order, Ocf: Difference.Waits }),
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
    public static string? FindName(Difference difference, ComparedPhase phase) =>
        All.FirstOrDefault(known => known.Matches(difference, phase))?.Name;

    private static bool IsRestartOnlyOnOcf(Difference diff) =>
        diff is { Kind: Actions, Pacemaker: "", Ocf: "stop start" };

    /// <summary>Matches a restart that only Pacemaker makes in a frozen partition without quorum.</summary>
    private static bool IsRestartInFrozenPartition(Difference diff, ComparedPhase phase) =>
        diff is { Kind: Placement or Actions, Ocf: "" }
        && phase.ConfigAfter.Cluster.Properties.NoQuorumPolicy == Configuration.NoQuorumPolicy.Freeze
        && !phase.HasQuorum(diff.Node)
        && phase.Pacemaker.HasRestarted(diff.Resource, diff.Node);

    /// <summary>
    /// Matches a resource that is active on Ocf, in a phase in which Pacemaker gave up its transition, which is its
    /// plan of actions.
    /// </summary>
    private static bool IsAfterFailedTransition(Difference diff, ComparedPhase phase) =>
        diff.Kind is Placement or Actions
        && phase.Pacemaker.Views.Any(view => view.HasGivenUp)
        && phase.Ocf.PlacementAfter.Any(each => each.Resource == diff.Resource);

    /// <summary>Matches the second copy that Pacemaker starts of a resource that was moved by hand.</summary>
    private static bool IsSecondCopyAfterManualMove(Difference diff, ComparedPhase phase) =>
        diff.Kind is Placement or Actions or Monitors
        && phase.ConfigAfter[diff.Resource] is { CloneOptions: null }
        && !phase.Ocf.HasActionsFor(diff.Resource)
        && phase.Pacemaker.CountActiveInstances(diff.Resource) == 2
        && phase.Ocf.CountActiveInstances(diff.Resource) == 1;

    /// <summary>Matches Pacemaker's restart of a renamed resource and its users, which Ocf keeps running.</summary>
    private static bool IsRestartAfterRename(Difference diff, ComparedPhase phase)
    {
        if (diff is not { Kind: Actions or Probes, Ocf: "" }) return false;
        return phase.Ocf.PlacementAfter.Any(each =>
            IsRenamed(each.Resource)
            && !phase.Ocf.HasActionsFor(each.Resource)
            && phase.ConfigAfter.IsOrderedAfter(diff.Resource, each.Resource));

        // A resource keeps its id in the scenario after a rename. Only its id in the configuration changes.
        bool IsRenamed(string id) => phase.ConfigBefore[id] is { } previous && phase.ConfigAfter[id]?.Id != previous.Id;
    }

    /// <summary>Matches Ocf's restart of a resource whose provider was deleted from the configuration.</summary>
    private static bool IsRestartForDeletedProvider(Difference diff, ComparedPhase phase) =>
        IsRestartOnlyOnOcf(diff)
        && phase.Ocf.Actions.Any(call =>
            call.Action == "stop"
            && phase.ConfigAfter[call.Resource] is null
            && phase.ConfigBefore.IsOrderedAfter(diff.Resource, call.Resource));

    /// <summary>Matches a user of an unmanaged resource that Pacemaker leaves stopped and Ocf keeps running.</summary>
    private static bool IsStopAfterUnmanagedProvider(Difference diff, ComparedPhase phase)
    {
        // The verb is that of the scenario step with which the phase began.
        if (phase.Verb != "unmanage" || phase.Ocf.HasActionsFor(diff.Resource)) return false;
        var isStoppedOnPacemaker = diff is { Kind: Placement, Pacemaker: "" } or { Kind: Actions, Pacemaker: "stop" };
        return isStoppedOnPacemaker && phase.Ocf.PlacementAfter.Any(provider =>
            !phase.Pacemaker.HasActionsFor(provider.Resource)
                && phase.ConfigAfter.IsOrderedAfter(diff.Resource, provider.Resource));
    }

    /// <summary>Matches an extra restart by Pacemaker, which has probed the resource or one of its providers.</summary>
    private static bool IsRestartForProbe(Difference diff, ComparedPhase phase) =>
        diff.Kind == Actions
        && diff.Pacemaker == $"stop start {diff.Ocf}".Trim()
        && phase.Pacemaker.Calls
            .Any(call => call.Action == "probe" && phase.ConfigAfter.IsOrderedAfter(diff.Resource, call.Resource));

    /// <summary>Matches Ocf's restart of a resource that is ordered after a failed primary on another node.</summary>
    private static bool IsRestartForRemotePrimary(Difference diff, ComparedPhase phase) =>
        IsRestartOnlyOnOcf(diff)
        && phase.Ocf.PlacementBefore.Any(primary =>
            primary.IsPromoted
            && primary.Node != diff.Node
            && primary.Resource != diff.Resource
            && phase.ConfigAfter.IsOrderedAfter(diff.Resource, primary.Resource)
            && phase.Ocf.HasFailed(primary.Resource, primary.Node));

    /// <summary>Matches a primary that Pacemaker has promoted again, and then no longer monitors.</summary>
    private static bool IsMonitorLostAfterRepromotion(Difference diff, ComparedPhase phase) =>
        diff is { Kind: Monitors, Pacemaker: "" }
        && phase.Pacemaker.PlacementBefore.Contains(new(diff.Resource, diff.Node, IsPromoted: true))
        && phase.Pacemaker.GetCalls(diff.Resource, diff.Node, "promote").Any();

    /// <summary>Matches Pacemaker's probe, at a cleanup, of an instance that had failed and runs again.</summary>
    private static bool IsProbeAfterCleanup(Difference diff, ComparedPhase phase) =>
        diff is { Kind: Probes, Ocf: "" }
        // A scenario writes a cleanup as the step "config: {cleanup: ID}".
        && phase.Verb == "config"
        && phase.Ocf.HasFailedBefore(diff.Resource, diff.Node)
        && phase.Ocf.PlacementBefore.Any(each => (each.Resource, each.Node) == (diff.Resource, diff.Node));

    /// <summary>Matches an order between interleaved clones across nodes. Ocf waits only on the same node.</summary>
    private static bool IsOrderOfInterleavedClones(Difference diff, ComparedPhase phase) =>
        diff is { Kind: Order, First: { } first }
        && first.Node != diff.Node
        && first.Resource != diff.Resource
        && AreInterleaved(first.Resource, diff, phase);

    /// <summary>Matches overlapping actions on two instances of a clone without <c>notify</c>.</summary>
    private static bool IsOverlapWithinClone(Difference diff, ComparedPhase phase) =>
        diff is { Kind: Order, First: { } first }
        && first.Resource == diff.Resource
        && phase.ConfigAfter[diff.Resource]?.CloneOptions is { Notifies: false }
        && (first.Action, diff.Action) is ("start", "promote") or ("stop" or "demote", "start");

    /// <summary>Matches a restarting clone instance that does not wait for its user on another node to stop.</summary>
    private static bool IsStopOrderInCloneRestart(Difference diff, ComparedPhase phase) =>
        diff is { Kind: Order, Action: "stop", First: { Action: "stop" } user }
        && user.Node != diff.Node
        && phase.ConfigBefore[diff.Resource]?.CloneOptions is not null
        && phase.Ocf.HasRestarted(diff.Resource, diff.Node)
        && phase.Ocf.HasRestarted(diff.Resource, user.Node);

    /// <summary>Matches the accidental order of a stop or demotion and an action in another partition.</summary>
    private static bool IsOrderAcrossPartitions(Difference diff, ComparedPhase phase) =>
        diff is { Kind: Order, First: { } first }
        && Dependencies.IsStopOrDemote(diff.Action)
        && phase.AreSeparated(first.Node, diff.Node);

    /// <summary>
    /// Matches notifications of the demotion or stop of a lost node's instance. It does not match a <c>post-stop</c>
    /// that is missing on a node with quorum, because Ocf must send that one.
    /// </summary>
    private static bool IsNotificationOfLostInstance(Difference diff, ComparedPhase phase)
    {
        if (diff is not { Kind: Notifications, Action: "demote" or "stop" }) return false;
        var isRequiredOfOcf = diff is { Action: "stop", Pacemaker: "post" } && phase.HasQuorum(diff.Node);
        return phase.AreSeparated(diff.Peer, diff.Node) && !isRequiredOfOcf;
    }

    /// <summary>Matches a <c>post-stop</c> that an instance missed because Ocf stopped it before the fencing.</summary>
    private static bool IsStoppedBeforePeerWasFenced(Difference diff, ComparedPhase phase) =>
        diff is { Kind: Notifications, Action: "stop", Pacemaker: "post" }
        && phase.Ocf.GetCalls(diff.Resource, diff.Node, "stop").Any(stop =>
            phase.Ocf.Fencings.Any(fencing => fencing.Subject == diff.Peer && stop.Begin < fencing.At));

    /// <summary>Matches the <c>post</c> notifications that only Pacemaker sends to a failed instance.</summary>
    private static bool IsNotificationToFailedInstance(Difference diff, ComparedPhase phase) =>
        diff is { Kind: Notifications, Ocf: "", Pacemaker: "post", Action: "demote" or "promote" }
        && phase.Ocf.HasFailed(diff.Resource, diff.Node);

    /// <summary>
    /// Matches a notification that an instance missed because it was not running. One stack starts or stops the
    /// instances of a clone together, and the other does so in turns.
    /// </summary>
    private static bool IsNotificationMissedWhileStopped(Difference diff, ComparedPhase phase)
    {
        if (diff is not { Kind: Notifications, Action: "start" or "stop" } || diff.Peer == diff.Node) return false;
        var stackWithoutNotification = diff.Ocf == "" ? phase.Ocf : phase.Pacemaker;
        return WasInactiveAtNotification(diff, stackWithoutNotification);
    }

    /// <summary>Matches a <c>pre-start</c> of Ocf that names an instance which started in an earlier turn.</summary>
    private static bool IsRepeatedPreStart(Difference diff, ComparedPhase phase)
    {
        if (diff is not { Kind: Notifications, Action: "start", Ocf: "pre" }) return false;
        var allStarts = phase.Ocf.Actions.Where(call => call.Resource == diff.Resource && call.Action == "start");
        return phase.Ocf.GetCalls(diff.Resource, diff.Peer, "start")
            .Any(peerStart => allStarts.Any(laterStart => laterStart.Begin > peerStart.End));
    }

    /// <summary>Matches Pacemaker's <c>pre-start</c> for an instance that its probe then finds running.</summary>
    private static bool IsPreStartOfRunningInstance(Difference diff, ComparedPhase phase) =>
        diff is { Kind: Notifications, Action: "start", Pacemaker: "pre" }
        && phase.Pacemaker.GetCalls(diff.Resource, diff.Peer, "probe").Any()
        && !phase.Pacemaker.HasActionsFor(diff.Resource);

    private static bool OnlyStopsOrDemotes(Reaction stack, Difference diff) =>
        stack.GetActions(diff.Resource, diff.Node).All(call => Dependencies.IsStopOrDemote(call.Action));

    /// <summary>
    /// Returns whether the resource is a clone without <c>interleave</c> that is ordered after another clone, of which
    /// an instance has started on another node.
    /// </summary>
    private static bool FollowsNewInstance(Difference diff, ComparedPhase phase) =>
        phase.ConfigAfter[diff.Resource]?.CloneOptions is { IsInterleaved: false }
        && phase.Ocf.Actions.Any(providerCall =>
            providerCall.Action == "start"
            && providerCall.Node != diff.Node
            && phase.ConfigAfter[providerCall.Resource]?.CloneOptions is not null
            && providerCall.Resource != diff.Resource
            && phase.ConfigAfter.IsOrderedAfter(diff.Resource, providerCall.Resource));

    /// <summary>Matches the <c>pre</c> notifications of a clone restart that neither stack then carries out.</summary>
    private static bool IsForAbandonedRestart(Difference diff, ComparedPhase phase) =>
        diff is { Kind: Notifications } and ({ Action: "stop", Pacemaker: "pre" } or { Action: "start", Ocf: "pre" })
        && !phase.Pacemaker.GetActions(diff.Resource, diff.Peer).Any()
        && !phase.Ocf.GetActions(diff.Resource, diff.Peer).Any()
        && FollowsNewInstance(diff, phase);

    /// <summary>
    /// Matches stops on a node that both stacks fence. How far an isolated node gets depends on when it loses power.
    /// </summary>
    private static bool StopsBeforeFencing(Difference diff, ComparedPhase phase)
    {
        if (diff.Kind is not (Actions or Notifications)) return false;
        var isFencedByBoth = phase.Pacemaker.HasFenced(diff.Node) && phase.Ocf.HasFenced(diff.Node);
        var areBothStopping = OnlyStopsOrDemotes(phase.Pacemaker, diff) && OnlyStopsOrDemotes(phase.Ocf, diff);
        // A call that was killed has no exit code, and does not count as a failure.
        var hasFailedOnOcf = phase.Ocf.GetActions(diff.Resource, diff.Node).Any(call => call.ExitCode > 0);
        return isFencedByBoth && areBothStopping && !hasFailedOnOcf;
    }

    /// <summary>Matches a resource whose user was on another node, and which only Ocf stops without quorum.</summary>
    private static bool StopsWithoutQuorum(Difference diff, ComparedPhase phase)
    {
        if (diff.Kind is not (Placement or Actions) || phase.HasQuorum(diff.Node)) return false;
        if (phase.ConfigAfter.Cluster.Properties.NoQuorumPolicy == Configuration.NoQuorumPolicy.Freeze) return false;
        var isStoppedOnlyByOcf = phase.Ocf.GetActions(diff.Resource, diff.Node).Any()
            && OnlyStopsOrDemotes(phase.Ocf, diff)
            && !phase.Pacemaker.GetActions(diff.Resource, diff.Node).Any();
        return isStoppedOnlyByOcf && phase.Ocf.PlacementBefore.Any(user =>
            user.Node != diff.Node
            && user.Resource != diff.Resource
            && phase.ConfigBefore.IsOrderedAfter(user.Resource, diff.Resource));
    }

    /// <summary>
    /// Matches a resource that Ocf left alone because it, or one of its users, is blocked: a stop has failed, or a call
    /// has failed and the resource has <c>on-fail: block</c> for its monitor.
    /// </summary>
    private static bool IsLeftAloneForBlockedUser(Difference diff, ComparedPhase phase) =>
        diff.Kind is Placement or Actions or Monitors
        && !phase.Ocf.GetActions(diff.Resource, diff.Node).Any()
        && phase.Ocf.PlacementAfter.Any(user =>
            phase.ConfigAfter.IsOrderedAfter(user.Resource, diff.Resource)
            && CanFailureExplain(diff, failedResource: user.Resource)
            && phase.Ocf
                .FindLastCall(user) is { ExitCode: not (0 or Resources.AgentVerdict.RunningPromoted) } failedCall
            && (failedCall.Action == "stop"
                || phase.ConfigAfter[user.Resource]?.OnFail.Monitor == Resources.OnFail.Block));

    /// <summary>
    /// Returns whether a failed resource that Ocf leaves alone can explain this kind of difference. It explains missing
    /// monitors only of itself, and a different placement or different actions only of other resources.
    /// </summary>
    private static bool CanFailureExplain(Difference diff, string failedResource) =>
        diff.Kind == Monitors ? failedResource == diff.Resource : failedResource != diff.Resource;

    /// <summary>
    /// Matches when Ocf has left an instance as it was after its monitor failed. Ocf then neither monitors the instance
    /// nor starts the resources that depend on it.
    /// </summary>
    private static bool IsLeftAloneForFailedProvider(Difference diff, ComparedPhase phase) =>
        diff is { Kind: Placement or Actions or Monitors, Ocf: "" }
        && !phase.Ocf.HasActionsFor(diff.Resource)
        && phase.Ocf.PlacementAfter.Any(provider =>
            phase.ConfigAfter.IsOrderedAfter(diff.Resource, provider.Resource)
            && CanFailureExplain(diff, failedResource: provider.Resource)
            && !phase.Pacemaker.HasActionsFor(provider.Resource)
            && phase.Ocf.FindLastCall(provider) is
                { Action: "monitor", ExitCode: not (0 or Resources.AgentVerdict.RunningPromoted) });

    /// <summary>
    /// Matches differences that come from a changed or deleted resource definition. Ocf ends an instance with the
    /// parameters with which it ran. Pacemaker uses the new parameters, or none if the resource was deleted. An agent
    /// that is called without parameters cannot name its resource, so the difference's resource may be empty.
    /// </summary>
    private static bool IsDueToChangedDefinition(Difference diff, ComparedPhase phase)
    {
        if (phase.ConfigAfter[diff.Resource] is not { } currentDefinition)
        {
            // The resource was deleted, or the agent could not name it.
            return diff is { Kind: Actions, Resource: "", Ocf: "" }
                or { Kind: Actions, Pacemaker: "stop", Ocf: "demote stop" }
                or { Kind: DifferenceKind.Environment or Notifications, Pacemaker: "" };
        }

        // Pacemaker demotes with the new parameters, so the agent reports "not running" (exit code 7).
        if (diff.Kind != Actions) return false;
        var differsOnlyInDemoteResult =
            diff.Pacemaker.Replace("demote(7)", "demote", StringComparison.Ordinal) == diff.Ocf;
        return differsOnlyInDemoteResult
            && phase.ConfigBefore[diff.Resource] is { } previousDefinition
            && !previousDefinition.Parameters.SequenceEqual(currentDefinition.Parameters);
    }

    /// <summary>Matches when the stacks stop different instances after <c>clone-max</c> was lowered.</summary>
    private static bool IsForSurplusInstance(Difference diff, ComparedPhase phase) =>
        diff.Kind is Placement or Actions
        && phase.Pacemaker.CountActiveInstances(diff.Resource) == phase.Ocf.CountActiveInstances(diff.Resource)
        && phase.Ocf.Actions.All(call => call.Action == "stop")
        && phase.Ocf.Actions.Any(call =>
            phase.ConfigAfter.DependsOn(diff.Resource, call.Resource) && IsCloneMaxLowered(call.Resource, phase));

    /// <summary>Whether the resource has a <c>clone-max</c> in both configurations, and the new one is lower.</summary>
    private static bool IsCloneMaxLowered(string resource, ComparedPhase phase) =>
        phase.ConfigAfter[resource]?.CloneOptions?.Max < phase.ConfigBefore[resource]?.CloneOptions?.Max;

    /// <summary>
    /// Returns whether the instance that missed a notification was not running at that time, because it underwent the
    /// same action.
    /// </summary>
    private static bool WasInactiveAtNotification(Difference diff, Reaction stack)
    {
        // Only one stack sent the notification, so the concatenation is its type: "pre" or "post".
        var type = diff.Pacemaker + diff.Ocf;
        // "own" is the start or stop of the instance that missed the notification, and "peer" is the announced action.
        // A "pre" is sent when the announced action begins, and a "post" when it ends.
        return stack.GetCalls(diff.Resource, diff.Node, diff.Action).Any(own =>
            stack.GetCalls(diff.Resource, diff.Peer, diff.Action).Any(peer => (type, diff.Action) switch
            {
                ("pre", "start") => own.End > peer.Begin, // The instance had not finished starting.
                ("post", "start") => own.Begin > peer.End, // The instance had not begun to start.
                ("pre", _) => own.End < peer.Begin, // The instance had already stopped.
                _ => own.Begin < peer.End, // The instance had begun to stop.
            }));
    }

    /// <summary>Matches a group member that only Ocf stops, because a later member has failed on all nodes.</summary>
    private static bool IsWholeGroupStopped(Difference diff, ComparedPhase phase)
    {
        // Either the resource ends up active only on Pacemaker, or Pacemaker adds a start to Ocf's actions.
        var runsOnlyOnPacemaker =
            diff is { Kind: Placement, Ocf: "" }
                || (diff.Kind == Actions && diff.Pacemaker == $"{diff.Ocf} start".Trim());
        return runsOnlyOnPacemaker && phase.ConfigAfter.GetLaterGroupMembers(diff.Resource).Any(member =>
            phase.ConfigAfter.Cluster.Names.All(node => phase.Ocf.HasFailed(member, node)));
    }

    /// <summary>
    /// Matches effects of a provisional choice of primary: a starting instance has no promotion score yet, so a stack
    /// plans as if it would not be promoted.
    /// </summary>
    private static bool IsForProvisionalPrimary(Difference diff, ComparedPhase phase)
    {
        // Line is the scenario line of the phase's first step. The start of the cluster has no step, and so line zero.
        var isClusterStart = phase.Line == 0;
        var isChangedOnlyByPacemaker = diff.Kind is Actions or Placement
            && !phase.Ocf.HasActionsFor(diff.Resource)
            && phase.Pacemaker.CountActiveInstances(diff.Resource) == 1
            && phase.Ocf.CountActiveInstances(diff.Resource) == 1;
        // At the start of the cluster, either stack may start a resource that then has to give way.
        var isUndoneFirstStart =
            isClusterStart && diff is { Kind: Actions, Pacemaker: "start stop" or "", Ocf: "start stop" or "" };
        if (!isChangedOnlyByPacemaker && !isUndoneFirstStart) return false;

        // In both cases the resource must depend on a primary that Pacemaker started in this phase.
        return phase.Pacemaker.PlacementAfter.Any(primary =>
            primary.IsPromoted
            && phase.Pacemaker.GetCalls(primary.Resource, primary.Node, "start").Any()
            && (primary.Node != diff.Node || isClusterStart)
            && phase.ConfigAfter.DependsOn(diff.Resource, primary.Resource));
    }

    /// <summary>
    /// Matches when only Ocf promoted a replica on this node, before the instance that later took over had started.
    /// </summary>
    private static bool IsForEarlyPromotion(Difference diff, ComparedPhase phase)
    {
        if (diff.Kind != Actions) return false;
        // The difference concerns either the replica that was primary for a while, or a resource that ran with it.
        var isTemporaryPrimary = diff.Ocf == $"{diff.Pacemaker} promote demote".Trim();
        var isTemporaryDependent = diff is { Pacemaker: "", Ocf: "start stop" };
        if (!isTemporaryPrimary && !isTemporaryDependent) return false;

        return phase.Ocf.PlacementAfter.Any(finalPrimary =>
            finalPrimary.IsPromoted
            && phase.ConfigAfter.DependsOn(diff.Resource, finalPrimary.Resource)
            && phase.ConfigAfter[finalPrimary.Resource]?.CloneOptions is { Notifies: false }
            && IsPromotedHereOnlyByOcf(finalPrimary.Resource)
            && phase.Ocf.GetCalls(finalPrimary.Resource, finalPrimary.Node, "start").Any());

        bool IsPromotedHereOnlyByOcf(string clone) =>
            !phase.Pacemaker.GetCalls(clone, diff.Node, "promote").Any()
            && phase.Ocf.GetCalls(clone, diff.Node, "promote").Any();
    }

    /// <summary>
    /// Returns whether both resources are clones, and the user among them has <c>interleave</c> set. The user acts
    /// first in a stop or demotion, and second in a start or promotion.
    /// </summary>
    private static bool AreInterleaved(string first, Difference then, ComparedPhase phase)
    {
        if (phase.ConfigBefore[first]?.CloneOptions is not { } firstClone) return false;
        if (phase.ConfigBefore[then.Resource]?.CloneOptions is not { } secondClone) return false;
        var userClone = Dependencies.IsStopOrDemote(then.Action) ? firstClone : secondClone;
        return userClone.IsInterleaved;
    }
}
