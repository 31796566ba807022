using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>
/// Translates the primitives, groups, clones and bundles of a CIB into resource groups, and records the name that each
/// gets in Ocf. A primitive on its own becomes a group with one member.
/// </summary>
/// <remarks>
/// An "id" is a resource's id in the CIB, and a "name" is what it is called in Ocf. An anonymous clone, whose instances
/// are interchangeable, becomes one group with clone options. A globally unique clone or a bundle becomes one group for
/// each instance, all copied from a pattern. To "consume" an attribute is to read it and mark it as translated. A
/// "path" is a resource followed by the group and the clone that contain it. The ledger collects remarks for the user
/// about what was changed or left out.
/// </remarks>
internal sealed class ResourceImport(
    SchedulerInput input, NodeImport nodes, ClusterProperties properties, OperationImport operations,
    ImportLedger ledger)
{
    // Each of these options has a current and a legacy name, separated by a bar.
    public const string PromotedMaxOption = "promoted-max|master-max";
    public const string PromotedNodeMaxOption = "promoted-node-max|master-node-max";

    private readonly List<ResourceGroup> _groups = [];

    // Each group under its own name, and under the name of each of its members.
    private readonly Dictionary<string, ResourceGroup> _groupByName = new(StringComparer.Ordinal);

    // The globally unique clones and bundles, by name.
    private readonly Dictionary<string, UniqueClone> _uniqueClones = new(StringComparer.Ordinal);
    private readonly HashSet<string> _reservedNames = new(StringComparer.Ordinal);

    // The name for each CIB id. Everything inside a clone has the clone's name.
    private readonly Dictionary<string, string> _nameById = new(StringComparer.Ordinal);

    // For Pacemaker's name of an instance of a unique clone or bundle, such as "ip:0", its name in Ocf ("ip-0").
    private readonly Dictionary<string, string> _instanceNames = new(StringComparer.Ordinal);

    // The clone-min of each globally unique clone, by name. It is at least 1.
    private readonly Dictionary<string, int> _minInstances = new(StringComparer.Ordinal);

    // The number of resources in all groups so far, which is the index of the next one.
    private int _resourceCount;

    public IReadOnlyList<ResourceGroup> Groups => _groups;

    /// <summary>
    /// Returns the Ocf name of a resource, or of the clone that contains it. Returns null if it was left out.
    /// </summary>
    public string? NameOf(string id) => _nameById.GetValueOrDefault(id);

    /// <summary>
    /// Pairs of a CIB id and its name in Ocf. A unique clone or bundle is listed by its instances, not as a whole.
    /// </summary>
    public IEnumerable<KeyValuePair<string, string>> Names =>
        _nameById.Where(each => FindUniqueClone(each.Value) is null).Concat(_instanceNames);

    /// <summary>Returns the globally unique clone or bundle with this Ocf name, or null.</summary>
    public UniqueClone? FindUniqueClone(string name) => _uniqueClones.GetValueOrDefault(name);

    /// <summary>Returns the group that has this Ocf name or a member with it, or null.</summary>
    public ResourceGroup? FindGroup(string name) => _groupByName.GetValueOrDefault(name);

    /// <summary>
    /// Whether a resource ordered after this globally unique clone waits for all instances (<c>clone-min</c>).
    /// </summary>
    public bool RequiresAllInstances(UniqueClone clone) => _minInstances.GetValueOrDefault(clone.Id, 1) >= clone.Max;

    public void Add(ResourceDefinition definition)
    {
        if (definition.Container is { } container) AddBundle(definition, container);
        else if (definition is { Kind: ResourceKind.Clone, Children: [var inner, ..] }) AddClone(definition, inner);
        else if (TranslateGroup([definition], cloneOptions: null) is { } group) Add(group);
    }

    private void Add(ResourceGroup group)
    {
        group = DisableImpossibleMigration(group);
        _groups.Add(group);
        if (group.Instance?.Owner is { } clone) _uniqueClones.TryAdd(clone.Id, clone);
        foreach (var name in group.Members.Select(each => each.Id).Append(group.Id)) _groupByName.TryAdd(name, group);
        _resourceCount += group.Members.Count;
    }

    private void AddBundle(ResourceDefinition bundle, ContainerDefinition container)
    {
        var inner = UniqueImport.ToContainerGroup(bundle, container);
        UniqueImport.ReportLosses(bundle, container, ledger);

        // A bundle normally becomes separate instances. But Ocf can colocate a resource with "any one instance" only if
        // the instances form an anonymous clone. An example is an IP address that must run with some replica of
        // HAProxy. So a bundle that another resource is colocated with becomes an anonymous clone, provided that its
        // replicas are identical and each can have a node to itself.
        var becomesAnonymousClone =
            UniqueImport.AreReplicasIdentical(container) && container.Replicas <= nodes.All.Count
            && input.Colocations.Any(each => each.Primary == bundle.Id && each.Score > 0);
        CloneOptions? cloneOptions = becomesAnonymousClone
            ? new CloneOptions(container.Replicas, PromotedMax: 0, IsInterleaved: true, IsOrdered: false)
            : null;
        if (TranslateGroup([inner], cloneOptions) is not { } group) return;
        if (becomesAnonymousClone) Add(group);
        else AddInstances(UniqueImport.CreateBundle(group, bundle.Id, container, ledger), inner);
    }

    private void AddUniqueClone(UniqueClone unique, ResourceDefinition inner, Attributes meta)
    {
        var minInstances = Math.Max(1, meta.ConsumeScore("clone-min", defaultValue: 0));
        _minInstances[unique.Id] = minInstances;
        // Ocf can wait for one instance or for all of them, but not for a number in between.
        if (minInstances > 1 && minInstances < unique.Max)
            meta.AddRemark("clone-min", ImportImpact.Placement, "is left out: one instance is enough");
        AddInstances(unique, inner);
    }

    /// <summary>
    /// Adds a group for each instance of a unique clone or bundle. <paramref name="inner"/> is the CIB's resource or
    /// group of which the instances are copies.
    /// </summary>
    private void AddInstances(UniqueClone clone, ResourceDefinition inner)
    {
        // Instances cannot migrate, so turn that off once in the pattern, which gives one remark instead of one each.
        if (clone.Pattern.Members.Any(member => member.AllowsMigration))
            clone = clone with { Pattern = WithoutMigration(clone.Pattern, UniqueCloneText.Instances(clone).First()) };
        foreach (var instance in UniqueCloneText.Instances(clone)) Add(instance);
        foreach (var part in inner.Children.Prepend(inner))
        {
            _nameById[part.Id] = clone.Id;
            // Pacemaker calls a bundle's replica ID-N, and a clone's instance ID:N.
            for (var number = 0; number < clone.Max; number++)
                _instanceNames[$"{part.Id}{(clone.IsBundle ? '-' : ':')}{number}"] =
                    $"{NameSanitizer.Sanitize(part.Id)}-{number}";
        }
    }

    private ResourceGroup DisableImpossibleMigration(ResourceGroup group) =>
        group.MigrationObstacle is null ? group : WithoutMigration(group, group);

    /// <summary>
    /// Returns the group with <c>allow-migrate</c> turned off, and reports why it cannot migrate. The reason comes from
    /// <paramref name="reasonSource"/>: the group itself or, if that is the pattern of a clone, one of its instances.
    /// </summary>
    private ResourceGroup WithoutMigration(ResourceGroup group, ResourceGroup reasonSource)
    {
        var id = _nameById.First(each => each.Value == group.Id).Key;
        ledger.AddRemark(
            id, ImportImpact.Placement, $"allow-migrate in {id} is left out: {reasonSource.MigrationObstacle}");
        return group with { Members = [.. group.Members.Select(member => member with { AllowsMigration = false })] };
    }

    private void AddClone(ResourceDefinition clone, ResourceDefinition inner)
    {
        foreach (var other in clone.Children.Skip(1))
            ledger.ReportOmitted(other.Id, ImportImpact.Placement, $"{other.Id} is left out: a clone has one resource");
        var meta = GetMetaAttributes([clone]);
        var isPromotable = meta.ConsumeBoolean("promotable", defaultValue: false);
        var isUnique = meta.ConsumeBoolean("globally-unique", defaultValue: false);
        var cloneOptions = isUnique ? null : ReadAnonymousCloneOptions(meta, isPromotable);
        if (TranslateGroup([inner, clone], cloneOptions, isPromotable) is not { } group) return;

        // Ocf's limits are at least one. So a clone with no instances becomes a stopped clone, and a clone with no
        // promoted instances becomes one that stays unpromoted.
        if (meta.ConsumeScore("clone-max", defaultValue: 1) == 0)
            group = group with { Started = false, StaysUnpromoted = false };
        if (isPromotable && group.Started && ConsumeIsPromotionForbidden(meta))
            group = group with { StaysUnpromoted = true };
        if (isUnique) AddUniqueClone(UniqueImport.CreateClone(group, meta, nodes.All.Count, isPromotable), inner, meta);
        else Add(group);
    }

    private static bool ConsumeIsPromotionForbidden(Attributes meta) =>
        meta.ConsumeScore(PromotedMaxOption, defaultValue: 1) == 0
        || meta.ConsumeScore(PromotedNodeMaxOption, defaultValue: 1) == 0;

    /// <summary>
    /// Reads the options of an anonymous clone. Ocf runs at most one instance per node. So does Pacemaker, so clamping
    /// a higher limit does not change the placement.
    /// </summary>
    private CloneOptions ReadAnonymousCloneOptions(Attributes meta, bool isPromotable)
    {
        var nodeCount = nodes.All.Count;
        var max =
            Math.Max(1, meta.ConsumeClampedInteger("clone-max", nodeCount, min: 0, nodeCount, ImportImpact.Cosmetic));
        // The next two values are read only to report them if they are out of range.
        meta.ConsumeClampedInteger("clone-node-max", defaultValue: 1, min: 1, max: 1);
        if (isPromotable)
            meta.ConsumeClampedInteger(PromotedNodeMaxOption, defaultValue: 1, min: 0, max: 1, ImportImpact.Cosmetic);
        return meta.Consume(ResourceOptions.Clone, ResourceOptions.Clone.Defaults) with
        {
            Max = max,
            PromotedMax = isPromotable
                ? Math.Max(1, meta.ConsumeClampedInteger(
                    PromotedMaxOption, defaultValue: 1, min: 0, nodeCount, ImportImpact.Cosmetic))
                : 0,
            Min = meta.ConsumeClampedInteger("clone-min", defaultValue: 0, min: 0, max),
        };
    }

    /// <summary>Returns a resource's meta attributes. The innermost value wins, and the defaults come last.</summary>
    /// <param name="path">A resource, followed by the group and clone that contain it.</param>
    private Attributes GetMetaAttributes(ResourceDefinition[] path) => new(
        ledger, new RuleContext(0) { Resource = path[0] },
        path.Select(each => each.Meta).Append(input.ResourceDefaults));

    /// <summary>Translates a primitive or group into a resource group.</summary>
    /// <returns>Null if it is left out.</returns>
    private ResourceGroup? TranslateGroup(
        ResourceDefinition[] path, CloneOptions? cloneOptions, bool isPromotable = false)
    {
        var definition = path[0];
        var outermostId = path[^1].Id;
        var isPrimitive = definition.Kind == ResourceKind.Primitive;

        // A primitive is its own only member. The path of a group's member is that member, then the group's path.
        var memberPaths =
            isPrimitive ? [path] : definition.Children.Select(member => path.Prepend(member).ToArray()).ToList();
        // The class of the first member whose agent Ocf cannot run, or null if it can run all.
        var unsupportedClass = memberPaths.Find(
            memberPath => memberPath[0].Class is not ("ocf" or "systemd" or "lsb" or "service"))?[0].Class;
        if (unsupportedClass is not null || memberPaths.Count == 0)
        {
            ledger.ReportOmitted(outermostId, ImportImpact.Placement, $"{outermostId} is left out: "
                + (unsupportedClass is null
                    ? "it is empty"
                    : $"agents of the class '{unsupportedClass}' are not supported yet"));
            return null;
        }

        // Name the group, and translate its members.
        var name = ReserveName(definition.Id);
        _nameById[outermostId] = name;
        _nameById[definition.Id] = name;
        var members = memberPaths.Select((memberPath, i) => TranslateMember(memberPath, cloneOptions, isPromotable) with
        {
            Index = _resourceCount + i, Id = isPrimitive ? name : ReserveName(memberPath[0].Id),
        }).ToList();
        // A member of an anonymous clone goes by the clone's name.
        foreach (var (memberPath, member) in memberPaths.Zip(members))
            _nameById[memberPath[0].Id] = cloneOptions is null ? member.Id : name;

        // Build the group. Ocf has some options per group that Pacemaker has per member, so merge those of the members.
        var defaults = ResourceOptions.Group.Defaults with { Stickiness = properties.Stickiness };
        var group = GetMetaAttributes(path).Consume(ResourceOptions.Group, defaults) with
        {
            Index = _groups.Count, Id = name, Members = members, Scores = new int[nodes.All.Count],
        };
        if (!isPrimitive) group = GroupImport.Merge(group, memberPaths.ConvertAll(GetMetaAttributes), properties);
        return group with { StaysUnpromoted = group.StaysUnpromoted && isPromotable };
    }

    private Resource TranslateMember(ResourceDefinition[] path, CloneOptions? cloneOptions, bool isPromotable)
    {
        var definition = path[0];
        var parameters = new Attributes(ledger, path.Select(each => each.Parameters));
        if (definition.Class != "ocf") ledger.FindElement(definition.Id)?.IgnoreAttributes("provider");
        if (definition.Type is "o2cb" or "clvm" or "clvmd")
            ledger.AddRemark(
                definition.Id, ImportImpact.Placement,
                $"{definition.Id} may not start on a real node: its daemon is untested on Ocf's Corosync libraries");
        var resource = GetMetaAttributes(path).Consume(ResourceOptions.Meta, ResourceOptions.Defaults) with
        {
            Agent = definition.Class == "ocf"
                ? $"ocf:{definition.Provider}:{definition.Type}"
                : $"{definition.Class}:{definition.Type}",
            Parameters = parameters.ConsumeAll(parameters.Names),
            Utilization = new Attributes(ledger, definition.Utilization).ConsumeUtilization(),
            CloneOptions = cloneOptions,
        };
        if (GetMetaAttributes(path).Peek("migration-threshold") is not null)
            resource = resource.WithExplicitThreshold();
        return operations.AddTo(resource, definition, isPromotable);
    }

    /// <summary>Reserves a unique name for a resource. In Ocf, nodes and resources share one namespace.</summary>
    private string ReserveName(string id)
    {
        var name = NameSanitizer.Sanitize(id);
        // Try the names ID-rsc1, ID-rsc2 and so on, until one belongs to no node and can be reserved.
        for (var attempt = 1; nodes.Find(name) is not null || !_reservedNames.Add(name); attempt++)
            name = NameSanitizer.Sanitize($"{id}-rsc{attempt}");
        if (name != id)
            ledger.AddRemark(
                id, ImportImpact.Setup,
                $"{id} is called {name} here, also for its agent: {NameSanitizer.ExplainChange(id)}");
        return name;
    }
}
