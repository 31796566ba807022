namespace Ocf.Scenarios;

/// <summary>
/// Finds and edits resources in the YAML tree of a cluster file: primitives, and groups with their members.
/// </summary>
internal static class ResourceTree
{
    private const string ResourcesKey = "resources";
    private const string MembersKey = "group";

    /// <summary>The ids of all resources and groups.</summary>
    public static IEnumerable<string> IdsOf(YamlMapping file) =>
        ListResourcesAndGroups(file).Select(each => each.TextOf("id"));

    public static YamlMapping? Find(YamlMapping file, string id) =>
        ListResourcesAndGroups(file).FirstOrDefault(each => each.TextOf("id") == id);

    /// <summary>
    /// Resolves the name that pcs gives to a clone, such as <c>db-clone</c> or <c>db-master</c>, to the id <c>db</c>.
    /// Returns null if there is no such clone, or if a resource has exactly that name.
    /// </summary>
    public static string? ResolveCloneName(YamlMapping file, string name)
    {
        if (StripCloneSuffix(name) is not { } id || Find(file, name) is not null) return null;
        if (Find(file, id) is not { } resource) return null;
        // A database is a clone even if the file does not say so.
        var completed = (YamlMapping)DatabaseResourceReader.ApplyImpliedSettings(resource);
        return completed.Find("clone") is null ? null : id;
    }

    /// <summary>Replaces each word that is the pcs name of a clone, such as <c>db-clone</c>, with its id.</summary>
    public static string[] ResolveCloneNames(YamlMapping file, IEnumerable<string> words) =>
        [.. words.Select(word => ResolveCloneName(file, word) ?? word)];

    /// <summary>Strips the suffix that pcs adds to the id of a clone. Returns null if the name has none.</summary>
    public static string? StripCloneSuffix(string name)
    {
        var dash = name.LastIndexOf('-');
        var hasCloneSuffix = dash > 0 && name[dash..] is "-clone" or "-master";
        return hasCloneSuffix ? name[..dash] : null;
    }

    /// <summary>The id of the group with that member; null if there is none.</summary>
    public static string? GroupOf(YamlMapping file, string id) =>
        ListResourcesAndGroups(file).FirstOrDefault(each => MembersOf(each).Contains(id))?.TextOf("id");

    public static IEnumerable<string> MembersOf(YamlMapping group) =>
        group.ItemsOf(MembersKey).OfType<YamlMapping>().Select(each => each.TextOf("id"));

    /// <summary>Returns an error such as "there is no resource or group 'vpi'. Did you mean 'vip'?"</summary>
    public static EditFault CreateUnknownResourceFault(YamlMapping file, string id) => new(
        EditFaultKind.Unknown, $"there is no resource or group '{id}'.{Suggestion.For(id, IdsOf(file))}");

    public static YamlMapping Add(YamlMapping file, YamlMapping resource) =>
        file.PutItems(ResourcesKey, [.. file.ItemsOf(ResourcesKey), resource]);

    /// <summary>Makes the resource the last member of a group, which may be new.</summary>
    public static YamlMapping AddToGroup(string group, YamlMapping file, YamlMapping resource) =>
        Replace(file, group, found => found.PutItems(MembersKey, [.. found.ItemsOf(MembersKey), resource]))
        ?? Add(file, new MappingBuilder().Add("id", group).Mapping.PutItems(MembersKey, [resource]));

    /// <summary>Returns the file with a resource or group changed, or null if there is none with that id.</summary>
    /// <param name="change">
    /// Returns the changed resource, or null to remove it. A group is removed with its last member.
    /// </param>
    public static YamlMapping? Replace(YamlMapping file, string id, Func<YamlMapping, YamlMapping?> change) =>
        ReplaceIn(file.ItemsOf(ResourcesKey), id, change) is { } items ? file.PutItems(ResourcesKey, items) : null;

    private static IEnumerable<YamlMapping> ListResourcesAndGroups(YamlMapping file) =>
        file.ItemsOf(ResourcesKey).OfType<YamlMapping>()
            .SelectMany(resource => resource.ItemsOf(MembersKey).OfType<YamlMapping>().Prepend(resource));

    /// <summary>Changes the resource in a list, or in a group of that list. Returns null if it is not there.</summary>
    private static YamlNode[]? ReplaceIn(
        IReadOnlyList<YamlNode> items, string id, Func<YamlMapping, YamlMapping?> change)
    {
        for (var i = 0; i < items.Count; i++)
        {
            if (items[i] is not YamlMapping item) continue;
            YamlMapping? changed;
            if (item.TextOf("id") == id) changed = change(item);
            else if (ReplaceIn(item.ItemsOf(MembersKey), id, change) is { } members)
                changed = members.Length == 0 ? null : item.PutItems(MembersKey, members);
            else continue;
            YamlNode[] replaced = changed is null ? [] : [changed];
            return [.. items.Take(i), .. replaced, .. items.Skip(i + 1)];
        }

        return null;
    }
}
