using System.Text;
using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Makes a creating edit idempotent: it changes nothing if the object already exists with the same settings. Settings
/// are compared after parsing, so their order, their units and explicit defaults make no difference.
/// </summary>
internal sealed record MayExist(FileEdit Creation) : FileEdit
{
    internal override IReadOnlyList<string> Notes => Creation.Notes;

    internal override EditFault? Change(ref YamlMapping file)
    {
        // A resource that an earlier release has created with the same command has the default timeouts.
        if (Creation is IResourceCreation { CreatedId: { } id, WithoutAdvice: { } plain }
            && ResourceTree.Find(file, id) is not null && new MayExist(plain).Change(ref file) is null) return null;
        var fault = Creation.Change(ref file);
        if (fault?.Kind != EditFaultKind.Exists || SettingsOf(Recreate(file)) is not { } differing) return fault;
        differing.SymmetricExceptWith(SettingsOf(file) ?? []);
        var paths = string.Join(", ", differing.Select(each => each.Path).Distinct().Order(StringComparer.Ordinal));
        return paths == "" ? null : fault with { Text = $"{fault.Text}. It differs in {paths}" };
    }

    private static HashSet<Setting>? SettingsOf(YamlMapping? file) =>
        file is not null
            && ClusterFileReader.Read(Encoding.UTF8.GetBytes(YamlWriter.Write(file)), fileName: "").Value is { } read
            ? [.. SettingList.Of(read.Cluster).All]
            : null;

    /// <summary>
    /// Returns the file with the existing object replaced by the one that the edit would create, or null if that is not
    /// possible.
    /// </summary>
    private YamlMapping? Recreate(YamlMapping file) => Creation switch
    {
        CreateResource resource => Recreate(file, resource.Id),
        IResourceCreation { CreatedId: { } id } => Recreate(file, id),
        AddDevice => Recreate(file, DeviceTree.Key, device => device.TextOf("id")),
        AddConstraint or PcsConstraint => Recreate(file, "constraints", ConstraintTree.Name),
        AddWitness witness => CreateIn(file.Put("quorum", witness.Key, "")),
        _ => null,
    };

    private YamlMapping? Recreate(YamlMapping file, string list, Func<YamlMapping, string> nameOf) =>
        CreateIn(file.Put(list, null))?.ItemsOf(list) is [YamlMapping made]
            ? file.PutItems(
                list,
                [.. file.ItemsOf(list).OfType<YamlMapping>().Select(it => nameOf(it) == nameOf(made) ? made : it)])
            : null;

    /// <summary>
    /// Recreates a resource but keeps its <c>prefer</c> and <c>avoid</c>, because those come from other commands, as
    /// location constraints.
    /// </summary>
    private YamlMapping? Recreate(YamlMapping file, string id) =>
        CreateIn(ResourceTree.Replace(file, id, _ => null) ?? file) is { } alone
        && ResourceTree.Find(alone, id) is { } made
        && ResourceTree.GroupOf(alone, id) == ResourceTree.GroupOf(file, id)
            ? ResourceTree.Replace(
                file, id, old => made.Put("prefer", old.Find("prefer")).Put("avoid", old.Find("avoid")))
            : null;

    private YamlMapping? CreateIn(YamlMapping file) => Creation.Change(ref file) is null ? file : null;
}
