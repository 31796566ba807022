using System.Globalization;
using System.Runtime.CompilerServices;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Configuration;

/// <summary>
/// A configuration as a sorted list of settings, named as in the cluster file, so that two nodes can tell whether they
/// have the same one and where theirs differ. The order of nodes, devices and resources in the file does not matter.
/// </summary>
/// <remarks>
/// A setting is vital if nodes that differ in it must not work together.
/// <para>
/// A setting that a later release adds is listed only where it is not at its default: otherwise a node of that release
/// would differ from every older one.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class SettingList
{
    /// <summary>
    /// Longer texts are truncated and get a hash appended, because a page of settings must fit into a message.
    /// </summary>
    private const int MaxLength = 200;

    /// <summary>How many of the low bits of <see cref="Hash"/> cover the settings that are not vital.</summary>
    private const int NonVitalHashBits = 16;

    // The parameters of the 64-bit FNV-1a hash.
    private const ulong FnvOffsetBasis = 14695981039346656037UL;
    private const ulong FnvPrime = 1099511628211UL;

    private static readonly ConditionalWeakTable<ClusterConfiguration, SettingList> Cache = [];

    private readonly List<Setting> _settings = [];
    private readonly ClusterConfiguration _configuration;

    private SettingList(ClusterConfiguration configuration)
    {
        _configuration = configuration;
        AddOptions();
        AddQuorumRules(configuration.Quorum);
        foreach (var node in configuration.AllNodes) AddNode(node.Index);
        foreach (var device in configuration.Fencing) AddDevice(device);
        foreach (var levels in configuration.Topology.GroupBy(level => level.Target))
            AddVital(
                $"fencing-topology.{configuration.NameOf(levels.Key)}",
                string.Join(' ', levels.Select(level => level.Id)));
        foreach (var group in configuration.Groups) AddGroup(group);
        AddConstraints();
        foreach (var ticket in configuration.ArbitratedTickets) AddTicket(ticket);
        foreach (var alert in configuration.Alerts) AddAlert(alert);
        _settings.Sort();
        // Give the two kinds of settings separate bits, so that AgreeOnVital can compare the vital ones alone.
        var vitalBits = ComputeHash(isVital: true) << NonVitalHashBits;
        var nonVitalBits = ComputeHash(isVital: false) >> (64 - NonVitalHashBits);
        Hash = vitalBits | nonVitalBits;
    }

    public IReadOnlyList<Setting> All => _settings;

    /// <summary>A hash of all settings. Its upper 48 bits cover only the vital settings.</summary>
    public ulong Hash { get; }

    /// <summary>Returns the list for a configuration. It is cached, because every start of a node needs it.</summary>
    public static SettingList Of(ClusterConfiguration configuration) =>
        Cache.GetValue(configuration, static each => new SettingList(each));

    /// <summary>Whether nodes with configurations of these hashes may work together.</summary>
    public static bool AgreeOnVital(ulong hash, ulong other) => (hash ^ other) >> NonVitalHashBits == 0;

    /// <summary>
    /// Whether a node would behave the same under both configurations. The order of groups, devices and constraints is
    /// compared too, because among equal choices a node picks the first in the file.
    /// </summary>
    public static bool AreSame(ClusterConfiguration one, ClusterConfiguration other) =>
        one.Revision == other.Revision && Of(one).All.SequenceEqual(Of(other).All)
        && one.Groups.Select(each => each.Id).SequenceEqual(other.Groups.Select(each => each.Id))
        && one.Fencing.Select(each => each.Id).SequenceEqual(other.Fencing.Select(each => each.Id))
        && one.Orders.Select(each => each.Id).SequenceEqual(other.Orders.Select(each => each.Id))
        && one.Colocations.Select(each => each.Id).SequenceEqual(other.Colocations.Select(each => each.Id));

    /// <summary>The settings that the other list lacks, in one pass over both.</summary>
    internal IEnumerable<Setting> Except(SettingList other)
    {
        var otherSettings = other._settings;
        var index = 0;
        foreach (var setting in _settings)
        {
            while (index < otherSettings.Count && otherSettings[index].CompareTo(setting) < 0) index++;
            // Several settings may share a path. If the setting at this index differs, Has searches all of them.
            var isInOther = index < otherSettings.Count && (otherSettings[index] == setting || other.Has(setting));
            if (!isInOther) yield return setting;
        }
    }

    /// <summary>Whether the list contains the setting, with the same value.</summary>
    public bool Has(Setting setting)
    {
        // The sort order ignores values, and several constraints may have one path. So go back to the first setting
        // with this path, and search all of them. BinarySearch is negative if there is none.
        var first = _settings.BinarySearch(setting);
        while (first > 0 && _settings[first - 1].CompareTo(setting) == 0) first--;
        return first >= 0 && _settings.Skip(first).TakeWhile(each => each.CompareTo(setting) == 0).Contains(setting);
    }

    private static string Format(TimeSpan span) => span.Ticks % TimeSpan.TicksPerSecond == 0
        ? Format(span.Ticks / TimeSpan.TicksPerSecond) + "s"
        : Format(span.Ticks / TimeSpan.TicksPerMicrosecond) + "us";

    private static string Format(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Format(bool value) => value ? "true" : "false";

    private static string Truncate(string text) => text.Length <= MaxLength
        ? text
        : $"{text.AsSpan(0, MaxLength)}... ({text.Length} characters, {AppendToHash(hash: 0, text):x16})";

    /// <summary>Adds the text to an FNV-1a hash, followed by a newline that separates it from the next text.</summary>
    private static ulong AppendToHash(ulong hash, string text)
    {
        foreach (var character in text) hash = unchecked((hash ^ character) * FnvPrime);
        return unchecked((hash ^ '\n') * FnvPrime);
    }

    private ulong ComputeHash(bool isVital)
    {
        var hash = FnvOffsetBasis;
        foreach (var setting in _settings)
            if (setting.IsVital == isVital)
                hash = AppendToHash(AppendToHash(hash, setting.Path), setting.Value);
        return hash;
    }

    private void AddVital(string path, string value) => Add(isVital: true, path, value);

    private void AddNonVital(string path, string value) => Add(isVital: false, path, value);

    private void Add(bool isVital, string path, string value) =>
        _settings.Add(new Setting(isVital, Truncate(path), Truncate(value)));

    private void AddOptions()
    {
        var quorum = _configuration.Quorum;
        var timing = _configuration.Timing;
        var properties = _configuration.Properties;
        AddVital("name", _configuration.Name);
        foreach (var (role, name) in _configuration.Components) AddVital($"components.{role}", name);
        AddVital("quorum.two-node", Format(quorum.TwoNode));
        AddVital("quorum.wait-for-all", Format(quorum.WaitForAll));
        if (_configuration.Networks.Count > 0) AddNonVital("networks", string.Join(' ', _configuration.Networks));
        AddNonVital("timing.token", Format(timing.Token));
        AddNonVital("timing.consensus", Format(timing.Consensus));
        AddNonVital("timing.join", Format(timing.Join));
        if (timing.FastDetection is { } isFast) AddNonVital("timing.fast-detection", Format(isFast));
        AddVital("properties.fencing-enabled", Format(properties.FencingEnabled));
        AddVital("properties.no-quorum-policy", properties.NoQuorumPolicy.ToString().ToLowerInvariant());
        AddNonVital("properties.fencing-timeout", Format(properties.FencingTimeout));
        AddNonVital("properties.startup-fencing", Format(properties.StartupFencing));
        AddNonVital("properties.dc-deadtime", Format(properties.DcDeadtime));
        AddNonVital("properties.resource-stickiness", Format(properties.Stickiness));
        if (properties.PlacementStrategy != PlacementStrategy.Default)
            AddVital("properties.placement-strategy", properties.PlacementStrategy.ToString().ToLowerInvariant());
        if (properties.NodeHealthStrategy != NodeHealthStrategy.None)
            AddVital("properties.node-health-strategy", properties.NodeHealthStrategy.ToString().ToLowerInvariant());
        foreach (var (name, score) in properties.HealthScores.Given) AddVital($"properties.{name}", Format(score));
        if (!properties.StartFailureIsFatal) AddNonVital("properties.start-failure-is-fatal", Format(false));
        if (properties.IsMaintenanceSet) AddVital("properties.maintenance-mode", Format(true));
        if (properties.IsFencingDisarmed) AddVital("properties.fencing-disarmed", Format(true));
        if (properties.StopAllResources) AddVital("properties.stop-all-resources", Format(true));
        if (!properties.SymmetricCluster) AddVital("properties.symmetric-cluster", Format(false));
        if (properties.IsFounded) AddNonVital("properties.initial-cluster-state", "existing");
        if (properties.ShutdownLock) AddNonVital("properties.shutdown-lock", Format(true));
        if (properties.ShutdownLockLimit > TimeSpan.Zero)
            AddNonVital("properties.shutdown-lock-limit", Format(properties.ShutdownLockLimit));
        if (properties.SickNodeHandover > TimeSpan.Zero)
            AddNonVital("properties.sick-node-handover", Format(properties.SickNodeHandover));
        if (!properties.ImpairedNodeWaits) AddNonVital("properties.impaired-node-waits", Format(false));
        if (properties.PriorityFencingDelay > TimeSpan.Zero)
            AddNonVital("properties.priority-fencing-delay", Format(properties.PriorityFencingDelay));
        if (properties.FenceLoopWindow != ClusterProperties.Default.FenceLoopWindow)
            AddNonVital("properties.fence-loop-window", Format(properties.FenceLoopWindow));
        if (properties.Routers.Count > 0) AddNonVital("properties.routers", string.Join(' ', properties.Routers));
        foreach (var (name, value) in properties.AgentEnvironment)
            AddNonVital($"properties.agent-environment.{name}", value);
        if (properties.BatchLimit > 0) AddNonVital("properties.batch-limit", Format(properties.BatchLimit));
        if (properties.MigrationLimit > 0) AddNonVital("properties.migration-limit", Format(properties.MigrationLimit));
        if (properties.ClientSessions != ClusterProperties.Default.ClientSessions)
            AddNonVital("properties.client-sessions", Format(properties.ClientSessions));
        if (properties.NodeActionLimit != ClusterProperties.Default.NodeActionLimit)
            AddNonVital("properties.node-action-limit", Format(properties.NodeActionLimit));
    }

    private void AddQuorumRules(QuorumOptions quorum)
    {
        if (quorum.AutoTieBreaker is { } order)
        {
            AddVital("quorum.auto-tie-breaker", Format(true));
            AddVital("quorum.auto-tie-breaker-node", string.Join(' ', order.Nodes));
        }

        if (quorum.LastManStanding is { Window: var window })
        {
            AddVital("quorum.last-man-standing", Format(true));
            AddNonVital("quorum.last-man-standing-window", Format(window));
        }

        if (quorum.Device is { } device)
        {
            AddVital("quorum.device.algorithm", device.Algorithm.ToString().ToLowerInvariant());
            AddNonVital("quorum.device.host", device.Arbiter.Host);
            AddNonVital("quorum.device.port", Format(device.Arbiter.Port));
            AddNonVital("quorum.device.fingerprint", device.Arbiter.Fingerprint);
            AddWitness("quorum.device", device);
        }

        if (quorum.Disk is not { } disk) return;
        AddVital("quorum.disk.device", string.Join(' ', disk.Devices));
        AddWitness("quorum.disk", disk);
    }

    private void AddWitness(string path, WitnessOptions witness)
    {
        var heuristics = witness.Heuristics;
        AddNonVital($"{path}.tie-breaker", witness.TieBreaker);
        AddNonVital($"{path}.timeout", Format(witness.Timeout));
        var hasDefaultHeuristics = heuristics == new HeuristicsOptions();
        if (hasDefaultHeuristics) return;
        AddNonVital($"{path}.heuristics.mode", heuristics.Mode.ToString().ToLowerInvariant());
        AddNonVital($"{path}.heuristics.timeout", Format(heuristics.Timeout));
        AddNonVital($"{path}.heuristics.interval", Format(heuristics.Interval));
        foreach (var (name, line) in heuristics.Commands) AddNonVital($"{path}.heuristics.exec.{name}", line);
    }

    private void AddNode(int index)
    {
        var node = _configuration.Nodes[index];
        var path = $"nodes.{node.Name}";
        AddVital($"{path}.number", Format(index));
        AddVital($"{path}.votes", Format(node.Votes));
        if (node.IsRemote) AddVital($"{path}.remote", Format(true));
        if (node.Zone != "") AddVital($"{path}.zone", node.Zone);
        foreach (var (name, amount) in node.Utilization) AddVital($"{path}.utilization.{name}", Format(amount));
        foreach (var (name, value) in node.Attributes) AddVital($"{path}.attributes.{name}", value);
        if (node.Address == "") return;
        AddNonVital($"{path}.address", string.Join(' ', node.Addresses));
        AddNonVital($"{path}.port", Format(node.Port));
    }

    private void AddDevice(FencingDevice device)
    {
        var path = $"fencing.{device.Id}";
        AddVital($"{path}.targets", FormatNodeNames(device.Targets));
        // "cuts" is what the device cuts off. The default is power. A file that states this default explicitly behaves
        // like a file that omits it, so the explicit statement is listed as not vital.
        if (device.ConfiguredScope != FencingScope.Power)
            AddVital($"{path}.cuts", device.Cuts.ToString().ToLowerInvariant());
        if (device.ScopeSource == ScopeOrigin.ExplicitPower) AddNonVital($"{path}.cuts", "power");
        foreach (var id in device.Resources.Distinct()) AddVital($"{path}.resources.{id}", Format(true));
        AddNonVital($"{path}.agent", device.Agent);
        AddNonVital($"{path}.timeout", Format(device.Timeout));
        if (device.Reboots) AddNonVital($"{path}.action", "reboot");
        foreach (var (name, value) in device.Parameters) AddNonVital($"{path}.params.{name}", value);
        for (var i = 0; i < device.Delays.Count; i++)
            if (device.Delays[i] > TimeSpan.Zero)
                AddNonVital($"{path}.delay.{_configuration.Nodes[i].Name}", Format(device.Delays[i]));
        foreach (var (i, delay) in device.TargetDelays.Index().Where(each => each.Item > TimeSpan.Zero))
            AddNonVital($"{path}.target-delay.{_configuration.Nodes[i].Name}", Format(delay));
        if (device.DelayMax > TimeSpan.Zero) AddNonVital($"{path}.delay-max", Format(device.DelayMax));
    }

    private void AddGroup(ResourceGroup group)
    {
        var path = $"resources.{group.Id}";
        // A plain resource is stored as a group with itself as the only member.
        var isPlainResource = group.Members.Count == 1 && group.Members[0].Id == group.Id;
        if (!isPlainResource)
            AddVital($"{path}.group", string.Join(' ', group.Members.Select(member => member.Id)));
        Add(path, ResourceOptions.Group, group);
        for (var i = 0; i < group.Scores.Count; i++)
            if (group.Scores[i] != 0)
                AddVital($"{path}.prefer.{_configuration.Nodes[i].Name}", Format(group.Scores[i]));
        if (group.CloneOptions is { } clone)
        {
            AddVital($"{path}.clone.clone-max", Format(clone.Max));
            if (clone.Min > 0) AddVital($"{path}.clone.clone-min", Format(clone.Min));
            AddVital($"{path}.clone.promoted-max", Format(clone.PromotedMax));
            Add($"{path}.clone", ResourceOptions.Clone, clone);
        }

        if (group.Instance is { Owner: var owner })
        {
            AddVital($"{path}.instance-of", $"{(owner.IsBundle ? "bundle" : "clone")} {owner.Id}");
            AddVital($"{path}.clone.clone-node-max", Format(owner.NodeMax));
            AddVital($"{path}.clone.ordered", Format(owner.IsOrdered));
            if (group.IsPromotable) AddVital($"{path}.clone.promoted-max", Format(owner.PromotedMax));
            if (group.IsPromotable) AddVital($"{path}.clone.promoted-node-max", Format(owner.PromotedNodeMax));
        }

        foreach (var resource in group.Members) AddResource(resource);
    }

    private void AddConstraints()
    {
        foreach (var constraint in _configuration.Tickets)
            AddVital($"constraints.ticket.{constraint.Id}", constraint.LossPolicy);
        foreach (var constraint in _configuration.Locations)
        {
            var path = $"constraints.location.{constraint.Id}";
            // A constraint with a single rule uses the rule's score: the name of a node attribute, or else a number.
            var score =
                constraint.Rules is [var rule] ? rule.ScoreAttribute ?? Format(rule.Score) : Format(constraint.Score);
            AddVital(path, score);
            if (constraint.Discovery != Resources.Scheduling.LocationConstraint.Always)
                AddVital($"{path}.resource-discovery", constraint.Discovery);
        }

        foreach (var constraint in _configuration.Colocations)
        {
            var path = $"constraints.colocation.{constraint.Id}";
            AddVital(path, Format(constraint.Score));
            if (constraint.Influence is { } influence) AddVital($"{path}.influence", Format(influence));
            if (constraint.NodeAttribute is { } attribute) AddVital($"{path}.node-attribute", attribute);
        }

        foreach (var constraint in _configuration.Orders)
        {
            AddVital($"constraints.order.{constraint.Id}",
                $"{constraint.Kind} {Format(constraint.Symmetrical)}".ToLowerInvariant());
            if (!constraint.RequireAll) AddVital($"constraints.order.{constraint.Id}.require-all", Format(false));
        }
    }

    private void AddTicket(ArbitratedTicket ticket)
    {
        var path = $"tickets.{ticket.Id}";
        AddVital($"{path}.sites", string.Join(' ', ticket.Sites));
        foreach (var (index, (host, port, fingerprint)) in ticket.Arbiters.Index())
            AddVital($"{path}.arbiters.{Format(index + 1)}", $"{host} {Format(port)} {fingerprint}".TrimEnd());
        AddVital($"{path}.expire", Format(ticket.Expire));
        AddVital($"{path}.acquire-after", Format(ticket.AcquireAfter));
        AddNonVital($"{path}.renewal-freq", Format(ticket.RenewalFreq));
    }

    private void AddAlert(Alert alert)
    {
        var path = $"alerts.{alert.Id}";
        AddNonVital($"{path}.path", alert.Path);
        AddNonVital($"{path}.select", string.Join(' ', alert.Kinds.Select(Alert.FormatKind)));
        if (alert.Attributes.Count > 0) AddNonVital($"{path}.select-attributes", string.Join(' ', alert.Attributes));
        AddAlertOptions(path, alert.Options, AlertOptions.Default);
        foreach (var (index, (value, options)) in alert.Recipients.Index())
        {
            AddNonVital($"{path}.recipients.{Format(index + 1)}", value);
            AddAlertOptions($"{path}.recipients.{Format(index + 1)}", options, alert.Options);
        }
    }

    private void AddAlertOptions(string path, AlertOptions options, AlertOptions inherited)
    {
        var (isEnabled, timeout, format, parameters) = options;
        if (!isEnabled) AddNonVital($"{path}.enabled", Format(false));
        if (timeout != inherited.Timeout) AddNonVital($"{path}.timeout", Format(timeout));
        if (format != inherited.TimestampFormat) AddNonVital($"{path}.timestamp-format", format);
        foreach (var (name, value) in parameters) AddNonVital($"{path}.params.{name}", value);
    }

    private void AddResource(Resource resource)
    {
        var path = $"resources.{resource.Id}";
        AddVital($"{path}.agent", resource.Agent);
        foreach (var (name, value) in resource.Parameters) AddVital($"{path}.params.{name}", value);
        Add(path, ResourceOptions.Operations, resource);
        Add(path, ResourceOptions.Meta, resource);
        Add(path, ResourceOptions.Member, resource);
        foreach (var (action, response) in resource.OnFail.Special)
            AddNonVital($"{path}.on-fail.{action}", response.ToString().ToLowerInvariant());
        foreach (var (name, amount) in resource.Utilization) AddVital($"{path}.utilization.{name}", Format(amount));
        foreach (var (name, limit) in resource.Process.Limits) AddNonVital($"{path}.process.limits.{name}", limit);
        Add($"{path}.process", ResourceOptions.Process, resource.Process);
        AddWatch($"{path}.watch", resource.Watch);
    }

    private void AddWatch(string path, WatchOptions watch)
    {
        foreach (var (index, (interval, timeout, depth, role)) in watch.Monitors.Index())
            AddNonVital(
                $"{path}.monitors.{Format(index + 1)}",
                $"interval={Format(interval)} timeout={Format(timeout)} depth={Format(depth)} role={role}");
        if (watch.Window > 1)
            AddNonVital($"{path}.failures", $"{Format(watch.Failures)} out of {Format(watch.Window)}");
        Add(path, ResourceOptions.Watch, watch);
    }

    /// <summary>
    /// Adds a setting for each option in the table that is to be listed for <paramref name="owner"/>, which is the
    /// resource, group or clone that holds the values.
    /// </summary>
    private void Add<TOwner>(string path, OptionTable<TOwner> table, TOwner owner)
    {
        foreach (var option in table.Options)
            if (option.IsListed(owner))
                Add(option.Traits.HasFlag(OptionTraits.Vital), $"{path}.{option.Name}", option.FormatValue(owner));
    }

    private string FormatNodeNames(NodeSet nodes)
    {
        if (nodes == _configuration.AllNodes) return "all";
        return string.Join(' ', nodes.Select(_configuration.NameOf));
    }
}
