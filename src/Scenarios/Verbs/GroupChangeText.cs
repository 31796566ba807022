using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Reads and writes <c>groups</c> of the verb <c>reconfigure</c>.</summary>
internal static class GroupChangeText
{
    /// <summary>Returns the YAML list of the changes, or null if there are none.</summary>
    public static YamlSequence? Write(IReadOnlyList<GroupChange> changes)
    {
        if (changes.Count == 0) return null;
        var items = changes.Select(each => new MappingBuilder()
            .Add("id", each.Id)
            .Add("members", each.Members is { } members ? MappingBuilder.Words(members) : null)
            .AddUnless(each.CloneMax == 0, "clone-max", $"{each.CloneMax}")
            .Mapping);
        return new(Place: default, [.. items]);
    }

    public static List<GroupChange> Read(VerbReading reading, YamlNode? value)
    {
        var values = reading.Values;
        var changes = new List<GroupChange>();
        foreach (var item in values.List(value, "'groups'"))
        {
            if (values.Mapping(item, "a group") is not { } given) continue;
            var index = reading.Group(given.Require("id"));
            var listed = given.Get("members");
            var max = values.Number(given.Get("clone-max"), "'clone-max'", otherwise: 0, least: 1, NodeSet.Capacity);
            string[] members =
                [.. values.List(listed, "'members'").Select(it => values.Scalar(it, "an id")?.Value ?? "")];
            given.Finish();
            if (index is not { } found) continue;
            var group = reading.Cluster.Groups[found];
            var why = changes.Exists(each => each.Id == group.Id)
                ? "stands twice in 'groups'"
                : FindProblem(group, members, max);
            if (why is null) changes.Add(new GroupChange(group.Id, listed is null ? null : members, max));
            else reading.Error(item.Place, Codes.Contradiction, $"'{group.Id}' {why}");
        }

        return changes;
    }

    /// <summary>
    /// Returns why the change does not fit the group, or null. A <c>cloneMax</c> of 0 means that the key is absent.
    /// </summary>
    private static string? FindProblem(ResourceGroup group, string[] members, int cloneMax)
    {
        if (cloneMax > 0 && group.CloneOptions is null) return "is no clone, so it takes no 'clone-max'";
        var known = group.Members.Select(each => each.Id).ToList();
        var hasUnknownOrRepeated = members.Intersect(known).Count() < members.Length;
        return hasUnknownOrRepeated ? $"has the members {string.Join(", ", known)}; name each at most once" : null;
    }
}
