using Ocf.Cli;
using Ocf.Lab;

namespace Ocf.TestbedCli;

/// <summary>
/// Compares what the two stacks, Pacemaker and Ocf, did in one phase of a scenario. A phase lies between two points at
/// which both stacks had settled. The comparison covers final placement, fencing, agent actions and their order,
/// probes, monitors, notifications and the agents' environment. An instance here is a resource on a particular node. A
/// call is any run of an agent, and an action is a call that changes a resource: no probe, monitor or notification.
/// </summary>
/// <param name="Line">The line of the phase's first step; 0 for the start of the cluster.</param>
/// <param name="Verb">The verb of the phase's step, such as <c>unmanage</c>.</param>
/// <param name="Pacemaker">The part of Pacemaker's recording that lies in this phase.</param>
/// <param name="Ocf">The part of Ocf's recording that lies in this phase.</param>
/// <param name="ConfigBefore">The configuration before the step, which determines the order of stops.</param>
/// <param name="ConfigAfter">The configuration after the step.</param>
internal sealed record ComparedPhase(
    int Line, string Verb, Reaction Pacemaker, Reaction Ocf, Dependencies ConfigBefore, Dependencies ConfigAfter)
{
    /// <summary>
    /// Whether both stacks began with the same placement. Otherwise they must act differently, which would show nothing
    /// new.
    /// </summary>
    public bool IsComparable => Pacemaker.PlacementBefore.ToHashSet().SetEquals(Ocf.PlacementBefore);

    /// <summary>All differences between the stacks in this phase. Empty if the phase is not comparable.</summary>
    /// <remarks>A difference holds one short description for each stack. An empty one means "nothing".</remarks>
    public IReadOnlyList<Difference> Differences => field ??= !IsComparable ? [] :
    [
        .. CompareInstances(DifferenceKind.Placement, DescribeRole),
        .. CompareFencing(),
        .. CompareInstances(DifferenceKind.Actions, DescribeActions),
        .. CompareOrder().Distinct(),
        .. CompareInstances(DifferenceKind.Probes, DescribeProbes),
        .. CompareMonitors(),
        .. CompareNotifications(),
        .. CompareEnvironment(),
    ];

    /// <summary>The instances for which either stack called an agent, or which are active at the end.</summary>
    private IReadOnlyList<(string Resource, string Node)> Instances => field ??=
    [
        .. Pacemaker.Calls.Concat(Ocf.Calls).Select(call => (call.Resource, call.Node))
            .Union(Pacemaker.PlacementAfter.Concat(Ocf.PlacementAfter).Select(each => (each.Resource, each.Node)))
            .OrderBy(each => $"{each}", StringComparer.Ordinal),
    ];

    /// <summary>
    /// Pairs each Pacemaker action with the matching Ocf action, for the instances whose actions were the same on both.
    /// </summary>
    private IReadOnlyList<(RecordedCall Pacemaker, RecordedCall Ocf)> ActionPairs => field ??=
    [
        .. from each in Instances
           where HasSameActions(each)
           from pair in Pacemaker.GetActions(each.Resource, each.Node).Zip(Ocf.GetActions(each.Resource, each.Node))
           select pair,
    ];

    /// <summary>Returns whether the node has quorum on Ocf at the end of the phase.</summary>
    public bool HasQuorum(string node) => Ocf.Views.Any(view => view.IsQuorate && view.Members.Contains(node));

    /// <summary>
    /// Returns whether one of the nodes has lost the other on Ocf: they share no view, and one of them was fenced or is
    /// in a view without quorum. A node that left cleanly does not count as lost.
    /// </summary>
    public bool AreSeparated(string one, string other)
    {
        if (one == other) return false;
        var shareView = Ocf.Views.Any(view => view.Members.Contains(one) && view.Members.Contains(other));
        if (shareView) return false;
        if (Ocf.HasFenced(one) || Ocf.HasFenced(other)) return true;
        return Ocf.Views.Any(view => !view.IsQuorate && (view.Members.Contains(one) || view.Members.Contains(other)));
    }

    private static string DescribeRole(Reaction stack, string resource, string node)
    {
        if (stack.PlacementAfter.Contains(new(resource, node, IsPromoted: true))) return "promoted";
        return stack.PlacementAfter.Contains(new(resource, node, IsPromoted: false)) ? "started" : "";
    }

    private static string DescribeActions(Reaction stack, string resource, string node) =>
        string.Join(' ', stack.GetActions(resource, node).Select(Reaction.FormatCall));

    private static string DescribeProbes(Reaction stack, string resource, string node) =>
        stack.GetCalls(resource, node, "probe").Any() ? "probe" : "";

    private bool HasSameActions((string Resource, string Node) instance)
    {
        var (resource, node) = instance;
        return DescribeActions(Pacemaker, resource, node) == DescribeActions(Ocf, resource, node);
    }

    /// <summary>
    /// Returns whether both stacks ran the same actions for the resource on every node. Only then can its notifications
    /// be expected to agree. Fenced nodes are ignored, because how far they got in stopping depends on timing.
    /// </summary>
    private bool HasSameActionsOnAllNodes(string resource) =>
        Instances.Where(each => each.Resource == resource && !Ocf.HasFenced(each.Node)).All(HasSameActions);

    private IEnumerable<Difference> CompareInstances(
        DifferenceKind kind, Func<Reaction, string, string, string> describe) =>
        Instances.SelectMany(instance => Compare(
            kind, instance.Resource, instance.Node, stack => describe(stack, instance.Resource, instance.Node)));

    /// <summary>Describes both stacks, and returns one difference if the descriptions differ, or else none.</summary>
    private Difference[] Compare(DifferenceKind kind, string resource, string node, Func<Reaction, string> describe)
    {
        var onPacemaker = describe(Pacemaker);
        var onOcf = describe(Ocf);
        if (onPacemaker == onOcf) return [];
        return [new Difference(kind, resource, node, onPacemaker, onOcf)];
    }

    private IEnumerable<Difference> CompareFencing() => ConfigAfter.Cluster.Names.SelectMany(node => Compare(
        DifferenceKind.Fencing, resource: "", node, stack => stack.HasFenced(node) ? "fenced" : ""));

    /// <summary>Finds related actions of which only one stack finished the first before it began the second.</summary>
    private IEnumerable<Difference> CompareOrder() =>
        from first in ActionPairs.Concat(PairFencings())
        from second in ActionPairs
        where IsOrderSignificant(first.Ocf, second.Ocf)
        let pacemakerWaits = first.Pacemaker.End <= second.Pacemaker.Begin
        let ocfWaits = first.Ocf.End <= second.Ocf.Begin
        where pacemakerWaits != ocfWaits
        select new Difference(
            DifferenceKind.Order, second.Ocf.Resource, second.Ocf.Node, pacemakerWaits ? Difference.Waits : "",
            ocfWaits ? Difference.Waits : "")
        {
            Action = second.Ocf.Action,
            First = first.Ocf,
        };

    /// <summary>
    /// Returns whether <paramref name="second"/> may have to wait for <paramref name="first"/>. A fencing must precede
    /// a takeover. Stops and demotions follow the old configuration, and all other actions follow the new one.
    /// </summary>
    private bool IsOrderSignificant(RecordedCall first, RecordedCall second)
    {
        if (first.Action == "fence") return IsTakeover(second, first.Node);
        var dependencies = Dependencies.IsStopOrDemote(second.Action) ? ConfigBefore : ConfigAfter;
        return dependencies.AreOrdered(first, second);
    }

    /// <summary>Returns whether the call promotes or starts a replacement for an instance on the lost node.</summary>
    private bool IsTakeover(RecordedCall call, string lostNode)
    {
        if (call.Node == lostNode) return false;
        if (call.Action == "promote")
            return Ocf.PlacementBefore.Contains(new(call.Resource, lostNode, IsPromoted: true));
        if (call.Action != "start") return false;
        var ranOnLostNode = Ocf.PlacementBefore.Any(each => (each.Resource, each.Node) == (call.Resource, lostNode));
        var wasStoppedCleanly = Ocf.GetCalls(call.Resource, lostNode, "stop").Any(stop => stop.ExitCode == 0);
        return ranOnLostNode && !wasStoppedCleanly;
    }

    /// <summary>
    /// Pairs the first fencing of each node under both stacks. A fencing is represented as a call with the action
    /// <c>fence</c>, so that its order can be compared like that of an agent call.
    /// </summary>
    private IEnumerable<(RecordedCall Pacemaker, RecordedCall Ocf)> PairFencings()
    {
        return FencingsAsCalls(Pacemaker)
            .Join(FencingsAsCalls(Ocf), fencing => fencing.Node, fencing => fencing.Node, (onPacemaker, onOcf) =>
                (onPacemaker, onOcf));

        // The subject of a fencing is the node that was fenced.
        static IEnumerable<RecordedCall> FencingsAsCalls(Reaction stack) =>
            stack.Fencings.DistinctBy(each => each.Subject).Select(
                fencing => new RecordedCall(
                    fencing.Subject, Resource: "", "fence", fencing.At,
                    new Dictionary<string, string>()) { End = fencing.At });
    }

    /// <summary>
    /// Finds instances that one stack monitored on time, while the other missed two intervals. A stack's silence is the
    /// time from its last call for the instance to the end of the phase.
    /// </summary>
    private IEnumerable<Difference> CompareMonitors() =>
        from instance in Pacemaker.PlacementAfter.Intersect(Ocf.PlacementAfter)
        // The interval gets one second of tolerance. For a deleted resource it is null, so both comparisons are false.
        let interval = ConfigAfter[instance.Resource]?.Monitor.TotalSeconds + 1
        let pacemakerSilence = Pacemaker.GetSecondsSinceLastCall(instance)
        let ocfSilence = Ocf.GetSecondsSinceLastCall(instance)
        where Math.Min(pacemakerSilence, ocfSilence) < interval
        where Math.Max(pacemakerSilence, ocfSilence) > 2 * interval
        let isPacemakerOnTime = pacemakerSilence < ocfSilence
        let onTimeStack = isPacemakerOnTime ? Pacemaker : Ocf
        // A short silence may come from another call, such as a start, so demand a real monitor.
        where onTimeStack.GetCalls(instance.Resource, instance.Node, "monitor").Any()
        select new Difference(
            DifferenceKind.Monitors, instance.Resource, instance.Node, isPacemakerOnTime ? "monitor" : "",
            isPacemakerOnTime ? "" : "monitor");

    /// <summary>
    /// Compares the notifications. One call may announce several actions, so each announced action is compared
    /// separately: for each receiving instance, action, node of that action (the peer), and type.
    /// </summary>
    private IEnumerable<Difference> CompareNotifications() =>
        from instance in Instances
        where HasSameActionsOnAllNodes(instance.Resource)
        from action in (string[])["demote", "stop", "start", "promote"]
        from peer in ConfigAfter.Cluster.Names
        from type in (string[])["pre", "post"]
        from difference in Compare(DifferenceKind.Notifications, instance.Resource, instance.Node, stack =>
            stack.GetCalls(instance.Resource, instance.Node, "notify")
                .Any(call => IsNotificationOf(call, type, action, peer)) ? type : "")
        select difference with { Action = action, Peer = peer };

    /// <summary>Returns whether the call notifies of an action on a node, as <c>pre</c> or <c>post</c>.</summary>
    private static bool IsNotificationOf(RecordedCall call, string type, string action, string node) =>
        Reaction.GetMetaAttribute(call, "notify_type") == type
        && Reaction.GetMetaAttribute(call, "notify_operation") == action
        && Reaction.GetMetaAttribute(call, $"notify_{action}_uname").Split(' ').Contains(node);

    /// <summary>Compares the environment variables of matching calls, if the variables of both were recorded.</summary>
    private IEnumerable<Difference> CompareEnvironment() =>
        from pair in ActionPairs.Concat(PairOtherCalls())
        where pair.Pacemaker.Environment.Count > 0 && pair.Ocf.Environment.Count > 0
        from name in pair.Pacemaker.Environment.Keys.Union(pair.Ocf.Environment.Keys)
        let onPacemaker = GetNormalizedVariable(pair.Pacemaker, name)
        let onOcf = GetNormalizedVariable(pair.Ocf, name)
        where onPacemaker != onOcf
        // The notification lists name the actions on other nodes, so they are comparable only if those agree.
        where !name.Contains("_notify_", StringComparison.Ordinal) || HasSameActionsOnAllNodes(pair.Ocf.Resource)
        select new Difference(DifferenceKind.Environment, pair.Ocf.Resource, pair.Ocf.Node, onPacemaker, onOcf)
        {
            Action = pair.Ocf.Action,
            Calls = pair,
            Variable = name.Replace("OCF_RESKEY_", "", StringComparison.Ordinal),
        };

    /// <summary>
    /// Pairs further calls of each instance: the first probe, the first monitor after its actions, and the last
    /// post-promote notification.
    /// </summary>
    private IEnumerable<(RecordedCall Pacemaker, RecordedCall Ocf)> PairOtherCalls()
    {
        return from instance in Instances.Where(HasSameActions)
               from action in (string[])["probe", "monitor", "notify"]
               from pair in SelectCalls(Pacemaker, instance, action).Zip(SelectCalls(Ocf, instance, action)).Take(1)
               select pair;

        static IEnumerable<RecordedCall> SelectCalls(
            Reaction stack, (string Resource, string Node) instance, string action)
        {
            var calls = stack.GetCalls(instance.Resource, instance.Node, action);
            if (action == "probe") return calls;
            if (action == "monitor")
            {
                // Null if the instance had no action in this phase. No monitor is selected then.
                var lastActionBegin = stack.GetActions(instance.Resource, instance.Node).LastOrDefault()?.Begin;
                return calls.Where(call => call.Begin > lastActionBegin);
            }

            return calls.Where(IsPostPromote).TakeLast(1);

            bool IsPostPromote(RecordedCall call) =>
                stack.PlacementAfter
                    .Any(each => each.IsPromoted && IsNotificationOf(call, "post", "promote", each.Node));
        }
    }

    /// <summary>
    /// Returns an environment variable without its insignificant parts. The words of a list are sorted, and a list of
    /// resources loses the instance numbers of clones, so that <c>db:1</c> becomes <c>db</c>.
    /// </summary>
    private static string GetNormalizedVariable(RecordedCall call, string name) => string.Join(
        ' ',
        call.Environment.GetValueOrDefault(name, "").Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(word => name.EndsWith("_resource", StringComparison.Ordinal) ? word.Split(':')[0] : word)
            .Order(StringComparer.Ordinal));
}
