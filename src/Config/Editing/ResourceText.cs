namespace Ocf.Scenarios;

/// <summary>One resource or group of a cluster file, as a YAML document of its own.</summary>
internal static class ResourceText
{
    /// <summary>
    /// Returns the resource as YAML, followed by its group and constraints as comments. Returns null with the reason in
    /// <c>fault</c>.
    /// </summary>
    /// <param name="id">The resource's id, or null for the list of all resources.</param>
    public static string? Of(string text, string? id, out EditFault? fault)
    {
        fault = null;
        var file = ClusterList.Read(text) ?? new YamlMapping(Place: default, Entries: []);
        if (id is null)
            return YamlWriter.Write(
                new YamlMapping(Place: default, Entries: []).Put(
                    "resources", new YamlSequence(Place: default, file.ItemsOf("resources"))));
        id = ResourceTree.CloneNamed(file, id) ?? id;
        if (ResourceTree.Find(file, id) is not { } resource)
        {
            fault = ResourceTree.Unknown(file, id);
            return null;
        }

        var group = ResourceTree.GroupOf(file, id);
        string[] ids = [id, group ?? id, resource.TextOf("template"), .. ResourceTree.MembersOf(resource)];
        var tags = file.Find("tags") as YamlMapping ?? new YamlMapping(Place: default, Entries: []);
        var own = tags.Entries.Select(each => each.Key.Value)
            .Where(tag => tags.ItemsOf(tag).OfType<YamlScalar>().Any(each => ids.Contains(each.Value)));
        return YamlWriter.Write(resource) + (group is null ? "" : $"# in the group {group}\n")
            + string.Concat(ConstraintTree.About(file, [.. ids, .. own]).Select(each => $"# {each}\n"));
    }
}

/// <summary>Puts an edited <see cref="ResourceText"/> back, unless the resource has changed meanwhile.</summary>
/// <param name="Shown">The text before it was edited.</param>
internal sealed record ReplaceResource(string Id, string Shown, string Edited, string FileName) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        var read = FileReader.Read(Edited, FileName, (root, values) => values.Mapping(root, "a resource")?.Mapping);
        if (read.Diagnostics.Count > 0) return EditFault.Misread(string.Join('\n', read.Diagnostics));
        if (read.Value is not { } edited || edited.TextOf("id") != Id)
            return EditFault.Misread($"{FileName}: keep 'id: {Id}'; to rename a resource, delete and create it");
        if (ResourceTree.Find(file, Id) is not { } present) return ResourceTree.Unknown(file, Id);
        if (ClusterList.Read(Shown) is not { } shown || shown.ContentEquals(edited) || present.ContentEquals(edited))
            return null;
        if (ClusterList.Read(YamlWriter.Write(present))?.ContentEquals(shown) != true)
            return new EditFault(EditFaultKind.Exists, $"another change of '{Id}' came first; edit it again");
        file = ResourceTree.Replace(file, Id, old => (YamlMapping)Graft(old, edited)) ?? file;
        return null;
    }

    /// <summary>
    /// Merges the edited tree into the old one. Unchanged nodes keep their position in the cluster file, and so their
    /// comments.
    /// </summary>
    private static YamlNode Graft(YamlNode? old, YamlNode edited) => edited switch
    {
        _ when old?.ContentEquals(edited) == true => old,
        YamlMapping mapping => (old as YamlMapping ?? new(Place: default, Entries: [])) with
        {
            Entries =
            [
                .. from each in mapping.Entries
                   let known = (old as YamlMapping)?.Entries.FirstOrDefault(entry => entry.Key.ContentEquals(each.Key))
                   select (known ?? new(each.Key with { Place = default }, each.Value)) with
                   {
                       Value = Graft(known?.Value, each.Value),
                   },
            ],
        },
        YamlSequence list => (old as YamlSequence ?? new(Place: default, Items: [])) with
        {
            Items =
            [
                .. from each in list.Items
                   let members = (old as YamlSequence)?.Items.OfType<YamlMapping>()
                   let id = (each as YamlMapping)?.TextOf("id")
                   select Graft(members?.FirstOrDefault(member => id != "" && member.TextOf("id") == id), each),
            ],
        },
        _ => edited with { Place = default, Anchor = null, Alias = null },
    };
}
