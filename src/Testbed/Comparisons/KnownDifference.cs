using static Ocf.Cli.DifferenceKind;

namespace Ocf.Cli;

/// <summary>
/// An accepted difference between Ocf and Pacemaker, which <c>docs/reference/pacemaker-differences.md</c> lists and
/// explains under this name. Each predicate checks both the direction of the difference and its circumstances, so that
/// a bug cannot be mistaken for it.
/// </summary>
internal sealed record KnownDifference(string Name, Func<Difference, ComparedPhase, bool> Matches)
{
    public static IReadOnlyList<KnownDifference> All { get; } =
    [
        new("stops-before-fencing", StopsBeforeFencing),
        new("stops-without-quorum", StopsWithoutQuorum),
        new("frozen-partition", (it, phase) => it is { Kind: Placement or Actions, Ocf: "" }
            && phase.After.Cluster.Properties.NoQuorumPolicy == Configuration.NoQuorumPolicy.Freeze
            && !phase.HasQuorum(it.Node) && phase.Pacemaker.Restarts(it.Resource, it.Node)),
        new("failed-transition", (it, phase) => it.Kind is Placement or Actions
            && phase.Pacemaker.Views.Any(view => view.HasGivenUp)
            && phase.Ocf.After.Any(each => each.Resource == it.Resource)),
        new("blocked-user", IsHeldByBlockedUser),
        new("behind-failed", IsBehindFailedProvider),
        new("whole-group", IsWholeGroupStopped),
        new("moved-by-hand", (it, phase) => it.Kind is Placement or Actions or Monitors
            && phase.After[it.Resource] is { CloneOptions: null } && !phase.Ocf.Touches(it.Resource)
            && (phase.Pacemaker.CopiesOf(it.Resource), phase.Ocf.CopiesOf(it.Resource)) == (2, 1)),
        new("adoption", (it, phase) => it is { Kind: Actions or Probes, Ocf: "" } && phase.Ocf.After.Any(each =>
            phase.Before[each.Resource] is { } previous && phase.After[each.Resource]?.Id != previous.Id
            && !phase.Ocf.Touches(each.Resource) && phase.After.Follows(it.Resource, each.Resource))),
        new("former-definition", HasPreviousDefinition),
        new("deleted-prerequisite", (it, phase) => it is { Kind: Actions, Pacemaker: "", Ocf: "stop start" }
            && phase.Ocf.Actions.Any(call => call.Action == "stop" && phase.After[call.Resource] is null
                && phase.Before.Follows(it.Resource, call.Resource))),
        new("surplus-instance", IsForSurplusInstance),
        new("behind-unmanaged", (it, phase) => phase.Verb == "unmanage" && !phase.Ocf.Touches(it.Resource)
            && it is { Kind: Placement, Pacemaker: "" } or { Kind: Actions, Pacemaker: "stop" }
            && phase.Ocf.After.Any(each =>
                !phase.Pacemaker.Touches(each.Resource) && phase.After.Follows(it.Resource, each.Resource))),
        new("clone-restart", (it, phase) => it is { Kind: Actions, Pacemaker: "", Ocf: "stop start" }
            && FollowsNewInstance(it, phase)),
        new("restart-for-probe", (it, phase) => it.Kind == Actions && it.Pacemaker == $"stop start {it.Ocf}".Trim()
            && phase.Pacemaker.Calls.Any(call => call.Action == "probe"
                && phase.After.Follows(it.Resource, call.Resource))),
        new("provisional-primary", IsForProvisionalPrimary),
        new("early-promotion", IsForEarlyPromotion),
        new("far-user", (it, phase) => it is { Kind: Actions, Pacemaker: "", Ocf: "stop start" }
            && phase.Ocf.Before.Any(primary => primary.IsPromoted && primary.Node != it.Node
                && primary.Resource != it.Resource && phase.After.Follows(it.Resource, primary.Resource)
                && phase.Ocf.HasFailed(primary.Resource, primary.Node))),
        new("demotes-first", (it, _) => it is { Kind: Actions, Pacemaker: "promote", Ocf: "demote promote" }),
        new("keeps-monitoring", (it, phase) => it is { Kind: Monitors, Pacemaker: "" }
            && phase.Pacemaker.Before.Contains(new(it.Resource, it.Node, IsPromoted: true))
            && phase.Pacemaker.CallsOf(it.Resource, it.Node, "promote").Any()),
        new("more-probes", (it, _) => it is { Kind: Probes, Pacemaker: "" }),
        new("cleanup-keeps-state", (it, phase) => it is { Kind: Probes, Ocf: "" } && phase.Verb == "config"
            && phase.Ocf.HasFailedBefore(it.Resource, it.Node)
            && phase.Ocf.Before.Any(each => (each.Resource, each.Node) == (it.Resource, it.Node))),
        new("stricter-order", (it, _) => it is { Kind: Order, Ocf: Difference.Waits }),
        new("interleaved-order", (it, phase) => it is { Kind: Order, First: { } first } && first.Node != it.Node
            && first.Resource != it.Resource && AreInterleaved(first.Resource, it, phase)),
        new("overlapping-starts", (it, phase) => it is { Kind: Order, First: { } first }
            && first.Resource == it.Resource && phase.After[it.Resource]?.CloneOptions is { Notifies: false }
            && (first.Action, it.Action) is ("start", "promote") or ("stop" or "demote", "start")),
        new("other-instance", (it, phase) => it is { Kind: Order, Action: "stop", First: { Action: "stop" } user }
            && user.Node != it.Node && phase.Before[it.Resource]?.CloneOptions is not null
            && phase.Ocf.Restarts(it.Resource, it.Node) && phase.Ocf.Restarts(it.Resource, user.Node)),
        new("order-across-partitions", (it, phase) => it is { Kind: Order, First: { } first }
            && Dependencies.IsDown(it.Action) && phase.AreApart(first.Node, it.Node)),
        new("lost-instance", (it, phase) => it is { Kind: Notifications, Action: "demote" or "stop" }
            && phase.AreApart(it.Peer, it.Node)
            && !(it is { Action: "stop", Pacemaker: "post" } && phase.HasQuorum(it.Node))),
        new("stops-during-fencing", (it, phase) => it is { Kind: Notifications, Action: "stop", Pacemaker: "post" }
            && phase.Ocf.CallsOf(it.Resource, it.Node, "stop").Any(stop =>
                phase.Ocf.Fencings.Any(fencing => fencing.Subject == it.Peer && stop.Begin < fencing.At))),
        new("failed-instance", (it, phase) =>
            it is { Kind: Notifications, Ocf: "", Pacemaker: "post", Action: "demote" or "promote" }
            && phase.Ocf.HasFailed(it.Resource, it.Node)),
        new("separate-rounds", (it, phase) => it is { Kind: Notifications, Action: "start" or "stop" }
            && it.Peer != it.Node && WasStopped(it, it.Ocf == "" ? phase.Ocf : phase.Pacemaker)),
        new("repeated-announcement", (it, phase) => it is { Kind: Notifications, Action: "start", Ocf: "pre" }
            && phase.Ocf.CallsOf(it.Resource, it.Peer, "start").Any(done => phase.Ocf.Actions.Any(
                later => (later.Resource, later.Action) == (it.Resource, "start") && later.Begin > done.End))),
        new("start-not-needed", (it, phase) => it is { Kind: Notifications, Action: "start", Pacemaker: "pre" }
            && phase.Pacemaker.CallsOf(it.Resource, it.Peer, "probe").Any() && !phase.Pacemaker.Touches(it.Resource)),
        new("abandoned-restart", IsForAbandonedRestart),
        .. KnownVariables.All,
    ];

