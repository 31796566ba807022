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
    /// <summary>The error message with which the simulator and the lab refuse such a change in a normal run.</summary>
    public const string WhyOnlyCompared =
        "the checkers judge by the groups of the scenario, so only 'ocf real compare' plays 'groups'";

    /// <summary>
    /// Applies the change, and removes the constraints on removed resources. The caller must renumber the indexes.
    /// </summary>
    public ClusterConfiguration AppliedTo(ClusterConfiguration file)
    {
        var changed = file.Groups.First(each => each.Id == Id);
        var members = Members?.Select(id => changed.Members.First(it => it.Id == id)) ?? changed.Members;
        Resource[] kept =
        [
            .. from each in members
               select CloneMax > 0 && each.CloneOptions is { } clone
                   ? each with { CloneOptions = clone with { Max = CloneMax } }
                   : each,
        ];
        var gone = changed.Members.Select(each => each.Id).Except(kept.Select(each => each.Id)).ToHashSet();
        if (kept.Length == 0) gone.Add(Id);
        return file with
        {
            Locations = [.. file.Locations.Where(each => !gone.Overlaps(each.Resources))],
            Tickets = [.. file.Tickets.Where(each => !gone.Contains(each.Resource))],
            Colocations = [.. file.Colocations.Where(each => !gone.Overlaps([each.Dependent, each.Primary]))],
            Orders = [.. file.Orders.Where(each => !gone.Overlaps(each.Firsts.Append(each.Then)))],
            Groups =
            [
                .. from each in file.Groups
                   where !gone.Contains(each.Id)
                   select each.Id == Id ? each with { Members = kept } : each,
            ],
        };
    }
}
