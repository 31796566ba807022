using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Adds a final, long-lasting fault to a run of a <see cref="ReferenceArchitecture"/>. The fault starts once the
/// cluster has recovered from the random faults, and outlasts every configured timer, so that invariant L11
/// (<c>served-during-faults</c>) applies to it. The steps are written as fragments of scenario YAML.
/// </summary>
internal sealed class LastingFaults(ClusterConfiguration cluster, RandomSource random)
{
    /// <summary>The start time, by which the last repair after the random faults is over.</summary>
    private const string Begins = "at: 3m";

    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(1);

    private readonly string _node = cluster.NameOf(NodeChooser.Draw(cluster.AllNodes, count: 1, random).Lowest);
    private readonly string _resource = cluster.Resources[(int)random.Below(cluster.Resources.Count)].Id;

    /// <summary>
    /// The duration of the fault. The fence-loop window is not included, because its expiry changes nothing by itself.
    /// </summary>
    private string Lasts => "for: " + TimeText.Write(
        RecoveryBound.OfNodes(cluster) + cluster.Resources.Max(each => each.StartTimeout + each.StopTimeout) + Margin);

    /// <summary>The keys of <c>fail-resource</c> that select the resource on its primary or active node.</summary>
    private string Victim => $"id: {_resource}, node: "
        + (cluster.Resources[cluster.FindResource(_resource)].IsPromotable ? "primary" : "owner") + $"({_resource})";

    public void AddOneTo(Draft draft)
    {
        var kinds = Kinds().ToList();
        foreach (var step in kinds[(int)random.Below(kinds.Count)]) draft.AddStep($"{Begins}, {step}");
    }

    /// <summary>Returns the faults to choose from, each as the steps that inject it.</summary>
    private IEnumerable<string[]> Kinds()
    {
        string[] witness =
            cluster.Quorum.Witness is null ? [] : [$"{Lasts}, fail-witness: {{how: cut, from: {_node}}}"];
        yield return [$"{Lasts}, power-off: {_node}"];
        yield return [$"kill: {_node}"];
        yield return [$"{Lasts}, pause: {_node}"];
        yield return [$"{Lasts}, unplug: {_node}", .. witness];
        yield return [$"{Lasts}, partition: halves"];
        yield return [$"{Lasts}, slow: {{node: {_node}, takes: {FaultSizes.SlowProcessor}}}"];
        yield return
        [
            $"{Lasts}, disk: {{node: all, how: slow, takes: {FaultSizes.SlowDisk}}}", $"{Lasts}, power-off: {_node}",
        ];
        yield return [$"{Lasts}, fail-resource: {{{Victim}, action: start}}", $"fail-resource: {{{Victim}, how: die}}"];
        var action = random.OneOf("start", "stop", "monitor");
        yield return
        [
            $"{Lasts}, fail-resource: {{{Victim}, action: {action}, how: hang}}",
            $"fail-resource: {{{Victim}, how: die}}",
        ];
        foreach (var device in cluster.Fencing.Where(each => each.IsShared).Take(1))
            yield return [$"{Lasts}, fail-device: {{device: {device.Id}, how: hang}}", $"{Lasts}, pause: {_node}"];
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