    public static string? NameOf(Difference difference, ComparedPhase phase) =>
        All.FirstOrDefault(known => known.Matches(difference, phase))?.Name;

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
    private static bool HasPreviousDefinition(Difference it, ComparedPhase phase) => phase.After[it.Resource] is { } now
        ? it.Kind == Actions && it.Pacemaker.Replace("demote(7)", "demote", StringComparison.Ordinal) == it.Ocf
            && phase.Before[it.Resource]?.Parameters.SequenceEqual(now.Parameters) == false
        : it is { Kind: Actions, Resource: "", Ocf: "" } or { Kind: Actions, Pacemaker: "stop", Ocf: "demote stop" }
            or { Kind: DifferenceKind.Environment or Notifications, Pacemaker: "" };

    private static bool IsForSurplusInstance(Difference it, ComparedPhase phase) => it.Kind is Placement or Actions
        && phase.Pacemaker.CopiesOf(it.Resource) == phase.Ocf.CopiesOf(it.Resource)
        && phase.Ocf.Actions.All(call => call.Action == "stop")
        && phase.Ocf.Actions.Any(call => phase.After.Depends(it.Resource, call.Resource)
            && phase.After[call.Resource]?.CloneOptions?.Max < phase.Before[call.Resource]?.CloneOptions?.Max);

