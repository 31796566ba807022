using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>
/// Merges the options of a group's members into the group. Pacemaker sets some options per member that Ocf has only for
/// the whole group.
/// </summary>
internal static class GroupImport
{
    /// <summary>Returns the group with the merged options, and reports each option that changes for a member.</summary>
    /// <param name="group">The group, with only its own options set.</param>
    /// <param name="memberMetas">The meta attributes of each member, including inherited ones.</param>
    public static ResourceGroup Merge(ResourceGroup group, List<Attributes> memberMetas, ClusterProperties properties)
    {
        // Each entry is a copy of the group with the options that one member would give it.
        var memberOptions = memberMetas.ConvertAll(meta => meta.Consume(ResourceOptions.Group, group));

        // The group counts as started if it is started itself, or if its first member is.
        var isStarted = group.Started || memberOptions[0].Started;

        // In Pacemaker, each running member adds the stickiness that it inherits from the group. The members from the
        // first stopped one onwards do not run, so they are not counted.
        var countedMemberCount = memberOptions.TakeWhile(IsMemberStarted).Count();
        var inheritsStickiness = memberOptions
            .Select((each, i) => i < countedMemberCount && each.Stickiness == group.Stickiness).ToList();
        var inheritedStickiness = 0;
        foreach (var inherits in inheritsStickiness)
            if (inherits)
                inheritedStickiness = Score.Add(inheritedStickiness, group.Stickiness);

        var merged = group with
        {
            Started = isStarted,
            StaysUnpromoted = isStarted && memberOptions.Exists(each => each.StaysUnpromoted),
            Stickiness = inheritedStickiness,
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
                    Started = IsMemberStarted(memberOptions[i]),

                    // An inherited stickiness is already part of the group's.
                    Stickiness = inheritsStickiness[i] ? 0 : memberOptions[i].Stickiness,
                }),
            ],
        };

        ReportChangedOptions(group, merged, memberMetas, memberOptions);
        return merged;

        // If the whole group is stopped, no member is marked as stopped by itself, so starting the group starts all.
        bool IsMemberStarted(ResourceGroup options) => options.Started || !isStarted;
    }

    /// <summary>
    /// Looks at the options in which a member differs from its group, and reports those that the merge has changed.
    /// </summary>
    private static void ReportChangedOptions(
        ResourceGroup group, ResourceGroup merged, List<Attributes> memberMetas, List<ResourceGroup> memberOptions)
    {
        foreach (var (meta, member) in memberMetas.Zip(memberOptions))
        foreach (var option in ResourceOptions.Group.FindDifferingOptions(member, group))
        {
            // Ocf also has this option for a single member, so the member keeps its value.
            if (ResourceOptions.Member.Options.Any(each => each.Name == option.Name)) continue;

            // All members agree on the value, and the group now has it, so nothing changes for any of them.
            if (memberOptions.TrueForAll(each => option.FormatValue(each) == option.FormatValue(merged))) continue;
            meta.AddRemark(
                option.Name, option.Name == "priority" ? ImportImpact.Operation : ImportImpact.Placement,
                $"is an option of the whole group here: {group.Id} has {option.FormatValue(merged)}");
        }
    }
}
