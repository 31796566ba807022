using System.Text;
using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Wraps an edit that creates something, such as a resource or a device, and makes it idempotent: it changes nothing
/// if the object already exists with the same settings. Settings are compared after parsing, so their order, their
/// units and explicit defaults make no difference.
/// </summary>
internal sealed record MayExist(FileEdit Creation) : FileEdit
{
    internal override IReadOnlyList<string> Notes => Creation.Notes;

    internal override EditFault? Change(ref YamlMapping file)
    {
        // A new resource gets the timeouts that its agent advises, but an earlier release used the default timeouts.
        // So first compare an existing resource with the variant of the edit that ignores the advice.
        if (Creation is IResourceCreation { CreatedId: { } id, WithoutAdvice: { } creationWithoutAdvice }
            && ResourceTree.Find(file, id) is not null)
        {
            var faultWithoutAdvice = new MayExist(creationWithoutAdvice).Change(ref file);
            if (faultWithoutAdvice is null) return null;
        }

        var fault = Creation.Change(ref file);
        if (fault?.Kind != EditFaultKind.Exists) return fault;

        // The object exists. Compare the file's settings with those that it would have if the object were created anew.
        if (ReadSettings(Recreate(file)) is not { } settings) return fault;
        // Keep only the settings that are in exactly one of the two files.
        settings.SymmetricExceptWith(ReadSettings(file) ?? []);
        var differingPaths =
            string.Join(", ", settings.Select(each => each.Path).Distinct().Order(StringComparer.Ordinal));
        return differingPaths == "" ? null : fault with { Text = $"{fault.Text}. It differs in {differingPaths}" };
    }

    /// <summary>Returns the settings of a cluster file, or null if there is no file or it has errors.</summary>
    private static HashSet<Setting>? ReadSettings(YamlMapping? file)
    {
        if (file is null) return null;
        var bytes = Encoding.UTF8.GetBytes(YamlWriter.Write(file));
        if (ClusterFileReader.Read(bytes, fileName: "").Value is not { } parsed) return null;
        return [.. SettingList.Of(parsed.Cluster).All];
    }

    /// <summary>
    /// Returns the file with the existing object replaced by the one that the edit would create, or null if that is not
    /// possible.
    /// </summary>
    private YamlMapping? Recreate(YamlMapping file) => Creation switch
    {
        CreateResource resource => Recreate(file, resource.Id),
        IResourceCreation { CreatedId: { } id } => Recreate(file, id),
        AddDevice => Recreate(file, DeviceTree.Key, device => device.TextOf("id")),
        AddConstraint or PcsConstraint => Recreate(file, "constraints", ConstraintTree.FormatName),
        // The empty value removes the existing witness.
        AddWitness witness => TryApplyCreation(file.Put("quorum", witness.Key, "")),
        _ => null,
    };

    /// <summary>Recreates an item of the list under the key <paramref name="listKey"/>.</summary>
    private YamlMapping? Recreate(YamlMapping file, string listKey, Func<YamlMapping, string> nameOf)
    {
        // Apply the edit to a file without the list, so that the new item is the only one.
        var scratchFile = TryApplyCreation(file.Put(listKey, null));
        if (scratchFile?.ItemsOf(listKey) is not [YamlMapping created]) return null;
        var items = file.ItemsOf(listKey).OfType<YamlMapping>()
            .Select(item => nameOf(item) == nameOf(created) ? created : item);
        return file.PutItems(listKey, [.. items]);
    }

    /// <summary>
    /// Recreates a resource but keeps its <c>prefer</c> and <c>avoid</c>, because those come from other commands, as
    /// location constraints.
    /// </summary>
    private YamlMapping? Recreate(YamlMapping file, string id)
    {
        var withoutResource = ResourceTree.Replace(file, id, _ => null) ?? file;
        if (TryApplyCreation(withoutResource) is not { } scratchFile) return null;
        if (ResourceTree.Find(scratchFile, id) is not { } created) return null;
        // A resource that would be created in another group is not the same resource.
        if (ResourceTree.GroupOf(scratchFile, id) != ResourceTree.GroupOf(file, id)) return null;
        return ResourceTree.Replace(
            file, id, old => created.Put("prefer", old.Find("prefer")).Put("avoid", old.Find("avoid")));
    }

    /// <summary>Returns the file with the creating edit applied, or null if the edit fails.</summary>
    private YamlMapping? TryApplyCreation(YamlMapping file)
    {
        var fault = Creation.Change(ref file);
        return fault is null ? file : null;
    }
}
