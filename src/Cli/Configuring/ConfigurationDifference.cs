using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// Compares the running configuration with a new one: which settings differ, and which resources are affected.
/// </summary>
internal sealed class ConfigurationDifference(ClusterConfiguration current, ClusterConfiguration next)
{
    /// <summary>The settings that differ, a line each, without passwords.</summary>
    public IReadOnlyList<string> Lines => Compare(SettingList.Of(current).All, SettingList.Of(next).All);

    /// <summary>
    /// The resources that are deleted or redefined, so that their running instances cannot stay as they are.
    /// </summary>
    public IReadOnlyList<string> Outdated { get; } =
    [
        .. from each in current.Resources
           let index = next.FindResource(each.Id, each.Index)
           where index < 0 || !HaveSameDefinition(each, next.Resources[index])
           select each.Id,
    ];

    public IReadOnlyList<string> Created { get; } =
        [.. next.Resources.Where(each => current.FindResource(each.Id, each.Index) < 0).Select(each => each.Id)];

    private static bool HaveSameDefinition(Resource one, Resource other) =>
        one.Agent == other.Agent && one.Process.User == other.Process.User
        && one.Parameters.Order(ByName).SequenceEqual(other.Parameters.Order(ByName));

    private static Comparer<KeyValuePair<string, string>> ByName { get; } =
        Comparer<KeyValuePair<string, string>>.Create((left, right) => string.CompareOrdinal(left.Key, right.Key));

    /// <summary>
    /// Indexes the settings by path, and merges duplicates. A file may have a constraint several times, such as through
    /// two tags with a common resource.
    /// </summary>
    private static Dictionary<string, Setting> IndexByPath(IReadOnlyList<Setting> settings) =>
        settings.GroupBy(setting => setting.Path).ToDictionary(
            duplicates => duplicates.Key,
            duplicates => duplicates.First() with
            {
                Value = string.Join(", ", duplicates.Select(setting => setting.Value).Order(StringComparer.Ordinal)),
            });

    private static string[] Compare(IReadOnlyList<Setting> current, IReadOnlyList<Setting> next)
    {
        var before = IndexByPath(current);
        var after = IndexByPath(next);
        var lines = new List<string>();
        foreach (var path in before.Keys.Union(after.Keys).Order(StringComparer.Ordinal))
        {
            var oldSetting = before.TryGetValue(path, out var foundBefore) ? foundBefore : default(Setting?);
            var newSetting = after.TryGetValue(path, out var foundAfter) ? foundAfter : default(Setting?);
            if (oldSetting?.Value == newSetting?.Value) continue;
            if (oldSetting is null) lines.Add($"+ {path}: {newSetting?.Shown}");
            else if (newSetting is null) lines.Add($"- {path}: {oldSetting?.Shown}");
            else lines.Add($"~ {path}: {oldSetting?.Shown} -> {newSetting?.Shown}");
        }

        return [.. lines];
    }
}
