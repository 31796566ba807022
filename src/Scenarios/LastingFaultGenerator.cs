using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Adds a final, long-lasting fault to a run of a <see cref="ReferenceArchitecture"/>. The fault starts once the
/// cluster has recovered from the random faults, and outlasts every configured timer, so that invariant L11
/// (<c>served-during-faults</c>) applies to it. The steps are written as fragments of scenario YAML.
/// </summary>
internal sealed class LastingFaultGenerator(ClusterConfiguration cluster, RandomSource random)
{
    /// <summary>The start time, by which the last repair after the random faults is over.</summary>
    private const string StartClause = "at: 3m";

    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(1);

    // The names of the random node and resource that the fault affects.
    private readonly string _node =
        cluster.NameOf(NodeSelectorResolver.PickRandom(cluster.AllNodes, count: 1, random).Lowest);
    private readonly string _resource = cluster.Resources[(int)random.Below(cluster.Resources.Count)].Id;

    /// <summary>
    /// The duration of the fault: long enough to recover from a lost node and to restart the slowest resource. The
    /// cluster's <c>fence-loop-window</c> is not added, because its expiry changes nothing by itself.
    /// </summary>
    private string DurationClause => "for: " + TimeText.Write(
        RecoveryBound.ForNodeLoss(cluster) + cluster.Resources.Max(each => each.StartTimeout + each.StopTimeout)
            + Margin);

    /// <summary>The keys of <c>fail-resource</c> that select the resource on its primary or active node.</summary>
    private string TargetClause
    {
        get
        {
            var isPromotable = cluster.Resources[cluster.FindResource(_resource)].IsPromotable;
            var selector = isPromotable ? "primary" : "owner";
            return $"id: {_resource}, node: " + selector + $"({_resource})";
        }
    }

    public void AddRandomFault(ScenarioDraft draft)
    {
        var candidates = ListCandidateFaults().ToList();
        foreach (var step in candidates[(int)random.Below(candidates.Count)]) draft.AddStep($"{StartClause}, {step}");
    }

    /// <summary>Returns the faults to choose from, each as the steps that inject it.</summary>
    private IEnumerable<string[]> ListCandidateFaults()
    {
        // A node whose cable is pulled loses its witness too.
        string[] witnessSteps =
            cluster.Quorum.Witness is null ? [] : [$"{DurationClause}, fail-witness: {{how: cut, from: {_node}}}"];
        yield return [$"{DurationClause}, power-off: {_node}"];
        yield return [$"kill: {_node}"];
        yield return [$"{DurationClause}, pause: {_node}"];
        yield return [$"{DurationClause}, unplug: {_node}", .. witnessSteps];
        yield return [$"{DurationClause}, partition: halves"];
        yield return [$"{DurationClause}, slow: {{node: {_node}, takes: {FaultSizes.SlowProcessor}}}"];

        // A node is lost while all disks are slow.
        yield return
        [
            $"{DurationClause}, disk: {{node: all, how: slow, takes: {FaultSizes.SlowDisk}}}",
            $"{DurationClause}, power-off: {_node}",
        ];

        // A resource dies, and cannot be started again on its node.
        yield return [$"{DurationClause}, fail-resource: {{{TargetClause}, action: start}}",
            $"fail-resource: {{{TargetClause}, how: die}}"];

        // A resource dies while one action of its agent hangs.
        var action = random.OneOf("start", "stop", "monitor");
        yield return
        [
            $"{DurationClause}, fail-resource: {{{TargetClause}, action: {action}, how: hang}}",
            $"fail-resource: {{{TargetClause}, how: die}}",
        ];

        // A node freezes while a shared fence device hangs, if the cluster has such a device.
        foreach (var device in cluster.Fencing.Where(each => each.IsShared).Take(1))
            yield return [$"{DurationClause}, fail-device: {{device: {device.Id}, how: hang}}",
                $"{DurationClause}, pause: {_node}"];
    }
}

/// <summary>The severity of the gray faults in the reference runs and in the exhaustive search.</summary>
internal static class FaultSizes
{
    /// <summary>The processing time per input, as on a machine that swaps.</summary>
    public const string SlowProcessor = "100ms..400ms";

    /// <summary>The time per sync, as on a storage system that is rebuilding.</summary>
    public const string SlowDisk = "2s..3s";
}
