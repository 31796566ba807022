using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>
/// Merges the options of a group's members into the group. Pacemaker sets some options per member that Ocf has only for
/// the whole group.
/// </summary>
internal static class GroupImport
{
    /// <param name="group">The group, with only its own options set.</param>
    /// <param name="memberMetas">The meta attributes of each member, including inherited ones.</param>
    public static ResourceGroup Merge(ResourceGroup group, List<Attributes> memberMetas, ClusterProperties properties)
    {
        // Each entry is a copy of the group with the options that one member would give it.
        var memberOptions = memberMetas.ConvertAll(meta => meta.Consume(ResourceOptions.Group, group));
        var isStarted = group.Started || memberOptions[0].Started;
        // Each running member adds the stickiness that it inherits. Members after a stopped one do not run.
        var inheritsStickiness = memberOptions.TakeWhile(each => each.Started || !isStarted)
            .Select(each => each.Stickiness == group.Stickiness).ToList();
        var merged = group with
        {
            Started = isStarted,
            StaysUnpromoted = isStarted && memberOptions.Exists(each => each.StaysUnpromoted),
            Stickiness = inheritsStickiness.Where(inherits => inherits)
                .Aggregate(0, (sum, _) => Score.Add(sum, group.Stickiness)),
            IsManaged = memberOptions.TrueForAll(each => each.IsManaged),
            IsUnderMaintenance = memberOptions.Exists(each => each.IsUnderMaintenance),
            MultipleActive = memberOptions.Max(each => each.MultipleActive),
            // The priority of a member counts only in a fence race.
            Priority = properties.PriorityFencingDelay > TimeSpan.Zero
                ? memberOptions.Max(each => each.Priority)
                : group.Priority,
            Members =
            [
                .. group.Members.Select((member, i) => member with
                {
                    Started = memberOptions[i].Started || !isStarted,
                    Stickiness = inheritsStickiness.ElementAtOrDefault(i) ? 0 : memberOptions[i].Stickiness,
                }),
            ],
        };
        // Report each option of a member that the merge has changed for some member.
        foreach (var (meta, member) in memberMetas.Zip(memberOptions))
        foreach (var option in ResourceOptions.Group.FindDifferingOptions(member, group))
        {
            if (ResourceOptions.Member.Options.Any(each => each.Name == option.Name)) continue;
            if (memberOptions.TrueForAll(each => option.FormatValue(each) == option.FormatValue(merged))) continue;
            meta.AddRemark(
                option.Name, option.Name == "priority" ? ImportImpact.Operation : ImportImpact.Placement,
                $"is an option of the whole group here: {group.Id} has {option.FormatValue(merged)}");
        }

        return merged;
    }
}
