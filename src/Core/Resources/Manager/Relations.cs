using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>What groups and constraints make resources have to do with each other (paper 4.4.5).</summary>
internal static class Relations
{
    /// <summary>See <see cref="SchedulerModel.Related"/>.</summary>
    public static int[] Relate(ClusterConfiguration configuration)
    {
        var related = Enumerable.Range(0, configuration.Resources.Count).ToArray();
        foreach (var group in configuration.Groups)
            foreach (var member in group.Members)
                related[member.Index] = group is { IsPromotable: true, Instance.Number: > 0 }
                    ? related[group.Members[0].Index - 1]
                    : group.Members[0].Index;
        foreach (var each in configuration.Colocations) Join(each.Dependent, each.Primary);
        foreach (var each in configuration.Orders)
            foreach (var first in each.Firsts)
                Join(first, each.Then);
        Invariant.That(related.Index().All(each => each.Item <= each.Index));
        return related;

        void Join(string one, string other)
        {
            var (left, right) = (related[FirstOf(configuration, one)], related[FirstOf(configuration, other)]);
            for (var i = 0; i < related.Length; i++)
                if (related[i] == Math.Max(left, right))
                    related[i] = Math.Min(left, right);
        }
    }

    /// <summary>See <see cref="SchedulerModel.KeptApart"/>.</summary>
    public static List<int>[] KeepApart(ClusterConfiguration configuration)
    {
        var apart = configuration.Resources.Select(_ => new List<int>()).ToArray();
        foreach (var each in configuration.Colocations)
        {
            if (each is not { Score: <= Score.MinusInfinity, DependentRole: Role.Unknown, PrimaryRole: Role.Unknown })
                continue;
            foreach (var one in MembersOf(configuration, each.Dependent))
            foreach (var other in MembersOf(configuration, each.Primary))
            {
                apart[one].Add(other);
                apart[other].Add(one);
            }
        }

        Invariant.That(apart.Length == configuration.Resources.Count);
        return apart;
    }

    private static IEnumerable<int> MembersOf(ClusterConfiguration configuration, string id) =>
        configuration.FindGroup(id) is >= 0 and var group
            ? configuration.Groups[group].Members.Select(member => member.Index)
            : [configuration.FindResource(id)];

    private static int FirstOf(ClusterConfiguration configuration, string id) => MembersOf(configuration, id).First();
}
