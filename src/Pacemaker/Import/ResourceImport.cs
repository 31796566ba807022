using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Translates resources, and those of the class <c>stonith</c> into fence devices.</summary>
internal sealed class ResourceImport(
    IReadOnlyList<NodeConfiguration> nodes, ClusterProperties properties, Attributes defaults, ImportRemarks remarks)
{
    private static readonly TimeSpan UsualTimeout = TimeSpan.FromSeconds(20);

    private readonly int _threshold = defaults.Score("migration-threshold", Score.Infinity);
    private readonly TimeSpan _failureTimeout = defaults.Time("failure-timeout", TimeSpan.Zero);
    private readonly List<ResourceGroup> _groups = [];
    private readonly List<FencingDevice> _devices = [];
    private readonly Dictionary<string, string> _names = new(StringComparer.Ordinal);
    private int _resources;

    public IReadOnlyList<ResourceGroup> Groups => _groups;

    public IReadOnlyList<FencingDevice> Devices => _devices;

    public IReadOnlyList<NodeConfiguration> Nodes => nodes;

    /// <summary>What a resource, or the clone around it, is called now; null if it was left out.</summary>
    public string? NameOf(string id) => _names.GetValueOrDefault(id);

    public IReadOnlyDictionary<string, string> Names => _names;

    public bool IsFenceDevice(string id) => _devices.Exists(device => device.Id == PlainName.Of(id));

    public void Add(ResourceDefinition definition)
    {
        if (definition.Class == "stonith") AddDevice(definition);
        else if (definition.Kind == ResourceKind.Bundle)
            Refuse(definition, "this bundle is left out: a bundle of Ocf starts no container by itself");
        else if (definition.Kind == ResourceKind.Clone) AddClone(definition);
        else AddGroup(definition, null, definition.Id);
    }

    private void AddClone(ResourceDefinition clone)
    {
        var meta = new Attributes(clone.Id, clone.Meta, remarks);
        var isPromotable = meta.Flag("promotable", false);
        var promoted = meta.Score("promoted-max", meta.Score("master-max", 1));
        var options = new CloneOptions(
            Math.Clamp(meta.Score("clone-max", nodes.Count), 1, nodes.Count), isPromotable ? Math.Max(1, promoted) : 0,
            meta.Flag("interleave", false), meta.Flag("ordered", false))
        {
            Notifies = meta.Flag("notify", false),
            Min = meta.Score("clone-min", 0),
        };
        if (meta.Flag("globally-unique", false))
            remarks.Add(clone.Id, $"{clone.Id} became anonymous: add 'globally-unique: true' to its 'clone'");
        // An instance on each node is what Ocf has anyway.
        if (meta.Take("clone-node-max") is { } most && most != "1")
            remarks.Add(clone.Id, $"{clone.Id} has one instance on a node here, not {most}");
        if (meta.Take("promoted-node-max") is null) meta.Take("master-node-max");
        AddGroup(clone.Children[0], options, clone.Id, meta);
        meta.Refuse("the attribute", remarks);
    }

    /// <param name="outer">The id of the clone, if there is one.</param>
    /// <param name="outerMeta">The attributes of the clone, which come first.</param>
    private void AddGroup(
        ResourceDefinition definition, CloneOptions? clone, string outer, Attributes? outerMeta = null)
    {
        var parts = definition.Kind == ResourceKind.Group ? definition.Children : [definition];
        if (parts.FirstOrDefault(part => part.Class is not ("ocf" or "systemd" or "lsb" or "service")) is { } other)
        {
            Refuse(
                definition, $"{definition.Id} is left out: agents of the class '{other.Class}' are not supported yet");
            return;
        }

        var meta = new Attributes(definition.Id, definition.Meta, remarks);
        var id = PlainName.Of(definition.Id);
        var stickiness = meta.Score("resource-stickiness", properties.Stickiness);
        var isStarted = (outerMeta?.Take("target-role") ?? meta.Take("target-role"))?.ToLowerInvariant() != "stopped";
        var priority = meta.Score("priority", 0);
        var isManaged = meta.Flag("is-managed", true);
        var multipleActive = MultipleActive(definition.Id, meta.Take("multiple-active") ?? "stop_start");
        var members = parts.Select(part => Part(part, part == definition ? meta : null, clone)).ToList();
        if (definition.Kind == ResourceKind.Group) meta.Refuse("the attribute", remarks);
        _groups.Add(new ResourceGroup(_groups.Count, id, members, new int[nodes.Count], stickiness, isStarted)
        {
            Priority = outerMeta?.Score("priority", priority) ?? priority,
            IsManaged = outerMeta?.Flag("is-managed", isManaged) ?? isManaged,
            MultipleActive = multipleActive,
        });
        if (_groups[^1].MigrationObstacle is { } why)
        {
            remarks.Add(definition.Id, $"allow-migrate in {definition.Id} is left out: {why}");
            var plain = members.ConvertAll(member => member with { AllowsMigration = false });
            _groups[^1] = _groups[^1] with { Members = plain };
        }

        foreach (var part in parts) _names[part.Id] = clone is null ? PlainName.Of(part.Id) : id;
        _names[definition.Id] = _names[outer] = id;
        if (id != definition.Id) remarks.Add(definition.Id, $"{definition.Id} is called {id} here");
    }

    private MultipleActivePolicy MultipleActive(string id, string text)
    {
        var (word, policy) = MultipleActivePolicies.All.FirstOrDefault(each => each.Word == text);
        if (word != text) remarks.Add(id, $"multiple-active={text} of {id} became '{policy.Word()}'");
        return policy;
    }

    /// <param name="meta">Its attributes, if they were read already.</param>
    private Resource Part(ResourceDefinition definition, Attributes? meta, CloneOptions? clone)
    {
        meta ??= new Attributes(definition.Id, definition.Meta, remarks);
        var threshold = meta.Score("migration-threshold", _threshold);
        var failureTimeout = meta.Time("failure-timeout", _failureTimeout);
        var allowsMigration = meta.Flag("allow-migrate", false);
        meta.Refuse("the attribute", remarks);
        var monitors = definition.Operations.Where(each => each is { Name: "monitor", IntervalMs: > 0, Enabled: true })
            .Select(each => MonitorOf(each, definition))
            .ToLookup(each => each is { Depth: 0, Role: not MonitorRole.Stopped });
        if (monitors[false].Count() > WatchOptions.MaxMonitors)
            remarks.Add(definition.Id, $"{definition.Id} keeps {WatchOptions.MaxMonitors} of its further monitors");
        return new Resource(
            _resources++,
            PlainName.Of(definition.Id),
            definition.Class == "ocf"
                ? $"ocf:{definition.Provider}:{definition.Type}"
                : $"{definition.Class}:{definition.Type}",
            new Attributes(definition.Id, definition.Parameters, remarks).Rest,
            monitors[true].Select(each => each.Interval).DefaultIfEmpty().Min(),
            Timeout(definition, "start"),
            Timeout(definition, "stop"),
            monitors[true].Select(each => each.Timeout).DefaultIfEmpty(Timeout(definition, "monitor")).Max(),
            threshold >= Score.Infinity ? 0 : threshold,
            failureTimeout)
        {
            CloneOptions = clone,
            Watch = new WatchOptions { Monitors = [.. monitors[false].Take(WatchOptions.MaxMonitors)] },
            AllowsMigration = allowsMigration,
            MigrateTimeout = Timeout(definition, "migrate_to"),
            OnFail = new FailurePolicy(
                AfterFailed("start", definition), AfterFailed("monitor", definition),
                AfterFailed("promote", definition), AfterFailed("demote", definition),
                AfterFailed("stop", definition)),
            Utilization = new Attributes(definition.Id, definition.Utilization, remarks).Amounts,
        };
    }

    private static RecurringMonitor MonitorOf(OperationDefinition monitor, ResourceDefinition definition)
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

    private static TimeSpan Timeout(ResourceDefinition definition, string action)
    {
        var given = definition.Operations.FirstOrDefault(each => each.Name == action && each.Timeout is not null);
        return given?.Timeout is { } text ? TimeSpan.FromMilliseconds(Written.Milliseconds(text)) : UsualTimeout;
    }

    private void AddDevice(ResourceDefinition definition)
    {
        var parameters = new Attributes(definition.Id, definition.Parameters, remarks);
        var list = parameters.Take("pcmk_host_list");
        // The map goes to the agent too, which needs the outlets.
        var map = parameters.Rest.FirstOrDefault(each => each.Key == "pcmk_host_map").Value;
        var names = (list ?? map ?? "").Split([' ', ',', ';'], StringSplitOptions.RemoveEmptyEntries)
            .Select(each => PlainName.Of(each.Split(':')[0])).ToList();
        var targets = NodeSet.Empty;
        for (var i = 0; i < nodes.Count; i++)
            if (names.Count == 0 || names.Contains(nodes[i].Name))
                targets += new NodeId((byte)i);
        var timeout = parameters.Time(
            "pcmk_off_timeout", parameters.Time("pcmk_reboot_timeout", properties.FencingTimeout));
        var delay = parameters.Time("pcmk_delay_base", TimeSpan.Zero);
        foreach (var other in (string[])["pcmk_host_check", "pcmk_delay_max", "pcmk_monitor_timeout"])
            parameters.Take(other);
        var delays = new TimeSpan[nodes.Count];
        for (var i = 0; i < nodes.Count; i++)
            if (!targets.Contains(new NodeId((byte)i)))
                delays[i] = delay;
        var agent = definition.Type;
        if (!agent.StartsWith("fence_", StringComparison.Ordinal))
        {
            agent = "fence_" + agent.Split('/')[^1];
            remarks.Add(
                definition.Id, $"the agent {definition.Type} became {agent}: Ocf runs fence agents of that form only");
        }

        _devices.Add(new FencingDevice(
            _devices.Count, PlainName.Of(definition.Id), agent, targets, parameters.Rest, timeout, delays));
    }

    private void Refuse(ResourceDefinition definition, string why) => remarks.Add(definition.Id, why);
}