    /// <summary>
    /// Returns whether the instance that missed a notification was not running at that time, because it underwent the
    /// same action.
    /// </summary>
    private static bool WasStopped(Difference it, Reaction side) =>
        side.CallsOf(it.Resource, it.Node, it.Action).Any(own =>
            side.CallsOf(it.Resource, it.Peer, it.Action).Any(peer => (it.Pacemaker + it.Ocf, it.Action) switch
            {
                ("pre", "start") => own.End > peer.Begin,
                ("post", "start") => own.Begin > peer.End,
                ("pre", _) => own.End < peer.Begin,
                _ => own.Begin < peer.End,
            }));

    private static bool IsWholeGroupStopped(Difference it, ComparedPhase phase) =>
        (it is { Kind: Placement, Ocf: "" } || (it.Kind == Actions && it.Pacemaker == $"{it.Ocf} start".Trim()))
        && phase.After.MembersBehind(it.Resource).Any(member =>
            phase.After.Cluster.Names.All(node => phase.Ocf.HasFailed(member, node)));

    /// <summary>
    /// Matches effects of a provisional choice of primary: a starting instance has no promotion score yet, so a stack
    /// plans as if it would not be promoted.
    /// </summary>
    private static bool IsForProvisionalPrimary(Difference it, ComparedPhase phase) =>
        ((it.Kind is Actions or Placement && !phase.Ocf.Touches(it.Resource)
                && (phase.Pacemaker.CopiesOf(it.Resource), phase.Ocf.CopiesOf(it.Resource)) == (1, 1))
            || (phase.Line == 0 && it is { Kind: Actions, Pacemaker: "start stop" or "", Ocf: "start stop" or "" }))
        && phase.Pacemaker.After.Any(primary => primary.IsPromoted
            && phase.Pacemaker.CallsOf(primary.Resource, primary.Node, "start").Any()
            && (primary.Node != it.Node || phase.Line == 0) && phase.After.Depends(it.Resource, primary.Resource));

    /// <summary>
    /// Matches when only Ocf promoted a replica on this node, before the instance that later took over had started.
    /// </summary>
    private static bool IsForEarlyPromotion(Difference it, ComparedPhase phase) => it.Kind == Actions
        && (it.Ocf == $"{it.Pacemaker} promote demote".Trim() || it is { Pacemaker: "", Ocf: "start stop" })
        && phase.Ocf.After.Any(primary => primary.IsPromoted && phase.After.Depends(it.Resource, primary.Resource)
            && phase.After[primary.Resource]?.CloneOptions is { Notifies: false }
            && !phase.Pacemaker.CallsOf(primary.Resource, it.Node, "promote").Any()
            && phase.Ocf.CallsOf(primary.Resource, it.Node, "promote").Any()
            && phase.Ocf.CallsOf(primary.Resource, primary.Node, "start").Any());

    private static bool AreInterleaved(string first, Difference then, ComparedPhase phase) =>
        phase.Before[first]?.CloneOptions is { } earlier && phase.Before[then.Resource]?.CloneOptions is { } later
        && (Dependencies.IsDown(then.Action) ? earlier : later).IsInterleaved;
}
