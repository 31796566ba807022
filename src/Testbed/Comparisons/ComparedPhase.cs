using Ocf.Lab;

namespace Ocf.Cli;

/// <summary>
/// Compares what Pacemaker and Ocf did in one phase of a scenario. A phase lies between two points at which both stacks
/// had settled. The comparison covers final placement, fencing, agent actions and their order, probes, monitors,
/// notifications and the agents' environment. An instance here is a resource on a particular node.
/// </summary>
/// <param name="Line">The line of the phase's first step; 0 for the start of the cluster.</param>
/// <param name="Before">The configuration before the step, which determines the order of stops.</param>
/// <param name="After">The configuration after the step.</param>
internal sealed record ComparedPhase(
    int Line, string Verb, Reaction Pacemaker, Reaction Ocf, Dependencies Before, Dependencies After)
{
    /// <summary>
    /// Whether both stacks began with the same placement. Otherwise they must act differently, which would show nothing
    /// new.
    /// </summary>
    public bool IsComparable => Pacemaker.Before.ToHashSet().SetEquals(Ocf.Before);

    /// <summary>All differences between the stacks in this phase. Empty if the phase is not comparable.</summary>
    public IReadOnlyList<Difference> Differences => field ??= !IsComparable ? [] :
    [
        .. OfInstances(DifferenceKind.Placement, RoleOf),
        .. OfFencing(),
        .. OfInstances(DifferenceKind.Actions, TextOf),
        .. OfOrder().Distinct(),
        .. OfInstances(DifferenceKind.Probes, ProbesOf),
        .. OfMonitors(),
        .. OfNotifications(),
        .. OfEnvironment(),
    ];

    /// <summary>The instances for which either stack called an agent, or which are active at the end.</summary>
    private IReadOnlyList<(string Resource, string Node)> Instances => field ??=
    [
        .. Pacemaker.Calls.Concat(Ocf.Calls).Select(call => (call.Resource, call.Node))
            .Union(Pacemaker.After.Concat(Ocf.After).Select(each => (each.Resource, each.Node)))
            .OrderBy(each => $"{each}", StringComparer.Ordinal),
    ];

    /// <summary>
    /// Pairs each Pacemaker action with the matching Ocf action, for the instances whose actions were the same on both.
    /// </summary>
    private IReadOnlyList<(RecordedCall Pacemaker, RecordedCall Ocf)> Pairs => field ??=
    [
        .. from each in Instances
           where IsSame(each)
           from pair in Pacemaker.ActionsOf(each.Resource, each.Node).Zip(Ocf.ActionsOf(each.Resource, each.Node))
           select pair,
    ];

    /// <summary>Returns whether the node has quorum on Ocf at the end of the phase.</summary>
    public bool HasQuorum(string node) => Ocf.Views.Any(view => view.IsQuorate && view.Members.Contains(node));

    /// <summary>
    /// Returns whether one of the nodes has lost the other. A node that left cleanly does not count as lost.
    /// </summary>
    public bool AreApart(string one, string other)
    {
        if (one == other) return false;
        var shareView = Ocf.Views.Any(view => view.Members.Contains(one) && view.Members.Contains(other));
        if (shareView) return false;
        if (Ocf.Fences(one) || Ocf.Fences(other)) return true;
        return Ocf.Views.Any(view => !view.IsQuorate && (view.Members.Contains(one) || view.Members.Contains(other)));
    }

    private static string RoleOf(Reaction side, string resource, string node)
    {
        if (side.After.Contains(new(resource, node, IsPromoted: true))) return "promoted";
        return side.After.Contains(new(resource, node, IsPromoted: false)) ? "started" : "";
    }

    private static string TextOf(Reaction side, string resource, string node) =>
        string.Join(' ', side.ActionsOf(resource, node).Select(Reaction.TextOf));

    private static string ProbesOf(Reaction side, string resource, string node) =>
        side.CallsOf(resource, node, "probe").Any() ? "probe" : "";

    private bool IsSame((string Resource, string Node) at) =>
        TextOf(Pacemaker, at.Resource, at.Node) == TextOf(Ocf, at.Resource, at.Node);

    /// <summary>
    /// Returns whether both stacks ran the same actions for the resource on every node; otherwise its notifications
    /// must differ. Fenced nodes are ignored, because they may have got more or less far in stopping.
    /// </summary>
    private bool IsSameEverywhere(string resource) =>
        Instances.Where(each => each.Resource == resource && !Ocf.Fences(each.Node)).All(IsSame);

    private IEnumerable<Difference> OfInstances(DifferenceKind kind, Func<Reaction, string, string, string> describe) =>
        Instances.SelectMany(at => Compare(kind, at.Resource, at.Node, side => describe(side, at.Resource, at.Node)));

    /// <summary>Describes both stacks, and returns one difference if the descriptions differ, or else none.</summary>
    private Difference[] Compare(DifferenceKind kind, string resource, string node, Func<Reaction, string> describe)
    {
        var onPacemaker = describe(Pacemaker);
        var onOcf = describe(Ocf);
        if (onPacemaker == onOcf) return [];
        return [new Difference(kind, resource, node, onPacemaker, onOcf)];
    }

    private IEnumerable<Difference> OfFencing() => After.Cluster.Names.SelectMany(node => Compare(
        DifferenceKind.Fencing, resource: "", node, side => side.Fences(node) ? "fenced" : ""));

    /// <summary>Finds related actions of which only one stack finished the first before it began the second.</summary>
    private IEnumerable<Difference> OfOrder() =>
        from first in Pairs.Concat(FencingPairs())
        from then in Pairs
        where IsOrderSignificant(first.Ocf, then.Ocf)
        let pacemakerWaits = first.Pacemaker.End <= then.Pacemaker.Begin
        let ocfWaits = first.Ocf.End <= then.Ocf.Begin
        where pacemakerWaits != ocfWaits
        select new Difference(
            DifferenceKind.Order, then.Ocf.Resource, then.Ocf.Node, pacemakerWaits ? Difference.Waits : "",
            ocfWaits ? Difference.Waits : "")
        {
            Action = then.Ocf.Action,
            First = first.Ocf,
        };

    private bool IsOrderSignificant(RecordedCall first, RecordedCall then)
    {
        if (first.Action == "fence") return TakesOver(then, first.Node);
        var dependencies = Dependencies.IsDown(then.Action) ? Before : After;
        return dependencies.Relates(first, then);
    }

    /// <summary>Returns whether the call promotes or starts a replacement for an instance on the lost node.</summary>
    private bool TakesOver(RecordedCall call, string lost)
    {
        if (call.Node == lost) return false;
        if (call.Action == "promote") return Ocf.Before.Contains(new(call.Resource, lost, IsPromoted: true));
        if (call.Action != "start") return false;
        var ranOnLostNode = Ocf.Before.Any(each => (each.Resource, each.Node) == (call.Resource, lost));
        return ranOnLostNode && !Ocf.CallsOf(call.Resource, lost, "stop").Any(stop => stop.ExitCode == 0);
    }

    /// <summary>
    /// Pairs the first fencing of each node under both stacks. A fencing is represented as a call with the action
    /// <c>fence</c>, so that its order can be compared like that of an agent call.
    /// </summary>
    private IEnumerable<(RecordedCall Pacemaker, RecordedCall Ocf)> FencingPairs()
    {
        return Calls(Pacemaker).Join(Calls(Ocf), it => it.Node, it => it.Node, (theirs, ours) => (theirs, ours));

        static IEnumerable<RecordedCall> Calls(Reaction side) => side.Fencings.DistinctBy(each => each.Subject).Select(
            it => new RecordedCall(
                it.Subject, Resource: "", "fence", it.At, new Dictionary<string, string>()) { End = it.At });
    }

    /// <summary>Finds instances that one stack monitored on time, while the other missed two intervals.</summary>
    private IEnumerable<Difference> OfMonitors() =>
        from instance in Pacemaker.After.Intersect(Ocf.After)
        let interval = After[instance.Resource]?.Monitor.TotalSeconds + 1
        let pacemakerSilence = Pacemaker.SilenceOf(instance)
        let ocfSilence = Ocf.SilenceOf(instance)
        where Math.Min(pacemakerSilence, ocfSilence) < interval
        where Math.Max(pacemakerSilence, ocfSilence) > 2 * interval
        let isPacemakerOnTime = pacemakerSilence < ocfSilence
        where (isPacemakerOnTime ? Pacemaker : Ocf).CallsOf(instance.Resource, instance.Node, "monitor").Any()
        select new Difference(
            DifferenceKind.Monitors, instance.Resource, instance.Node, isPacemakerOnTime ? "monitor" : "",
            isPacemakerOnTime ? "" : "monitor");

    /// <summary>
    /// Compares the notifications. One call may announce several actions, so each announced action is compared
    /// separately.
    /// </summary>
    private IEnumerable<Difference> OfNotifications() =>
        from at in Instances
        where IsSameEverywhere(at.Resource)
        from action in (string[])["demote", "stop", "start", "promote"]
        from peer in After.Cluster.Names
        from type in (string[])["pre", "post"]
        from difference in Compare(DifferenceKind.Notifications, at.Resource, at.Node, side =>
            side.CallsOf(at.Resource, at.Node, "notify").Any(call => Announces(call, type, action, peer)) ? type : "")
        select difference with { Action = action, Peer = peer };

    /// <summary>Returns whether the call notifies of an action on a node, as <c>pre</c> or <c>post</c>.</summary>
    private static bool Announces(RecordedCall call, string type, string action, string node) =>
        (Reaction.Meta(call, "notify_type"), Reaction.Meta(call, "notify_operation")) == (type, action)
        && Reaction.Meta(call, $"notify_{action}_uname").Split(' ').Contains(node);

    /// <summary>Compares the environment variables of matching calls, if the variables of both were recorded.</summary>
    private IEnumerable<Difference> OfEnvironment() =>
        from pair in Pairs.Concat(OtherPairs())
        where pair.Pacemaker.Environment.Count > 0 && pair.Ocf.Environment.Count > 0
        from name in pair.Pacemaker.Environment.Keys.Union(pair.Ocf.Environment.Keys)
        let theirs = ValueOf(pair.Pacemaker, name)
        let ours = ValueOf(pair.Ocf, name)
        where theirs != ours
        where !name.Contains("_notify_", StringComparison.Ordinal) || IsSameEverywhere(pair.Ocf.Resource)
        select new Difference(DifferenceKind.Environment, pair.Ocf.Resource, pair.Ocf.Node, theirs, ours)
        {
            Action = pair.Ocf.Action,
            Calls = pair,
            Variable = name.Replace("OCF_RESKEY_", "", StringComparison.Ordinal),
        };

    /// <summary>
    /// Pairs further calls of each instance: the first probe, the first monitor after its actions, and the last
    /// post-promote notification.
    /// </summary>
    private IEnumerable<(RecordedCall Pacemaker, RecordedCall Ocf)> OtherPairs()
    {
        return from at in Instances.Where(IsSame)
               from action in (string[])["probe", "monitor", "notify"]
               from pair in Calls(Pacemaker, at, action).Zip(Calls(Ocf, at, action)).Take(1)
               select pair;

        static IEnumerable<RecordedCall> Calls(Reaction side, (string Resource, string Node) at, string action)
        {
            var calls = side.CallsOf(at.Resource, at.Node, action);
            if (action == "probe") return calls;
            if (action == "monitor")
                return calls.Where(call => call.Begin > side.ActionsOf(at.Resource, at.Node).LastOrDefault()?.Begin);
            return calls.Where(IsPostPromote).TakeLast(1);

            bool IsPostPromote(RecordedCall call) =>
                side.After.Any(each => each.IsPromoted && Announces(call, "post", "promote", each.Node));
        }
    }

    /// <summary>
    /// Returns a normalized environment variable. The order within a list and the numbers of anonymous instances are
    /// not significant.
    /// </summary>
    private static string ValueOf(RecordedCall call, string name) => string.Join(
        ' ',
        call.Environment.GetValueOrDefault(name, "").Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(word => name.EndsWith("_resource", StringComparison.Ordinal) ? word.Split(':')[0] : word)
            .Order(StringComparer.Ordinal));
}
