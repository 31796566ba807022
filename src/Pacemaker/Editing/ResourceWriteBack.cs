using System.Xml.Linq;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>Writes to a cluster file what a command has changed in a <see cref="FileDraft"/>.</summary>
/// <remarks>
/// The draft holds the resources as CIB elements, in which a clone is an element around its resource. In the file, each
/// top-level resource or group is one entry under <c>resources</c>, and a clone is only a <c>clone</c> key of that
/// entry.
/// </remarks>
/// <param name="file">The cluster file before the command.</param>
/// <param name="draft">The draft after the command.</param>
/// <param name="editOperations">Applies the operations of a primitive to its entry.</param>
/// <param name="notes">Receives notes about the result for the administrator.</param>
internal sealed class ResourceWriteBack(
    YamlMapping file, FileDraft draft, Func<XElement, YamlMapping, YamlMapping> editOperations, List<string> notes)
{
    private static readonly string[] CloneKeys =
    [
        "clone-max", "clone-min", "clone-node-max", "globally-unique", "promotable", "promoted-max",
        "promoted-node-max", .. ResourceOptions.Clone.Options.Select(option => option.Name),
    ];

    private static readonly string[] BooleanKeys =
    [
        "globally-unique", "promotable", "interleave", "ordered", "notify", "allow-migrate", "critical", "is-managed",
        "maintenance",
    ];

    /// <summary>
    /// Returns the updated file. Changed resources keep their position, new ones are appended, and references to
    /// deleted ones are removed.
    /// </summary>
    /// <exception cref="CibFault">The file cannot express the result.</exception>
    public YamlMapping BuildUpdatedFile()
    {
        var updatedEntries = new OrderedDictionary<string, YamlMapping>(StringComparer.Ordinal);
        foreach (var resource in draft.Pcs.Section("resources").Elements().Select(BuildTopLevelEntry))
            updatedEntries[resource.TextOf("id")] = resource;
        var draftedIds = draft.CopiedEntries.Select(each => each.TextOf("id")).ToHashSet();
        List<YamlNode> items = [];
        foreach (var item in file.ItemsOf("resources"))
        {
            var id = (item as YamlMapping)?.TextOf("id") ?? "";
            // An entry that was not copied into the draft stays as it is. One that was copied is replaced by its new
            // version, or is dropped if it is no longer at the top level. What remains in updatedEntries is new.
            if (!draftedIds.Contains(id)) items.Add(item);
            else if (updatedEntries.Remove(id, out var changed)) items.Add(changed);
        }

        var updatedFile = file.PutItems("resources", [.. items, .. updatedEntries.Values]);
        var isAnyDeleted = draftedIds.Except(ResourceTree.IdsOf(updatedFile)).Any();
        return isAnyDeleted ? DeleteResource.WithoutReferences(updatedFile, file) : updatedFile;
    }

    /// <summary>Converts Pacemaker's alternative spellings of a meta attribute to those of a cluster file.</summary>
    private static (string Name, string Value) Normalise(string name, string value) => name switch
    {
        "master-max" => ("promoted-max", value),
        "master-node-max" => ("promoted-node-max", value),
        "failure-timeout" when CibValue.ParseDuration(value) is { } time => (name, TimeText.Write(time)),
        "target-role" when CibValue.ParseRole(value) is { } role => (name, $"{role}"),
        _ when BooleanKeys.Contains(name) && CibValue.ParseBoolean(value) is { } flag =>
            (name, flag ? "true" : "false"),
        _ => (name, value),
    };

    private static bool IsResource(XElement element) => element.Name.LocalName is "primitive" or "group";

    /// <summary>Adds a member's node scores to those of its group, because a group is placed as a whole.</summary>
    private static YamlMapping AddScores(YamlMapping group, YamlMapping member, string key)
    {
        foreach (var (node, score) in (member.Find(key) as YamlMapping)?.Entries ?? [])
        {
            var groupScores = group.Find(key) as YamlMapping;
            var name = groupScores?.KeyOfNode(node.Value) ?? node.Value;
            var groupScore = Score.Parse(groupScores?.TextOf(name) ?? "") ?? 0;
            var memberScore = Score.Parse((score as YamlScalar)?.Value ?? "") ?? 0;
            group = group.Put(key, name, ScoreText.Write(Score.Add(groupScore, memberScore)));
        }

        return group;
    }

    /// <summary>Returns the entry for a top-level element. A clone and the resource in it share one entry.</summary>
    private YamlMapping BuildTopLevelEntry(XElement element)
    {
        if (IsResource(element)) return BuildEntry(element, isCloned: false);
        // The element is a 'clone', or a 'master', which is the older form of a promotable clone.
        var inner = element.Elements().Single(IsResource);
        var id = inner.AttributeText("id");
        var hasStandardId =
            element.AttributeText("id") == $"{id}-{element.Name}" || element.AttributeText("id") == $"{id}-clone";
        if (!hasStandardId)
            throw CibWord.FindSourceWord(element).CreateFault(
                $"a clone has no id of its own; leave '{element.AttributeText("id")}' out, and call the clone {id} or "
                + $"{id}-clone");
        RejectOperations(element);
        var resource = WithMeta(BuildEntry(inner, isCloned: true), element, isCloned: true);
        if (element.Name == "master") resource = resource.Put("clone", "promotable", "true");
        // An empty 'clone' key marks a clone whose options are all defaults. A database needs no such key.
        if (resource.Find("clone") is null && resource.TextOf("agent") != ResourceOptions.DatabaseAgent)
            resource = resource.Put("clone", new YamlMapping(Place: default, Entries: []));
        return WithRequiredOnFail(resource, draft.OriginOf(inner));
    }

    /// <summary>Returns the file's entry for a primitive or group, or a new one, with the command's changes.</summary>
    private YamlMapping BuildEntry(XElement element, bool isCloned)
    {
        // OriginOf returns the entry from which the element was copied, or null if the command created the element.
        var resource = draft.OriginOf(element) ?? CreateEntry(element);
        foreach (var (name, value) in draft.GetChangedPairs(element, FileDraft.ParameterSetName))
            resource = WithParameter(resource, name, value, isNew: draft.OriginOf(element) is null);
        resource = element.Name == "group" ? WithMembers(resource, element) : editOperations(element, resource);
        return WithMeta(resource, element, isCloned);
    }

    private static YamlMapping CreateEntry(XElement element)
    {
        var agent = string.Join(
            ':', new[] { "class", "provider", "type" }.Select(element.AttributeText).Where(part => part != ""));
        return new MappingBuilder().Add("id", element.AttributeText("id"))
            .AddUnless(agent == "", "agent", agent).Mapping;
    }

    /// <summary>
    /// Sets a parameter. Rejects <c>agent=…</c> on an existing system service: a service has no list of parameters to
    /// check against, so this attempt to change the agent would silently be stored as a parameter.
    /// </summary>
    private static YamlMapping WithParameter(YamlMapping resource, string name, string value, bool isNew)
    {
        var isService = resource.TextOf("agent").Split(':') is ["systemd" or "lsb" or "service", ..];
        if (name == "agent" && value != "" && isService && !isNew)
            throw new CibFault(
                line: 1,
                column: 1,
                $"an update changes no agent; run 'ocf resource edit {resource.TextOf("id")}', or delete the "
                + "resource and create it again");
        // Put returns a copy of the mapping with the key set, or with the key removed if the value is null or empty.
        return resource.Put("params", name, value);
    }

    /// <summary>Rebuilds the list of a group's members, and moves their node scores up to the group.</summary>
    private YamlMapping WithMembers(YamlMapping group, XElement element)
    {
        RejectOperations(element);
        List<YamlNode> members = [];
        foreach (var member in element.Elements("primitive").Select(each => BuildEntry(each, isCloned: false)))
        {
            group = AddScores(group, member, "prefer");
            group = AddScores(group, member, "avoid");
            // Putting null removes the key.
            members.Add(member.Put("prefer", null).Put("avoid", null));
        }

        return group.PutItems("group", members);
    }

    /// <summary>Writes the changed meta attributes: a clone's options under 'clone', the rest under 'meta'.</summary>
    private YamlMapping WithMeta(YamlMapping resource, XElement element, bool isCloned)
    {
        foreach (var change in draft.GetChangedPairs(element, FileDraft.MetaSetName))
        {
            var (name, value) = Normalise(change.Name, change.Value);
            if (!isCloned && CloneKeys.Contains(name) && element.Name == "primitive")
                throw CibWord.FindSourceWord(element).CreateFault(
                    $"'{name}' is an option of a clone; write it behind 'clone' or 'promotable'");
            resource = resource.Put(isCloned && CloneKeys.Contains(name) ? "clone" : "meta", name, value);
        }

        return resource;
    }

    /// <summary>
    /// Adds <c>on-fail=demote</c> to a resource that has just become promotable, if its agent needs that and the
    /// monitor has only the default response. See <see cref="AgentNeeds"/>.
    /// </summary>
    private YamlMapping WithRequiredOnFail(YamlMapping resource, YamlMapping? previous)
    {
        // The default response to a failed monitor is "restart".
        var hasCustomOnFail =
            (resource.Find("on-fail") as YamlMapping)?.TextOf("monitor") is not (null or "" or "restart");

        // Ask whether this agent would lack on-fail=demote if all options had their defaults.
        var needsDemote = AgentNeeds.LacksDemote(ResourceOptions.Defaults with { Agent = resource.TextOf("agent") });
        var hasBecomePromotable = IsPromotable(resource) && !IsPromotable(previous);
        if (!needsDemote || hasCustomOnFail || !hasBecomePromotable) return resource;
        notes.Add($"the monitor of {resource.TextOf("id")} got on-fail=demote: {AgentNeeds.DemoteReason}");
        return resource.Put("on-fail", "monitor", "demote");

        static bool IsPromotable(YamlMapping? each) =>
            (each?.Find("clone") as YamlMapping)?.FlagOf("promotable") == true;
    }

    private static void RejectOperations(XElement element)
    {
        if (element.Element("operations") is not null)
            throw CibWord.FindSourceWord(element)
                .CreateFault($"a {element.Name} has no operations; name a resource in it");
    }
}
