using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// Translates a promotable <see cref="UniqueClone"/> for the scheduler (paper 4.4.5). The configuration has each of its
/// instances as a separate group, but they compete for the promoted role, so the scheduler gets them within one clone.
/// </summary>
internal static class PromotableUniqueClones
{
    /// <summary>
    /// Returns the scheduler's id of the clone if the given id is part of a unique clone with roles; otherwise null.
    /// </summary>
    public static string? FindCloneId(ClusterConfiguration configuration, string id) =>
        configuration.Groups[configuration.FindGroupWith(id)] is { IsPromotable: true, Instance.Owner: var clone }
            ? clone.Id + SchedulerModel.CloneSuffix
            : null;

    /// <summary>
    /// Returns the definitions, with the instances of each promotable unique clone wrapped in one clone.
    /// </summary>
    /// <param name="definitions">By group.</param>
    public static IReadOnlyList<ResourceDefinition> WrapInstancesInClones(
        IReadOnlyList<ResourceGroup> groups, IReadOnlyList<ResourceDefinition> definitions)
    {
        Invariant.That(groups.Count == definitions.Count);
        var result = new List<ResourceDefinition>(groups.Count);
        // The instances of a clone are consecutive groups. The first one yields the clone, which includes the others.
        foreach (var group in groups)
            if (group is not { IsPromotable: true, Instance: { } instance }) result.Add(definitions[group.Index]);
            else if (instance.Number == 0) result.Add(DefineClone(instance.Owner, definitions.Skip(group.Index)));
        return result;
    }

    private static ResourceDefinition DefineClone(UniqueClone clone, IEnumerable<ResourceDefinition> instances) =>
        new(ResourceKind.Clone, clone.Id + SchedulerModel.CloneSuffix)
        {
            Children = [.. instances.Take(clone.Max)],
            Settings = new()
            {
                Priority = Score.Clamp(clone.Pattern.Priority),
                CloneSettings = new(clone.Max, IsPromotable: true, clone.PromotedMax)
                {
                    IsUnique = true, HasNamedInstances = true, NodeMax = Math.Max(1, clone.NodeMax),
                    PromotedNodeMax = clone.PromotedNodeMax,
                },
            },
        };
}
