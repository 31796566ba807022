using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Reads and writes the list <c>groups</c> of the scenario step <c>reconfigure</c>. Each item names a resource group,
/// and may set its members or its <c>clone-max</c>.
/// </summary>
internal static class GroupChangeYaml
{
    /// <summary>Returns the YAML list of the changes, or null if there are none.</summary>
    public static YamlSequence? Write(IReadOnlyList<GroupChange> changes)
    {
        if (changes.Count == 0) return null;
        var items = changes.Select(each => new MappingBuilder()
            .Add("id", each.Id)
            .Add("members", each.Members is { } members ? MappingBuilder.CreateSequence(members) : null)
            .AddUnless(each.CloneMax == 0, "clone-max", $"{each.CloneMax}")
            .Mapping);
        return new(Place: default, [.. items]);
    }

    public static List<GroupChange> Read(VerbParseContext context, YamlNode? value)
    {
        var values = context.Values;
        var changes = new List<GroupChange>();
        foreach (var item in values.List(value, "'groups'"))
        {
            if (values.Mapping(item, "a group") is not { } mapping) continue;
            var index = context.ResolveGroup(mapping.Require("id"));
            var membersNode = mapping.Get("members");
            var cloneMax =
                values.Number(mapping.Get("clone-max"), "'clone-max'", otherwise: 0, min: 1, NodeSet.Capacity);
            string[] members =
                [.. values.List(membersNode, "'members'")
                    .Select(member => values.Scalar(member, "an id")?.Value ?? "")];
            mapping.Finish();
            if (index is not { } groupIndex) continue;
            var group = context.Cluster.Groups[groupIndex];
            var problem = changes.Exists(each => each.Id == group.Id)
                ? "stands twice in 'groups'"
                : FindProblem(group, members, cloneMax);
            if (problem is null) changes.Add(new GroupChange(group.Id, membersNode is null ? null : members, cloneMax));
            else context.ReportError(item.Place, Codes.Contradiction, $"'{group.Id}' {problem}");
        }

        return changes;
    }

    /// <summary>
    /// Returns why the change does not fit the group, or null. A <c>cloneMax</c> of 0 means that the key is absent.
    /// </summary>
    private static string? FindProblem(ResourceGroup group, string[] members, int cloneMax)
    {
        if (cloneMax > 0 && group.CloneOptions is null) return "is no clone, so it takes no 'clone-max'";
        var memberIds = group.Members.Select(each => each.Id).ToList();
        var distinctKnownCount = members.Intersect(memberIds).Count();
        var hasUnknownOrRepeated = distinctKnownCount < members.Length;
        return hasUnknownOrRepeated ? $"has the members {string.Join(", ", memberIds)}; name each at most once" : null;
    }
}
