using System.Globalization;
using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>From what one node tells of itself to a status of the cluster, as far as that node knows it.</summary>
internal static class StatusMapper
{
    public static StatusReport Of(NodeStatus status, DateTimeOffset now) => new(
        status.Cluster,
        status.Node,
        status.View?.Members[0].Node ?? "",
        status.Quorate,
        status.View is { } view ? $"{view.Epoch} by {view.Founder}" : "",
        now,
        [.. status.Nodes.Select(node => new NodeLine(node.Name, node.Number, StateOf(status, node.Name), node.Remote))],
        [.. status.Resources.GroupBy(resource => resource.Id).SelectMany(each => Instances(status, [.. each]))],
        [.. status.Resources.Where(one => one.FailCount > 0).Select(one => Failure(status, one))],
        [.. Fencing(status)],
        status.Missing,
        [.. Warnings(status)])
    {
        KnowsAllResources = status.KnowsAll,
        Devices = status.Fencing.Devices,
        Bans = status.Bans,
        Moves = status.Moves,
        Components =
        [
            .. from section in status.Sections
               where section.Values.Count > 0
               select section with { Values = [.. section.Values.Select(value => Aged(value, now))] },
        ],
    };

    /// <summary>The clock of another machine may be ahead, and an age is never negative.</summary>
    private static StatusValue Aged(StatusValue value, DateTimeOffset now) =>
        DateTimeOffset.TryParse(value.Since, CultureInfo.InvariantCulture, out var since)
            ? new StatusValue(value.Name, Math.Max(0, (long)(now - since).TotalSeconds))
            : value;

    private static NodeState StateOf(NodeStatus status, string name)
    {
        if (status.View is not { } view) return name == status.Node ? NodeState.Pending : NodeState.Offline;
        if (view.Has(name))
            return status.Maintenance.Contains(name) ? NodeState.Maintenance
                : status.Standby.Contains(name) ? NodeState.Standby
                : NodeState.Online;
        return status.Fencing.KnownOff.Contains(name) ? NodeState.Offline : NodeState.Unclean;
    }

    /// <summary>One line for each node on which the resource is active, or one if it is active nowhere.</summary>
    /// <param name="everywhere">One resource, on each node of which this one knows.</param>
    private static IEnumerable<ResourceLine> Instances(
        NodeStatus status, IReadOnlyList<LocalResourceStatus> everywhere) =>
        everywhere.Where(one => one.State is not ("stopped" or "unknown")).DefaultIfEmpty()
            .Select(active => Resource(status, everywhere, active));

    private static ResourceLine Resource(
        NodeStatus status, IReadOnlyList<LocalResourceStatus> everywhere, LocalResourceStatus? active)
    {
        var first = everywhere[0];
        var group = status.Groups.FirstOrDefault(one => one.Id == (first.Group == "" ? first.Id : first.Group));
        return new ResourceLine(
            first.Id,
            first.Group,
            first.Agent,
            Word(active?.State ?? (status.KnowsAll && everywhere.All(IsStopped) ? "stopped" : "unknown")),
            active?.Node ?? "",
            group?.Disabled ?? false,
            active?.State is "failed" or "stopfailed",
            active?.State == "stopfailed",
            group?.Obstacle ?? "")
        {
            IsManaged = group is not { Unmanaged: true } && !status.Maintenance.Contains(active?.Node ?? ""),
            InClone = group?.InClone,
        };
    }

    private static bool IsStopped(LocalResourceStatus one) => one.State == "stopped";

    private static string Word(string state) => state switch
    {
        // What failed may still be active.
        "failed" or "stopfailed" => "Started",
        _ => CultureInfo.InvariantCulture.TextInfo.ToTitleCase(state),
    };

    private static FailureLine Failure(NodeStatus status, LocalResourceStatus one) => new(
        one.Id, one.Node, one.Reason == "" ? "failed" : one.Reason, one.FailCount,
        status.Resources.First(own => own.Id == one.Id).MigrationThreshold, one.Failed);

    private static IEnumerable<FencingLine> Fencing(NodeStatus status)
    {
        foreach (var target in status.Fencing.Pending)
            yield return new FencingLine(target, status.Node, "", "pending", status.Fencing.Reason);
        foreach (var entry in status.Fencing.History.Reverse())
            yield return new FencingLine(entry.Target, entry.Coordinator, entry.Device, entry.Outcome, entry.Text);
    }

    private static IEnumerable<string> Warnings(NodeStatus status)
    {
        foreach (var section in status.Sections)
            foreach (var warning in section.Warnings)
                yield return $"{status.Node} {warning}";
        foreach (var one in status.Resources)
            if (one.Degraded)
                yield return $"{one.Id} on {one.Node} is {one.Reason}";
        foreach (var missing in status.Missing) yield return $"{status.Node} cannot run {missing}";
        foreach (var stranger in status.Strangers) yield return $"{status.Node}: {stranger}";
        if (status.View is not null && !status.KnowsAll)
            yield return $"{status.Node} knows its own resources only: another member has not told what it runs";
    }
}
