namespace Ocf.Scenarios;

/// <summary>
/// Formats one resource or group of a cluster file as a YAML document of its own, for an administrator to read or edit.
/// </summary>
internal static class ResourceText
{
    /// <summary>
    /// Returns the resource as YAML, followed by its group and constraints as comments. If the id is unknown, returns
    /// null with the reason in <c>fault</c>.
    /// </summary>
    /// <param name="id">The resource's id, or null for the list of all resources.</param>
    /// <param name="text">The text of the cluster file.</param>
    public static string? Format(string text, string? id, out EditFault? fault)
    {
        fault = null;
        var file = ClusterList.TryParseMapping(text) ?? new YamlMapping(Place: default, Entries: []);
        if (id is null)
        {
            var allResources = new YamlSequence(Place: default, file.ItemsOf("resources"));
            return YamlWriter.Write(new YamlMapping(Place: default, Entries: []).Put("resources", allResources));
        }

        id = ResourceTree.ResolveCloneName(file, id) ?? id;
        if (ResourceTree.Find(file, id) is not { } resource)
        {
            fault = ResourceTree.CreateUnknownResourceFault(file, id);
            return null;
        }

        var group = ResourceTree.GroupOf(file, id);
        // A constraint affects the resource if it names it, its group, its template, a member, or a tag of any of them.
        string[] relatedIds = [id, group ?? id, resource.TextOf("template"), .. ResourceTree.MembersOf(resource)];
        var tags = file.Find("tags") as YamlMapping ?? new YamlMapping(Place: default, Entries: []);
        var relatedTags = tags.Entries.Select(each => each.Key.Value)
            .Where(tag => tags.ItemsOf(tag).OfType<YamlScalar>().Any(each => relatedIds.Contains(each.Value)));
        var groupComment = group is null ? "" : $"# in the group {group}\n";
        var constraintComments =
            ConstraintTree.DescribeInvolving(file, [.. relatedIds, .. relatedTags]).Select(each => $"# {each}\n");
        return YamlWriter.Write(resource) + groupComment + string.Concat(constraintComments);
    }
}

/// <summary>Puts an edited <see cref="ResourceText"/> back, unless the resource has changed meanwhile.</summary>
/// <param name="OriginalText">The text before it was edited.</param>
internal sealed record ReplaceResource(string Id, string OriginalText, string EditedText, string FileName) : FileEdit
{
    /// <summary>Replaces the resource in the file. Returns why that is impossible, or null on success.</summary>
    internal override EditFault? Change(ref YamlMapping file)
    {
        var parsed =
            FileReader.Read(EditedText, FileName, (root, values) => values.Mapping(root, "a resource")?.Mapping);
        if (parsed.Diagnostics.Count > 0) return EditFault.Misread(string.Join('\n', parsed.Diagnostics));
        if (parsed.Value is not { } edited || edited.TextOf("id") != Id)
            return EditFault.Misread($"{FileName}: keep 'id: {Id}'; to rename a resource, delete and create it");
        if (ResourceTree.Find(file, Id) is not { } current) return ResourceTree.CreateUnknownResourceFault(file, Id);
        // There is nothing to do if the original text cannot be parsed or was not edited, or if the file has the edited
        // content already.
        if (ClusterList.TryParseMapping(OriginalText) is not { } original || original.ContentEquals(edited)
            || current.ContentEquals(edited))
            return null;
        // Detect a concurrent change. The original text was produced by YamlWriter, so write the current resource and
        // parse it again, to compare like with like.
        var currentReadBack = ClusterList.TryParseMapping(YamlWriter.Write(current));
        var hasChangedMeanwhile = currentReadBack is null || !currentReadBack.ContentEquals(original);
        if (hasChangedMeanwhile)
            return new EditFault(EditFaultKind.Exists, $"another change of '{Id}' came first; edit it again");
        file = ResourceTree.Replace(file, Id, old => (YamlMapping)Merge(old, edited)) ?? file;
        return null;
    }

    /// <summary>
    /// Merges the edited tree into the old one, which is null if the node is new. An unchanged node keeps its position
    /// in the cluster file, and so its comments. A changed node gets no position, because the position that it has
    /// refers to the edited text and not to the cluster file.
    /// </summary>
    private static YamlNode Merge(YamlNode? old, YamlNode edited) => edited switch
    {
        _ when old is not null && old.ContentEquals(edited) => old,
        YamlMapping mapping => MergeMapping(old as YamlMapping, mapping),
        YamlSequence list => MergeList(old as YamlSequence, list),
        _ => edited with { Place = default, Anchor = null, Alias = null },
    };

    /// <summary>Merges a mapping. Its entries are matched to the old ones by key.</summary>
    private static YamlMapping MergeMapping(YamlMapping? old, YamlMapping edited)
    {
        var entries = new List<YamlEntry>();
        foreach (var entry in edited.Entries)
        {
            var oldEntry = old?.Entries.FirstOrDefault(each => each.Key.ContentEquals(entry.Key));
            var baseEntry = oldEntry ?? new YamlEntry(entry.Key with { Place = default }, entry.Value);
            entries.Add(baseEntry with { Value = Merge(oldEntry?.Value, entry.Value) });
        }

        var baseMapping = old ?? new YamlMapping(Place: default, Entries: []);
        return baseMapping with { Entries = [.. entries] };
    }

    /// <summary>Merges a list. Its items are matched to the old ones by <c>id</c>. One without an id is new.</summary>
    private static YamlSequence MergeList(YamlSequence? old, YamlSequence edited)
    {
        var items = new List<YamlNode>();
        foreach (var item in edited.Items)
        {
            var id = (item as YamlMapping)?.TextOf("id");
            var oldItem = old?.Items.OfType<YamlMapping>().FirstOrDefault(each => id != "" && each.TextOf("id") == id);
            items.Add(Merge(oldItem, item));
        }

        var baseList = old ?? new YamlSequence(Place: default, Items: []);
        return baseList with { Items = [.. items] };
    }
}
