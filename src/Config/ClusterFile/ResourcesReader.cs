using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>Reads the <c>resources</c> section: single resources (primitives), groups, clones and bundles.</summary>
/// <remarks>
/// Every item of the section becomes a <see cref="ResourceGroup"/>. A globally unique clone, whose instances differ
/// from each other, becomes one group for each instance. So does a bundle, which is a set of such instances.
/// <para>
/// Inherited options are collected in a <see cref="Resource"/> that has no id yet: first the defaults, then the group's
/// <c>meta</c>, and then the member's own. A <see cref="MappingReader"/> reports each key that was never asked for when
/// its <c>Finish</c> is called.
/// </para>
/// </remarks>
internal sealed class ResourcesReader(
    ValueReader values, NodeNames nodes, ClusterProperties properties, ResourceSets templatesAndTags)
{
    /// <summary>
    /// The location constraints with score zero that allow resources on nodes in an opt-in cluster, which is one with
    /// <c>symmetric-cluster: false</c>.
    /// </summary>
    public IReadOnlyList<LocationConstraint> OptInLocations => _optInLocations;

    private readonly List<LocationConstraint> _optInLocations = [];

    /// <summary>The ids that are in use, those of clones and instances included.</summary>
    private readonly SortedSet<string> _ids = new(StringComparer.Ordinal);

    private readonly List<ResourceGroup> _groups = [];
    private int _nextResourceIndex;

    public IReadOnlyList<ResourceGroup> Read(YamlNode? node)
    {
        foreach (var item in values.List(node, "'resources'"))
        {
            var definition = DatabaseResourceReader.ApplyImpliedSettings(templatesAndTags.ApplyTemplate(item));
            if (values.MappingWithId(definition, "resource") is { } resource) ReadTopLevelResource(resource);
        }

        return _groups;
    }

    /// <summary>Reads one item of the list. A single resource becomes a group with one member.</summary>
    private void ReadTopLevelResource(MappingReader reader)
    {
        var id = ReadId(reader);
        var label = $"resource '{id}'";
        var membersNode = reader.Get("group");
        var scores = ReadScores(reader, id);
        var cloneNode = reader.Get("clone");
        var isGloballyUnique = cloneNode is YamlMapping options && options.FlagOf("globally-unique") == true;
        // The options of a globally unique clone are read later, by AddGroup.
        var clone = isGloballyUnique ? null : CloneReader.Read(values, cloneNode, label, nodes.Count);
        // Reserve 'ID-clone', which is the clone's name in the scheduler and its reports.
        if (cloneNode is not null && !_ids.Add($"{id}-clone"))
            values.Diagnostics.Error(
                cloneNode.Place,
                Codes.DuplicateName,
                $"'{id}-clone' is the name of the clone; rename the other resource");
        reader.MarkUnsupported("with", "start-after", "order", "colocation");
        reader.Get("bundle"); // Marks the key as known. Its value is read later.
        List<Resource> resources = [];
        var meta = values.Mapping(reader.Get("meta"), $"'meta' of {label}");
        var group = ResourceOptions.Group.Read(
            values, meta, ResourceOptions.Group.Defaults with { Stickiness = properties.Stickiness });
        // The item's meta also has options for single resources, which the members of a group inherit.
        var inherited = ReadRemainingMeta(meta, ResourceOptions.GetDefaultsForAgent(reader.Mapping.TextOf("agent")));
        if (membersNode is null)
        {
            resources.Add(ReadPrimitive(reader, id, inherited));
        }
        else
        {
            if (reader.Mapping.Find("agent") is not null)
                values.Diagnostics.Error(
                    reader.Mapping.Place,
                    Codes.Contradiction,
                    $"{label} has both 'agent' and 'group'; it is one or the other");
            reader.Get("agent"); // Marks the key as known, so that it is not reported twice.
            foreach (var item in values.List(membersNode, "'group'"))
                if (values.MappingWithId(templatesAndTags.ApplyTemplate(item), "resource") is { } member)
                    resources.Add(ReadMember(member, inherited));
            if (resources.Count == 0)
                values.Diagnostics.Error(membersNode.Place, Codes.BadCluster, $"group '{id}' is empty");
        }

        reader.Finish();
        if (clone is not null) resources = resources.ConvertAll(resource => resource with { CloneOptions = clone });
        group = group with { Index = _groups.Count, Id = id, Members = resources, Scores = scores };
        AddGroup(reader, isGloballyUnique,
            new DatabaseResourceReader(values, nodes, reader.Mapping).ValidateAndRestrictNodes(group));
    }

    /// <summary>Adds the group. A globally unique clone or a bundle is added as one group for each instance.</summary>
    private void AddGroup(MappingReader reader, bool isGloballyUnique, ResourceGroup group)
    {
        var label = $"resource '{group.Id}'";
        var bundle = reader.Get("bundle");
        var isPlainGroup = reader.Get("group") is not null && reader.Get("clone") is null;
        if (bundle is not null && !isPlainGroup)
            values.Diagnostics.Error(
                bundle.Place, Codes.Contradiction, "a bundle has its resources under 'group', and has no 'clone'");
        // The result is null if the item is neither a globally unique clone nor a bundle.
        var uniqueCloneOrBundle = isGloballyUnique
            ? UniqueCloneText.ReadClone(values, reader.Get("clone"), label, group, nodes.Count)
            : UniqueCloneText.ReadBundle(values, bundle, label, group);
        if (uniqueCloneOrBundle is null || group.Members.Count == 0) _groups.Add(group);
        else AddInstances(uniqueCloneOrBundle, reader.Mapping.Place);
        // Check the group that was just added. For a clone or bundle that is the last instance, and all are alike.
        if (!_groups[^1].IsPromotable && group.Members.Any(each => each.OnFail.Monitor == OnFail.Demote))
            values.Diagnostics.Error(
                reader.Mapping.Place,
                Codes.Contradiction,
                $"nothing of {label} can be demoted; write 'restart', or 'clone: {{promotable: true}}'");
        if (_groups[^1].MigrationObstacle is { } obstacle)
            values.Diagnostics.Error(
                reader.Mapping.Place, Codes.Contradiction, $"remove 'allow-migrate' from {label}: {obstacle}");
    }

    private void AddInstances(UniqueClone clone, Place place)
    {
        // ReadScores has added opt-in locations under the clone's own id. Replace them with a copy for each instance.
        // They are at the end of the list, because this clone was read last.
        var cloneLocationsStart = _optInLocations.FindLastIndex(each => each.Resources[0] != clone.Id) + 1;
        var cloneLocations = _optInLocations[cloneLocationsStart..];
        _optInLocations.RemoveRange(cloneLocationsStart, cloneLocations.Count);
        foreach (var instance in UniqueCloneText.Instances(clone))
        {
            _groups.Add(instance);
            _nextResourceIndex = instance.Members[^1].Index + 1;
            // A constraint's subject may have a word for a role, as in "promoted db". This one has none.
            var subject = new Subject(Word: "", instance.Id);
            _optInLocations.AddRange(
                cloneLocations.Select(
                    each => LocationReader.CreateForNode(subject, each.Node ?? "", score: 0, each.Discovery)));
            foreach (var id in instance.Members.Select(member => member.Id).Union([instance.Id]))
            {
                if (Names.CheckReferable(id, "instance's id") is { } nameError)
                    values.Diagnostics.Error(place, Codes.BadName, nameError);
                else if (!_ids.Add(id) || nodes.All.Contains(id))
                    values.Diagnostics.Error(
                        place, Codes.DuplicateName, $"'{id}' is an instance of '{clone.Id}'; rename the other one");
            }
        }
    }

    private Resource ReadMember(MappingReader reader, Resource inherited)
    {
        var id = ReadId(reader);
        var meta = values.Mapping(reader.Get("meta"), $"'meta' of resource '{id}'");
        // Reject the options that only a group can have.
        foreach (var key in ResourceOptions.Group.Options.Select(option => option.Name))
            if (meta?.Get(key) is { } node && ResourceOptions.Member.Options.All(option => option.Name != key))
                values.Diagnostics.Error(
                    node.Place,
                    Codes.Contradiction,
                    $"'{key}' concerns a whole group; write it in the meta of the group");
        var withMemberOptions = ResourceOptions.Member.Read(values, meta, inherited);
        var resource = ReadPrimitive(reader, id, ReadRemainingMeta(meta, withMemberOptions));
        reader.MarkUnsupported("clone", "with", "start-after", "group", "prefer", "avoid");
        reader.Finish();
        return resource;
    }

    /// <summary>Reads the meta attributes that every primitive has, and rejects any remaining keys.</summary>
    private Resource ReadRemainingMeta(MappingReader? meta, Resource resource)
    {
        resource = ResourceOptions.Meta.Read(values, meta, resource);
        // In the end, RestartsWithoutLimit must be set only for a system service with an explicit, unlimited
        // 'migration-threshold'. The agent is not known yet, so set the flag for any explicit threshold for now.
        // ReadPrimitive corrects the flag.
        if (meta?.Mapping.Find("migration-threshold") is not null)
            resource = resource with { RestartsWithoutLimit = true };
        meta?.MarkUnsupported("allow-unhealthy-nodes", "container-attribute-target");
        meta?.Finish();
        return resource;
    }

    private Resource ReadPrimitive(MappingReader reader, string id, Resource withMeta)
    {
        var agent = reader.Require("agent");
        var resource = ResourceOptions.Operations.Read(values, reader, withMeta) with
        {
            Index = _nextResourceIndex++,
            Id = id,
            Agent = ReadAgent(agent),
            Parameters = ParameterText.Read(values, reader.Get("params")),
            OnFail = OnFailText.Read(values, reader.Get("on-fail"), properties),
            Process = ProcessText.Read(values, reader.Get("process"), agent),
            Utilization = UtilizationText.Read(values, reader.Get("utilization")),
        };
        // ReadRemainingMeta has set this flag for any explicit threshold. Now that the agent is known, keep the flag
        // only for a system service whose threshold is unlimited.
        if (resource.RestartsWithoutLimit) resource = resource.WithExplicitThreshold();
        return WatchText.Read(values, reader.Get("watch"), resource);
    }

    private string ReadId(MappingReader reader)
    {
        if (values.Scalar(reader.Require("id"), "'id'") is not { } id) return "";
        if (Names.CheckReferable(id.Value, "resource's id") is { } nameError)
            values.Diagnostics.Error(id.Place, Codes.BadName, nameError);
        if (!_ids.Add(id.Value))
            values.Diagnostics.Error(id.Place, Codes.DuplicateName, $"resource '{id.Value}' is listed twice");
        if (nodes.All.Contains(id.Value))
            values.Diagnostics.Error(id.Place, Codes.DuplicateName, $"'{id.Value}' is the name of a node already");
        return id.Value;
    }

    private string ReadAgent(YamlNode? node)
    {
        if (values.Scalar(node, "'agent'") is not { } agent) return "";
        var parts = agent.Value.Split(':');
        var hasKnownClass = parts is ["ocf", _, _] or ["systemd" or "lsb" or "service", _];
        // systemd writes a hyphen in the path of a mount unit as \x2d, so allow that backslash in the check below.
        if (parts is ["systemd" or "service", var unit]) parts[1] = unit.Replace("\\x", "x", StringComparison.Ordinal);
        if (!hasKnownClass || !parts.All(IsValidAgentNamePart))
            values.Diagnostics.Error(
                agent.Place,
                Codes.UnknownWord,
                $"'{agent.Value}' is not a resource agent; write class:provider:type, such as ocf:heartbeat:Dummy, or "
                + "systemd:name for a service");
        return agent.Value;
    }

    /// <summary>
    /// Returns whether a part of an agent's name is valid. The name becomes a path, so it must not be able to lead out
    /// of the agents' folder.
    /// </summary>
    private static bool IsValidAgentNamePart(string part) =>
        part.Length > 0
        && part[0] != '.'
        && part.All(each => char.IsAsciiLetterOrDigit(each) || each is '_' or '-' or '.' or '@');

    /// <summary>Reads <c>prefer</c> and <c>avoid</c> into an array of scores that is indexed by node number.</summary>
    private int[] ReadScores(MappingReader reader, string id)
    {
        var scores = new int[nodes.Ids.IndexLimit];
        AddScores(reader.Get("prefer"), "'prefer'", sign: 1);
        AddScores(reader.Get("avoid"), "'avoid'", sign: -1);
        return scores;

        void AddScores(YamlNode? node, string label, int sign)
        {
            if (values.Mapping(node, label) is not { } mapping) return;
            foreach (var (key, value) in mapping.Mapping.Entries)
            {
                if (nodes.Find(key.Value, key.Place) is not { } found) continue;
                var score = ScoreText.Read(values, value, label, defaultValue: 0);
                scores[found.Index] = Score.Add(scores[found.Index], sign * score);
                // In an opt-in cluster a score of zero admits the resource, whereas a missing score does not.
                if (scores[found.Index] == 0 && !properties.SymmetricCluster)
                    _optInLocations.Add(
                        LocationReader.CreateForNode(
                            new(Word: "", id), nodes.NameOf(found), score: 0, LocationConstraint.Always));
            }
        }
    }
}
