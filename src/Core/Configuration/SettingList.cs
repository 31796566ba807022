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
/// A setting that a later release adds is listed only where it is not at its default: otherwise a node of that release
/// would differ from every older one.
/// </remarks>
public sealed class SettingList
{
    /// <summary>
    /// Longer texts are truncated and get a hash appended, because a page of settings must fit into a message.
    /// </summary>
    private const int MaxLength = 200;

    /// <summary>How many bits of the hash are about settings that are not vital.</summary>
    private const int LesserBits = 16;

    // The parameters of the 64-bit FNV-1a hash.
    private const ulong FnvOffsetBasis = 14695981039346656037UL;
    private const ulong FnvPrime = 1099511628211UL;

    private static readonly ConditionalWeakTable<ClusterConfiguration, SettingList> Made = [];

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
            Vital(
                $"fencing-topology.{configuration.NameOf(levels.Key)}",
                string.Join(' ', levels.Select(level => level.Id)));
        foreach (var group in configuration.Groups) AddGroup(group);
        AddConstraints();
        foreach (var ticket in configuration.ArbitratedTickets) AddTicket(ticket);
        foreach (var alert in configuration.Alerts) AddAlert(alert);
        _settings.Sort();
        Hash = (HashOf(isVital: true) << LesserBits) | (HashOf(isVital: false) >> (64 - LesserBits));
    }

    public IReadOnlyList<Setting> All => _settings;

    /// <summary>A hash of all settings. Its upper 48 bits cover only the vital settings.</summary>
    public ulong Hash { get; }

    /// <summary>Returns the list for a configuration. It is cached, because every start of a node needs it.</summary>
    public static SettingList Of(ClusterConfiguration configuration) =>
        Made.GetValue(configuration, static each => new SettingList(each));

    /// <summary>Whether nodes with configurations of these hashes may work together.</summary>
    public static bool AgreeOnVital(ulong hash, ulong other) => (hash ^ other) >> LesserBits == 0;

    /// <summary>
    /// Whether a node would behave the same under both configurations. Their order is compared too, because among equal
    /// choices a node picks the first in the file.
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
        var theirs = other._settings;
        var at = 0;
        foreach (var setting in _settings)
        {
            while (at < theirs.Count && theirs[at].CompareTo(setting) < 0) at++;
            if (at == theirs.Count || (theirs[at] != setting && !other.Has(setting))) yield return setting;
        }
    }

    public bool Has(Setting setting)
    {
        // Several constraints may have one path.
        var first = _settings.BinarySearch(setting);
        while (first > 0 && _settings[first - 1].CompareTo(setting) == 0) first--;
        return first >= 0 && _settings.Skip(first).TakeWhile(each => each.CompareTo(setting) == 0).Contains(setting);
    }

    private static string Text(TimeSpan span) => span.Ticks % TimeSpan.TicksPerSecond == 0
        ? Text(span.Ticks / TimeSpan.TicksPerSecond) + "s"
        : Text(span.Ticks / TimeSpan.TicksPerMicrosecond) + "us";

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Text(bool value) => value ? "true" : "false";

    private static string Short(string text) => text.Length <= MaxLength
        ? text
        : $"{text.AsSpan(0, MaxLength)}... ({text.Length} characters, {Hashed(hash: 0, text):x16})";

    /// <summary>Adds the text to an FNV-1a hash, followed by a newline that separates it from the next text.</summary>
    private static ulong Hashed(ulong hash, string text)
    {
        foreach (var letter in text) hash = unchecked((hash ^ letter) * FnvPrime);
        return unchecked((hash ^ '\n') * FnvPrime);
    }

    private ulong HashOf(bool isVital)
    {
        var hash = FnvOffsetBasis;
        foreach (var setting in _settings)
            if (setting.IsVital == isVital)
                hash = Hashed(Hashed(hash, setting.Path), setting.Value);
        return hash;
    }

    private void Vital(string path, string value) => Add(isVital: true, path, value);

    private void Lesser(string path, string value) => Add(isVital: false, path, value);

    private void Add(bool isVital, string path, string value) =>
        _settings.Add(new Setting(isVital, Short(path), Short(value)));

    private void AddOptions()
    {
        var quorum = _configuration.Quorum;
        var timing = _configuration.Timing;
        var properties = _configuration.Properties;
        Vital("name", _configuration.Name);
        foreach (var (role, name) in _configuration.Components) Vital($"components.{role}", name);
        Vital("quorum.two-node", Text(quorum.TwoNode));
        Vital("quorum.wait-for-all", Text(quorum.WaitForAll));
        if (_configuration.Networks.Count > 0) Lesser("networks", string.Join(' ', _configuration.Networks));
        Lesser("timing.token", Text(timing.Token));
        Lesser("timing.consensus", Text(timing.Consensus));
        Lesser("timing.join", Text(timing.Join));
        if (timing.FastDetection is { } isFast) Lesser("timing.fast-detection", Text(isFast));
        Vital("properties.fencing-enabled", Text(properties.FencingEnabled));
        Vital("properties.no-quorum-policy", properties.NoQuorumPolicy.ToString().ToLowerInvariant());
        Lesser("properties.fencing-timeout", Text(properties.FencingTimeout));
        Lesser("properties.startup-fencing", Text(properties.StartupFencing));
        Lesser("properties.dc-deadtime", Text(properties.DcDeadtime));
        Lesser("properties.resource-stickiness", Text(properties.Stickiness));
        if (properties.PlacementStrategy != PlacementStrategy.Default)
            Vital("properties.placement-strategy", properties.PlacementStrategy.ToString().ToLowerInvariant());
        if (properties.NodeHealthStrategy != NodeHealthStrategy.None)
            Vital("properties.node-health-strategy", properties.NodeHealthStrategy.ToString().ToLowerInvariant());
        foreach (var (name, score) in properties.HealthScores.Given) Vital($"properties.{name}", Text(score));
        if (!properties.StartFailureIsFatal) Lesser("properties.start-failure-is-fatal", Text(false));
        if (properties.IsMaintenanceSet) Vital("properties.maintenance-mode", Text(true));
        if (properties.IsFencingDisarmed) Vital("properties.fencing-disarmed", Text(true));
        if (properties.StopAllResources) Vital("properties.stop-all-resources", Text(true));
        if (!properties.SymmetricCluster) Vital("properties.symmetric-cluster", Text(false));
        if (properties.IsFounded) Lesser("properties.initial-cluster-state", "existing");
        if (properties.ShutdownLock) Lesser("properties.shutdown-lock", Text(true));
        if (properties.ShutdownLockLimit > TimeSpan.Zero)
            Lesser("properties.shutdown-lock-limit", Text(properties.ShutdownLockLimit));
        if (properties.SickNodeHandover > TimeSpan.Zero)
            Lesser("properties.sick-node-handover", Text(properties.SickNodeHandover));
        if (!properties.ImpairedNodeWaits) Lesser("properties.impaired-node-waits", Text(false));
        if (properties.PriorityFencingDelay > TimeSpan.Zero)
            Lesser("properties.priority-fencing-delay", Text(properties.PriorityFencingDelay));
        if (properties.FenceLoopWindow != ClusterProperties.Default.FenceLoopWindow)
            Lesser("properties.fence-loop-window", Text(properties.FenceLoopWindow));
        if (properties.Routers.Count > 0) Lesser("properties.routers", string.Join(' ', properties.Routers));
        foreach (var (name, value) in properties.AgentEnvironment)
            Lesser($"properties.agent-environment.{name}", value);
        if (properties.BatchLimit > 0) Lesser("properties.batch-limit", Text(properties.BatchLimit));
        if (properties.MigrationLimit > 0) Lesser("properties.migration-limit", Text(properties.MigrationLimit));
        if (properties.ClientSessions != ClusterProperties.Default.ClientSessions)
            Lesser("properties.client-sessions", Text(properties.ClientSessions));
        if (properties.NodeActionLimit != ClusterProperties.Default.NodeActionLimit)
            Lesser("properties.node-action-limit", Text(properties.NodeActionLimit));
    }

    private void AddQuorumRules(QuorumOptions quorum)
    {
        if (quorum.AutoTieBreaker is { } order)
        {
            Vital("quorum.auto-tie-breaker", Text(true));
            Vital("quorum.auto-tie-breaker-node", string.Join(' ', order.Nodes));
        }

        if (quorum.LastManStanding is { Window: var window })
        {
            Vital("quorum.last-man-standing", Text(true));
            Lesser("quorum.last-man-standing-window", Text(window));
        }

        if (quorum.Device is { } device)
        {
            Vital("quorum.device.algorithm", device.Algorithm.ToString().ToLowerInvariant());
            Lesser("quorum.device.host", device.Arbiter.Host);
            Lesser("quorum.device.port", Text(device.Arbiter.Port));
            Lesser("quorum.device.fingerprint", device.Arbiter.Fingerprint);
            AddWitness("quorum.device", device);
        }

        if (quorum.Disk is not { } disk) return;
        Vital("quorum.disk.device", string.Join(' ', disk.Devices));
        AddWitness("quorum.disk", disk);
    }

    private void AddWitness(string path, WitnessOptions witness)
    {
        var heuristics = witness.Heuristics;
        Lesser($"{path}.tie-breaker", witness.TieBreaker);
        Lesser($"{path}.timeout", Text(witness.Timeout));
        if (heuristics == new HeuristicsOptions()) return;
        Lesser($"{path}.heuristics.mode", heuristics.Mode.ToString().ToLowerInvariant());
        Lesser($"{path}.heuristics.timeout", Text(heuristics.Timeout));
        Lesser($"{path}.heuristics.interval", Text(heuristics.Interval));
        foreach (var (name, line) in heuristics.Commands) Lesser($"{path}.heuristics.exec.{name}", line);
    }

    private void AddNode(int index)
    {
        var node = _configuration.Nodes[index];
        var path = $"nodes.{node.Name}";
        Vital($"{path}.number", Text(index));
        Vital($"{path}.votes", Text(node.Votes));
        if (node.IsRemote) Vital($"{path}.remote", Text(true));
        if (node.Zone != "") Vital($"{path}.zone", node.Zone);
        foreach (var (name, amount) in node.Utilization) Vital($"{path}.utilization.{name}", Text(amount));
        foreach (var (name, value) in node.Attributes) Vital($"{path}.attributes.{name}", value);
        if (node.Address == "") return;
        Lesser($"{path}.address", string.Join(' ', node.Addresses));
        Lesser($"{path}.port", Text(node.Port));
    }

    private void AddDevice(FencingDevice device)
    {
        var path = $"fencing.{device.Id}";
        Vital($"{path}.targets", Names(device.Targets));
        if (device.CutsByFile != FencingScope.Power)
            Vital($"{path}.cuts", device.Cuts.ToString().ToLowerInvariant());
        if (device.Origin == ScopeOrigin.ExplicitPower) Lesser($"{path}.cuts", "power");
        foreach (var id in device.Resources.Distinct()) Vital($"{path}.resources.{id}", Text(true));
        Lesser($"{path}.agent", device.Agent);
        Lesser($"{path}.timeout", Text(device.Timeout));
        if (device.Reboots) Lesser($"{path}.action", "reboot");
        foreach (var (name, value) in device.Parameters) Lesser($"{path}.params.{name}", value);
        for (var i = 0; i < device.Delays.Count; i++)
            if (device.Delays[i] > TimeSpan.Zero)
                Lesser($"{path}.delay.{_configuration.Nodes[i].Name}", Text(device.Delays[i]));
        foreach (var (i, delay) in device.TargetDelays.Index().Where(each => each.Item > TimeSpan.Zero))
            Lesser($"{path}.target-delay.{_configuration.Nodes[i].Name}", Text(delay));
        if (device.DelayMax > TimeSpan.Zero) Lesser($"{path}.delay-max", Text(device.DelayMax));
    }

    private void AddGroup(ResourceGroup group)
    {
        var path = $"resources.{group.Id}";
        if (group.Members.Count != 1 || group.Members[0].Id != group.Id)
            Vital($"{path}.group", string.Join(' ', group.Members.Select(member => member.Id)));
        Add(path, ResourceOptions.Group, group);
        for (var i = 0; i < group.Scores.Count; i++)
            if (group.Scores[i] != 0)
                Vital($"{path}.prefer.{_configuration.Nodes[i].Name}", Text(group.Scores[i]));
        if (group.CloneOptions is { } clone)
        {
            Vital($"{path}.clone.clone-max", Text(clone.Max));
            if (clone.Min > 0) Vital($"{path}.clone.clone-min", Text(clone.Min));
            Vital($"{path}.clone.promoted-max", Text(clone.PromotedMax));
            Add($"{path}.clone", ResourceOptions.Clone, clone);
        }

        if (group.Instance is { Owner: var unique })
        {
            Vital($"{path}.instance-of", $"{(unique.IsBundle ? "bundle" : "clone")} {unique.Id}");
            Vital($"{path}.clone.clone-node-max", Text(unique.NodeMax));
            Vital($"{path}.clone.ordered", Text(unique.IsOrdered));
            if (group.IsPromotable) Vital($"{path}.clone.promoted-max", Text(unique.PromotedMax));
            if (group.IsPromotable) Vital($"{path}.clone.promoted-node-max", Text(unique.PromotedNodeMax));
        }

        foreach (var resource in group.Members) AddResource(resource);
    }

    private void AddConstraints()
    {
        foreach (var each in _configuration.Tickets) Vital($"constraints.ticket.{each.Id}", each.LossPolicy);
        foreach (var each in _configuration.Locations)
        {
            var path = $"constraints.location.{each.Id}";
            Vital(path, each.Rules is [var rule] ? rule.ScoreAttribute ?? Text(rule.Score) : Text(each.Score));
            if (each.Discovery != Resources.Scheduling.LocationConstraint.Always)
                Vital($"{path}.resource-discovery", each.Discovery);
        }

        foreach (var each in _configuration.Colocations)
        {
            var path = $"constraints.colocation.{each.Id}";
            Vital(path, Text(each.Score));
            if (each.Influence is { } influence) Vital($"{path}.influence", Text(influence));
            if (each.NodeAttribute is { } attribute) Vital($"{path}.node-attribute", attribute);
        }

        foreach (var each in _configuration.Orders)
        {
            Vital($"constraints.order.{each.Id}", $"{each.Kind} {Text(each.Symmetrical)}".ToLowerInvariant());
            if (!each.RequireAll) Vital($"constraints.order.{each.Id}.require-all", Text(false));
        }
    }

    private void AddTicket(ArbitratedTicket ticket)
    {
        var path = $"tickets.{ticket.Id}";
        Vital($"{path}.sites", string.Join(' ', ticket.Sites));
        foreach (var (index, (host, port, fingerprint)) in ticket.Arbiters.Index())
            Vital($"{path}.arbiters.{Text(index + 1)}", $"{host} {Text(port)} {fingerprint}".TrimEnd());
        Vital($"{path}.expire", Text(ticket.Expire));
        Vital($"{path}.acquire-after", Text(ticket.AcquireAfter));
        Lesser($"{path}.renewal-freq", Text(ticket.RenewalFreq));
    }

    private void AddAlert(Alert alert)
    {
        var path = $"alerts.{alert.Id}";
        Lesser($"{path}.path", alert.Path);
        Lesser($"{path}.select", string.Join(' ', alert.Kinds.Select(Alert.WordOf)));
        if (alert.Attributes.Count > 0) Lesser($"{path}.select-attributes", string.Join(' ', alert.Attributes));
        AddAlertOptions(path, alert.Options, AlertOptions.Default);
        foreach (var (index, (value, options)) in alert.Recipients.Index())
        {
            Lesser($"{path}.recipients.{Text(index + 1)}", value);
            AddAlertOptions($"{path}.recipients.{Text(index + 1)}", options, alert.Options);
        }
    }

    private void AddAlertOptions(string path, AlertOptions options, AlertOptions inherited)
    {
        var (isEnabled, timeout, format, parameters) = options;
        if (!isEnabled) Lesser($"{path}.enabled", Text(false));
        if (timeout != inherited.Timeout) Lesser($"{path}.timeout", Text(timeout));
        if (format != inherited.TimestampFormat) Lesser($"{path}.timestamp-format", format);
        foreach (var (name, value) in parameters) Lesser($"{path}.params.{name}", value);
    }

    private void AddResource(Resource resource)
    {
        var path = $"resources.{resource.Id}";
        Vital($"{path}.agent", resource.Agent);
        foreach (var (name, value) in resource.Parameters) Vital($"{path}.params.{name}", value);
        Add(path, ResourceOptions.Operations, resource);
        Add(path, ResourceOptions.Meta, resource);
        Add(path, ResourceOptions.Member, resource);
        foreach (var (action, response) in resource.OnFail.Special)
            Lesser($"{path}.on-fail.{action}", response.ToString().ToLowerInvariant());
        foreach (var (name, amount) in resource.Utilization) Vital($"{path}.utilization.{name}", Text(amount));
        foreach (var (name, limit) in resource.Process.Limits) Lesser($"{path}.process.limits.{name}", limit);
        Add($"{path}.process", ResourceOptions.Process, resource.Process);
        AddWatch($"{path}.watch", resource.Watch);
    }

    private void AddWatch(string path, WatchOptions watch)
    {
        foreach (var (index, (interval, timeout, depth, role)) in watch.Monitors.Index())
            Lesser(
                $"{path}.monitors.{Text(index + 1)}",
                $"interval={Text(interval)} timeout={Text(timeout)} depth={Text(depth)} role={role}");
        if (watch.Window > 1) Lesser($"{path}.failures", $"{Text(watch.Failures)} out of {Text(watch.Window)}");
        Add(path, ResourceOptions.Watch, watch);
    }

    private void Add<TOwner>(string path, OptionTable<TOwner> table, TOwner owner)
    {
        foreach (var option in table.Options)
            if (option.IsListed(owner))
                Add(option.Traits.HasFlag(OptionTraits.Vital), $"{path}.{option.Name}", option.TextOf(owner));
    }

    private string Names(NodeSet nodes)
    {
        if (nodes == _configuration.AllNodes) return "all";
        return string.Join(' ', nodes.Select(_configuration.NameOf));
    }
}
