using Ocf.Client;
using Ocf.Resources;
using static Ocf.Monitor.Wording;

namespace Ocf.Monitor;

/// <summary>Something that needs an administrator's attention.</summary>
internal sealed record Finding(Severity Severity, string Text, IReadOnlyList<Remedy>? Remedies = null);

/// <summary>A snapshot, with what is wrong in it.</summary>
internal sealed class Assessment
{
    public Assessment(Snapshot snapshot)
    {
        Snapshot = snapshot;
        Resources = ResourceHealth.AllOf(snapshot);
        Survival =
        [
            .. from node in Status.Nodes
               where node.IsMember
               select snapshot.Survival.FirstOrDefault(each => each.Node == node.Name)
                   ?? NodeSurvival.Unknown(node.Name, "the node has given no forecast"),
        ];
        Findings =
        [
            .. OfNodes().Concat(OfResources()).Concat(OfRedundancy()).DistinctBy(each => each.Text)
                .OrderByDescending(each => each.Severity),
        ];
    }

    public Snapshot Snapshot { get; }

    public ClusterStatus Status => Snapshot.Status;

    public DateTimeOffset Now => Snapshot.TakenAt + Snapshot.Age;

    /// <summary>Worst first, as are the findings.</summary>
    public ResourceHealth[] Resources { get; }

    public Finding[] Findings { get; }

    /// <summary>One for each member.</summary>
    public NodeSurvival[] Survival { get; }

    public Severity Health =>
        Snapshot.IsAnswering ? Findings.FirstOrDefault()?.Severity ?? Severity.Ok : Severity.Unknown;

    public static Severity SeverityOf(DeviceSummary device) =>
        device.IsUsable switch { true => Severity.Ok, false => Severity.Warning, null => Severity.Unknown };

    public Severity SeverityOf(NodeSummary node) => node.Condition switch
    {
        NodeCondition.Unclean => Severity.Critical,
        NodeCondition.Online when ComplaintAbout(node) is null => node.HasReported ? Severity.Ok : Severity.Unknown,
        _ => Severity.Warning,
    };

    /// <summary>What is wrong with a member's link, disk or processor.</summary>
    public string? ComplaintAbout(NodeSummary node) =>
        Snapshot.Peers.FirstOrDefault(peer => node.IsMember && peer.Node == node.Name && !peer.IsWell)?.Verdict;

    private IEnumerable<Finding> OfNodes()
    {
        var details = Status.Details;
        if (details.View is null) yield return new(Severity.Critical, $"{details.Node} has not joined the cluster");
        else if (!details.IsQuorate)
            yield return new(Severity.Critical, $"{details.Node} has no quorum; another partition may have it");
        foreach (var same in Status.Nodes.GroupBy(node => node.Condition))
        {
            var names = $"{Some(same.Select(node => node.Name))} {(same.Count() == 1 ? "is" : "are")}";
            if (same.Key == NodeCondition.Unclean)
                yield return new(Severity.Critical, $"{names} unclean: lost, and not confirmed off");
            else if (same.Key is NodeCondition.Standby or NodeCondition.Maintenance)
                yield return new(Severity.Warning, $"{names} in {Spelled(same.Key)}");
            else if (same.Key != NodeCondition.Online)
                yield return new(Severity.Warning, $"{names} {Spelled(same.Key)}");
        }

        foreach (var node in Status.Nodes)
            if (ComplaintAbout(node) is { } complaint)
                yield return new(Severity.Warning, $"{node.Name} is {complaint}");
        foreach (var agent in details.Missing)
            yield return new(Severity.Critical, $"{details.Node} cannot run {agent}");
    }

    private IEnumerable<Finding> OfResources()
    {
        var troubled = Resources.Where(each => each.Severity > Severity.Ok);
        foreach (var same in troubled.GroupBy(each => (each.Severity, each.State)))
        {
            var why = same.Select(each => each.Resource.Obstacle).Distinct().ToArray() is [not "" and var common]
                && !Status.Details.Waits.Any(wait => wait.Reason == common) ? $"; {common}" : "";
            var ids = Some(same.Select(each => each.Resource.Id));
            yield return new(same.Key.Severity, $"{ids}: {same.Key.State}{why}");
        }

        foreach (var same in Status.Details.Waits.GroupBy(wait => (wait.Reason, string.Concat(wait.Remedies))))
            yield return new(
                Severity.Warning, $"{Some(same.Select(wait => wait.Subject))}: {same.Key.Reason}",
                same.First().Remedies);
    }

    private IEnumerable<Finding> OfRedundancy()
    {
        string[] vital = [.. Survival.Where(each => each.Verdict == SurvivalVerdict.Outage).Select(each => each.Node)];
        if (vital.Length > 0)
            yield return new(
                Severity.Warning,
                $"services would stay down if {(vital.Length > 1 ? "any of " : "")}{Some(vital)} failed");
        if (Status.Details.Devices.Where(each => each.Problem != "").Select(each => each.Id).ToArray() is [_, ..] ids)
            yield return new(Severity.Warning, $"failing fence devices: {Some(ids)}");
        if (Snapshot.Inventory is { IsFencingEnabled: false } && Status.Nodes.Count > 1)
            yield return new(Severity.Warning, "fencing is disabled");
        foreach (var warning in Status.Warnings) yield return new(Severity.Warning, warning);
    }
}
