using Ocf.Client;
using Ocf.Kernel;
using Ocf.Resources;
using static Ocf.Monitor.Wording;

namespace Ocf.Monitor;

/// <summary>A snapshot and its <see cref="HealthVerdict"/>, arranged for the page.</summary>
internal sealed class Assessment
{
    public Assessment(Snapshot snapshot)
    {
        var verdict = snapshot.EvaluateHealth();
        Snapshot = snapshot;
        Health = snapshot.IsAnswering ? verdict.Level : HealthLevel.Unknown;
        Resources = [.. verdict.Resources.OrderByDescending(each => each.Level)];
        Survival =
        [
            .. from node in Status.Nodes
               where node.IsMember
               select snapshot.Survival.FirstOrDefault(each => each.Node == node.Name)
                   ?? NodeSurvival.Unknown(node.Name, "the node has given no forecast"),
        ];
        // Findings that differ only in their location are merged into one, which lists the first few locations.
        Findings =
        [
            .. from each in verdict.Findings
               group each by (each.Level, each.Finding.Sentence, each.Reason,
                   string.Concat(each.Remedies)) into duplicates
               select duplicates.First() with { Location = ListFirst(duplicates.Select(each => each.Location)) },
        ];
    }

    public Snapshot Snapshot { get; }

    public ClusterStatus Status => Snapshot.Status;

    /// <summary>The current time: when the snapshot was taken, plus its age.</summary>
    public DateTimeOffset Now => Snapshot.TakenAt + Snapshot.Age;

    /// <summary>The verdicts of the resources, worst first.</summary>
    public ResourceVerdict[] Resources { get; }

    /// <summary>The findings of the verdict, worst first.</summary>
    public HealthFinding[] Findings { get; }

    /// <summary>The forecast for the failure of each member.</summary>
    public NodeSurvival[] Survival { get; }

    public HealthLevel Health { get; }

    public static HealthLevel LevelOf(DeviceSummary device) =>
        device.IsUsable switch { true => HealthLevel.Ok, false => HealthLevel.Warning, null => HealthLevel.Unknown };

    public HealthLevel LevelOf(NodeSummary node) =>
        DescribeDegradation(node) is null ? HealthVerdict.LevelOf(node) : HealthLevel.Warning;

    /// <summary>Returns what is wrong with a member's link, disk or processor, or null if nothing is.</summary>
    public string? DescribeDegradation(NodeSummary node) =>
        Snapshot.Peers.FirstOrDefault(peer => node.IsMember && peer.Node == node.Name && !peer.IsWell)?.Verdict;
}
