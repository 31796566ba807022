using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>Translates resources, and those of the class <c>stonith</c> into fence devices.</summary>
internal sealed class ResourceImport(
    IReadOnlyList<NodeConfiguration> nodes, ClusterProperties properties, Attributes defaults, TimeSpan usualTimeout,
    ImportRemarks remarks)
{
    private readonly Resource _defaults = defaults.Take(ResourceOptions.Meta, ResourceOptions.Defaults);

    private readonly ResourceGroup _groupDefaults = defaults.Take(
        ResourceOptions.Group, ResourceOptions.Group.Defaults with { Stickiness = properties.Stickiness });

    private readonly List<ResourceGroup> _groups = [];
    private readonly List<FencingDevice> _devices = [];
    private readonly Dictionary<string, string> _names = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _instanceNames = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _leastInstances = new(StringComparer.Ordinal);
    private int _resources;

    public IReadOnlyList<ResourceGroup> Groups => _groups;

    public IReadOnlyList<FencingDevice> Devices => _devices;

    public IReadOnlyList<NodeConfiguration> Nodes => nodes;

    /// <summary>What a resource, or the clone around it, is called now; null if it was left out.</summary>
    public string? NameOf(string id) => _names.GetValueOrDefault(id);

    /// <summary>See <see cref="ImportedCluster.Names"/>.</summary>
    public IEnumerable<KeyValuePair<string, string>> Names =>
        _names.Where(each => UniqueOf(each.Value) is null).Concat(_instanceNames);

    /// <summary>The globally unique clone or bundle that has that name now; else null.</summary>
    public UniqueClone? UniqueOf(string name) => _groups.Find(each => each.Instance?.Owner.Id == name)?.Instance?.Owner;

    /// <summary>Whether what follows that globally unique clone waits for all instances (<c>clone-min</c>).</summary>
    public bool NeedsAll(UniqueClone clone) => _leastInstances.GetValueOrDefault(clone.Id, 1) >= clone.Max;

    public bool IsFenceDevice(string id) => _devices.Exists(device => device.Id == PlainName.Of(id));

    public void Add(ResourceDefinition definition)
    {
        if (definition.Class == "stonith")
            _devices.Add(DeviceImport.Of(definition, _devices.Count, nodes, properties, remarks));
        else if (definition.Container is { } container) AddBundle(definition, container);
        else if (definition.Kind == ResourceKind.Clone) AddClone(definition);
        else if (Group(definition, null, definition.Id) is { } group) Add(group);
    }

    private void Add(ResourceGroup group)
    {
        _groups.Add(Movable(group));
        _resources += group.Members.Count;
    }

    private void AddBundle(ResourceDefinition bundle, ContainerDefinition container)
    {
        var inner = UniqueImport.GroupOf(bundle, container);
        if (Group(inner, null, bundle.Id) is { } pattern)
            AddInstances(UniqueImport.Bundle(pattern, bundle, container, remarks), inner);
    }

    private void AddUnique(ResourceDefinition clone, ResourceDefinition inner, Attributes meta)
    {
        if (Group(inner, null, clone.Id, meta) is not { } pattern) return;
        var unique = UniqueImport.Clone(pattern, clone.Id, meta, nodes.Count, remarks);
        var least = _leastInstances[unique.Id] = Math.Max(1, meta.Score("clone-min", 0));
        if (least > 1 && least < unique.Max)
            remarks.Add("clone-min", $"clone-min={least} of {clone.Id} is left out: one instance is enough", clone.Id);
        AddInstances(unique, inner);
    }

    private void AddInstances(UniqueClone clone, ResourceDefinition inner)
    {
        if (clone.Pattern.Members.Any(member => member.AllowsMigration))
            clone = clone with { Pattern = Plain(clone.Pattern, UniqueCloneText.Instances(clone).First()) };
        foreach (var instance in UniqueCloneText.Instances(clone)) Add(instance);
        foreach (var part in inner.Children.Prepend(inner))
        {
            _names[part.Id] = clone.Id;
            for (var number = 0; number < clone.Max; number++)
                _instanceNames[$"{part.Id}{(clone.IsBundle ? '-' : ':')}{number}"] =
                    $"{PlainName.Of(part.Id)}-{number}";
        }
    }

    private ResourceGroup Movable(ResourceGroup group) => group.MigrationObstacle is null ? group : Plain(group, group);

    /// <summary>The group without <c>allow-migrate</c>, for the reason that <paramref name="running"/> has.</summary>
    private ResourceGroup Plain(ResourceGroup group, ResourceGroup running)
    {
        var id = _names.First(each => each.Value == group.Id).Key;
        remarks.Add(id, $"allow-migrate in {id} is left out: {running.MigrationObstacle}");
        return group with { Members = [.. group.Members.Select(member => member with { AllowsMigration = false })] };
    }

    private void AddClone(ResourceDefinition clone)
    {
        var meta = new Attributes(clone.Id, clone.Meta, remarks);
        var inner = Heir(clone.Children[0], clone);
        if (meta.Flag("globally-unique", false)) AddUnique(clone, inner, meta);
        else AddAnonymous(clone, inner, meta);
        meta.Refuse("the attribute", remarks);
    }

    /// <summary>A resource has the parameters of the group or clone around it, unless it has its own.</summary>
    private static ResourceDefinition Heir(ResourceDefinition inner, ResourceDefinition outer) =>
        inner with { Parameters = [.. inner.Parameters, .. outer.Parameters] };

    private void AddAnonymous(ResourceDefinition clone, ResourceDefinition inner, Attributes meta)
    {
        var isPromotable = meta.Flag("promotable", false);
        var promoted = meta.Score("promoted-max", meta.Score("master-max", 1));
        var options = meta.Take(ResourceOptions.Clone, ResourceOptions.Clone.Defaults) with
        {
            Max = Math.Clamp(meta.Score("clone-max", nodes.Count), 1, nodes.Count),
            PromotedMax = isPromotable ? Math.Max(1, promoted) : 0,
            Min = meta.Score("clone-min", 0),
        };
        // An instance on each node is what Ocf has anyway.
        if (meta.Take("clone-node-max") is { } most && most != "1")
            remarks.Add(clone.Id, $"{clone.Id} has one instance on a node here, not {most}");
        if (meta.Take("promoted-node-max") is null) meta.Take("master-node-max");
        if (Group(inner, options, clone.Id, meta) is { } group) Add(group);
    }

    /// <param name="outer">The id of the clone, if there is one.</param>
    /// <param name="outerMeta">The attributes of the clone, which come first.</param>
    /// <returns>Null if it is left out.</returns>
    private ResourceGroup? Group(
        ResourceDefinition definition, CloneOptions? clone, string outer, Attributes? outerMeta = null)
    {
        var parts = definition.Kind == ResourceKind.Group
            ? definition.Children.Select(member => Heir(member, definition)).ToList()
            : [definition];
        if (parts.FirstOrDefault(part => part.Class is not ("ocf" or "systemd" or "lsb" or "service")) is { } other)
        {
            Refuse(
                definition, $"{definition.Id} is left out: agents of the class '{other.Class}' are not supported yet");
            return null;
        }

        var meta = new Attributes(definition.Id, definition.Meta, remarks);
        var id = PlainName.Of(definition.Id);
        var inner = meta.Take(ResourceOptions.Group, _groupDefaults);
        var group = outerMeta?.Take(ResourceOptions.Group, inner) ?? inner;
        var inherited = meta.Take(ResourceOptions.Meta, outerMeta?.Take(ResourceOptions.Meta, _defaults) ?? _defaults);
        meta.Refuse("the attribute", remarks);
        var members = parts.ConvertAll(
            part => Part(part, part == definition ? inherited : Member(part, inherited, group)));
        _names[definition.Id] = _names[outer] = id;
        foreach (var part in parts) _names[part.Id] = clone is null ? PlainName.Of(part.Id) : id;
        if (id != definition.Id) remarks.Add(definition.Id, $"{definition.Id} is called {id} here");
        return group with
        {
            Index = _groups.Count,
            Id = id,
            Members = [.. members.Select((member, i) => member with { Index = _resources + i, CloneOptions = clone })],
            Scores = new int[nodes.Count],
            IsUnderMaintenance = inner.IsUnderMaintenance || group.IsUnderMaintenance,
        };
    }

    private Resource Member(ResourceDefinition definition, Resource inherited, ResourceGroup group)
    {
        var meta = new Attributes(definition.Id, definition.Meta, remarks);
        var hasRole = meta.Rest.Any(each => each.Key == "target-role");
        var member = meta.Take(ResourceOptions.Member, meta.Take(ResourceOptions.Meta, inherited));
        if (hasRole && member.Started && !group.Started)
            remarks.Add(definition.Id, $"{definition.Id} stays stopped with its group, whatever its own target-role");
        meta.Refuse("the attribute", remarks);
        return member;
    }

    /// <param name="resource">Has its meta attributes.</param>
    private Resource Part(ResourceDefinition definition, Resource resource)
    {
        foreach (var option in ResourceOptions.Operations.Options)
            if (option.Type is DurationType { TimeoutOf: [_, ..] actions })
                resource = option.With(resource, Timeout(definition, actions));
        var monitors = definition.Operations.Where(each => each is { Name: "monitor", IntervalMs: > 0, Enabled: true })
            .Select(each => MonitorOf(each, definition))
            .ToLookup(each => each is { Depth: 0, Role: not MonitorRole.Stopped });
        if (monitors[false].Count() > WatchOptions.MaxMonitors)
            remarks.Add(definition.Id, $"{definition.Id} keeps {WatchOptions.MaxMonitors} of its further monitors");
        return resource with
        {
            Id = PlainName.Of(definition.Id),
            Agent = definition.Class == "ocf"
                ? $"ocf:{definition.Provider}:{definition.Type}"
                : $"{definition.Class}:{definition.Type}",
            Parameters = new Attributes(definition.Id, definition.Parameters, remarks).Rest,
            Monitor = monitors[true].Select(each => each.Interval).DefaultIfEmpty().Min(),
            MonitorTimeout = monitors[true].Select(each => each.Timeout).DefaultIfEmpty(resource.MonitorTimeout).Max(),
            Watch = new WatchOptions { Monitors = [.. monitors[false].Take(WatchOptions.MaxMonitors)] },
            OnFail = new FailurePolicy(
                AfterFailed("start", definition), AfterFailed("monitor", definition),
                AfterFailed("promote", definition), AfterFailed("demote", definition),
                AfterFailed("stop", definition)),
            Utilization = new Attributes(definition.Id, definition.Utilization, remarks).Amounts,
        };
    }

    private RecurringMonitor MonitorOf(OperationDefinition monitor, ResourceDefinition definition)
    {
        var depth = monitor.Parameters.SelectMany(block => block.Values)
            .FirstOrDefault(each => each.Key == "OCF_CHECK_LEVEL").Value;
        return new RecurringMonitor(
            TimeSpan.FromMilliseconds(monitor.IntervalMs),
            Timeout(definition with { Operations = [monitor] }, "monitor"),
            byte.TryParse(depth, out var level) ? level : 0,
            Enum.TryParse<MonitorRole>(monitor.Role.ToString(), out var role) ? role : MonitorRole.Started);
    }

    /// <summary>Of several monitors the gravest counts.</summary>
    private OnFail AfterFailed(string action, ResourceDefinition definition)
    {
        var usual = action == "stop" ? OnFail.Fence : OnFail.Restart;
        OnFail? gravest = null;
        foreach (var operation in definition.Operations)
        {
            if (operation.Name != action || operation.OnFail is not { } text) continue;
            if (!Enum.TryParse<OnFail>(text, ignoreCase: true, out var value)
                || (action == "stop" && value is not (OnFail.Fence or OnFail.Block)))
                remarks.Add(
                    operation.Id, $"on-fail={text} of {definition.Id} is left out: Ocf has none like it for {action}");
            else if (gravest is null || value > gravest) gravest = value;
        }

        // Without fencing nothing can be cut off; Pacemaker blocks a failed stop then, and stops everything else.
        return gravest is OnFail.Fence && action != "stop" && !properties.FencingEnabled
            ? OnFail.Stop
            : gravest ?? usual;
    }

    /// <summary>Where several actions share one limit here, the longest counts.</summary>
    private TimeSpan Timeout(ResourceDefinition definition, params string[] actions) => actions.Max(action =>
        definition.Operations.FirstOrDefault(each => each.Name == action && each.Timeout is not null)?.Timeout switch
        {
            { } text => TimeSpan.FromMilliseconds(Written.Milliseconds(text)),
            null => action == actions[0] ? usualTimeout : TimeSpan.Zero,
        });

    private void Refuse(ResourceDefinition definition, string why) => remarks.Add(definition.Id, why);
}
