using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>What another cluster file would change.</summary>
internal sealed class ConfigurationDifference(ClusterConfiguration now, ClusterConfiguration next)
{
    /// <summary>The settings that differ, a line each, without passwords.</summary>
    public IReadOnlyList<string> Lines { get; } = Compare(SettingList.Of(now).All, SettingList.Of(next).All);

    /// <summary>Whether a resource that both files have gets other parameters.</summary>
    public bool ChangesParameters { get; } = now.Resources.Any(
        each => next.FindResource(each.Id) is >= 0 and var index && !AreSame(each, next.Resources[index]));

    /// <summary>The groups that the next file switches on or off, and those that only it has.</summary>
    public IReadOnlyList<ResourceGroup> Switched { get; } =
    [
        .. from @group in next.Groups
           where now.FindGroup(@group.Id) is var index && (index < 0 || now.Groups[index].Started != @group.Started)
           select @group,
    ];

    /// <summary>
    /// The groups with a resource that must be stopped by its present settings: nobody could stop it by the next ones.
    /// </summary>
    /// <param name="reloadable">Resources whose agents can take up the next parameters while they run.</param>
    public IReadOnlyList<ResourceGroup> ToStop(IReadOnlyList<string> reloadable) =>
        [.. now.Groups.Where(group => group.Members.Any(member => !IsKept(member, group, reloadable)))];

    /// <summary>A node that no longer looks for the group would overlook it, and another node would start it.</summary>
    public bool EndsProbesOf(ResourceGroup group) => next.FindGroup(group.Id) is >= 0 and var index
        && (next.UnprobedBy(next.Groups[index]) - now.UnprobedBy(group)).Overlaps(now.AllNodes);

    private bool IsKept(Resource resource, ResourceGroup group, IReadOnlyList<string> reloadable)
    {
        var index = next.FindGroup(group.Id);
        return index >= 0 && !EndsProbesOf(group) && next.Groups[index].Members.Any(other =>
            other.Id == resource.Id && other.Agent == resource.Agent && other.Process.User == resource.Process.User
            && (reloadable.Contains(resource.Id) || AreSame(other, resource)));
    }

    private static bool AreSame(Resource one, Resource other) =>
        one.Parameters.Order(ByName).SequenceEqual(other.Parameters.Order(ByName));

    private static Comparer<KeyValuePair<string, string>> ByName { get; } =
        Comparer<KeyValuePair<string, string>>.Create((left, right) => string.CompareOrdinal(left.Key, right.Key));

    /// <summary>A file may have a constraint several times, such as by two tags with a common resource.</summary>
    private static Dictionary<string, Setting> ByPath(IReadOnlyList<Setting> settings) =>
        settings.GroupBy(setting => setting.Path).ToDictionary(
            same => same.Key,
            same => same.First() with
            {
                Value = string.Join(", ", same.Select(setting => setting.Value).Order(StringComparer.Ordinal)),
            });

    private static string[] Compare(IReadOnlyList<Setting> now, IReadOnlyList<Setting> next)
    {
        var (before, after) = (ByPath(now), ByPath(next));
        return
        [
            .. from path in before.Keys.Union(after.Keys).Order(StringComparer.Ordinal)
               let old = before.TryGetValue(path, out var was) ? was : default(Setting?)
               let @new = after.TryGetValue(path, out var @is) ? @is : default(Setting?)
               where old?.Value != @new?.Value
               select old is null ? $"+ {path}: {@new?.Shown}"
                   : @new is null ? $"- {path}: {old?.Shown}"
                   : $"~ {path}: {old?.Shown} -> {@new?.Shown}",
        ];
    }
}
