using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Describes how a group or resource in a revision of the cluster file differs from the scenario's original.
/// </summary>
/// <param name="Members">A subset of its members, in their new order; null leaves them unchanged.</param>
/// <param name="CloneMax">The new <c>clone-max</c>; zero leaves it unchanged.</param>
internal sealed record GroupChange(string Id, IReadOnlyList<string>? Members, int CloneMax)
{
    /// <summary>
    /// The error message with which the simulator and the lab refuse such a change in a normal run. The checkers assume
    /// the scenario's original groups, so only <c>ocf real compare</c> accepts a step that changes them.
    /// </summary>
    public const string UnsupportedMessage =
        "the checkers judge by the groups of the scenario, so only 'ocf real compare' plays 'groups'";

    /// <summary>
    /// Applies the change, and removes the constraints on removed resources. The caller must renumber the indexes.
    /// </summary>
    public ClusterConfiguration ApplyTo(ClusterConfiguration file)
    {
        var changedGroup = file.Groups.First(each => each.Id == Id);
        var members =
            Members?.Select(id => changedGroup.Members.First(member => member.Id == id)) ?? changedGroup.Members;
        Resource[] remainingMembers =
        [
            .. from each in members
               select CloneMax > 0 && each.CloneOptions is { } clone
                   ? each with { CloneOptions = clone with { Max = CloneMax } }
                   : each,
        ];
        var removedIds =
            changedGroup.Members.Select(each => each.Id).Except(remainingMembers.Select(each => each.Id)).ToHashSet();
        if (remainingMembers.Length == 0) removedIds.Add(Id);
        return file with
        {
            Locations = [.. file.Locations.Where(each => !removedIds.Overlaps(each.Resources))],
            Tickets = [.. file.Tickets.Where(each => !removedIds.Contains(each.Resource))],
            Colocations = [.. file.Colocations.Where(each => !removedIds.Overlaps([each.Dependent, each.Primary]))],
            Orders = [.. file.Orders.Where(each => !removedIds.Overlaps(each.Firsts.Append(each.Then)))],
            Groups =
            [
                .. from each in file.Groups
                   where !removedIds.Contains(each.Id)
                   select each.Id == Id ? each with { Members = remainingMembers } : each,
            ],
        };
    }
}
