using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>Where a time comes from, the most reliable first.</summary>
internal enum TimeBasis
{
    /// <summary>Measured in the user's own cluster.</summary>
    Measured,

    /// <summary>Measured in Ocf's lab, and shipped with Ocf.</summary>
    Lab,

    Guessed,
}

/// <summary>The durations of agents and fence devices that the administrator has measured.</summary>
/// <param name="History">The durations of past actions that the CIB of an imported cluster has recorded.</param>
internal sealed record KnownTimes(AgentModels Agents, DeviceModels Devices, IReadOnlyList<RecordedAction> History)
{
    /// <summary>Whether the import had to estimate SBD's wait, which is stored on the SBD disk.</summary>
    public bool IsPillWaitEstimated { get; init; }

    /// <summary>
    /// Whether to simulate a two-node cluster without the <see cref="PairHeadStart"/>, by which one node wins when both
    /// fence each other. Pacemaker has no head start, so the rehearsal of an imported pair must show that race.
    /// </summary>
    public bool DisablesPairHeadStart { get; init; }
}

/// <summary>The times of one resource agent or fence agent, as the report lists them.</summary>
/// <param name="Subject">The agent's name, or a resource's id if the CIB has recorded times for it.</param>
/// <param name="Times">The durations in words, such as "start 5 to 15 s, stop 2 s".</param>
internal sealed record TimeSource(string Subject, TimeBasis Basis, string Times);

/// <summary>
/// Chooses a model for each agent of a cluster, and records where its times come from. A model tells the simulator how
/// long the actions of a resource agent or fence agent take.
/// </summary>
internal sealed class RehearsalModels
{
    /// <summary>Orders of magnitude in seconds, for agents that take far longer than a script.</summary>
    private static readonly (string[] Types, int Start, int Stop, int Promote)[] SlowAgents =
    [
        (["SAPHana", "SAPHanaController"], 300, 120, 120),
        (["SAPDatabase", "oracle", "db2", "sybaseASE"], 120, 60, 30),
        (["SAPInstance", "VirtualDomain", "Xen"], 60, 30, 30),
        (["galera", "rabbitmq-cluster", "rabbitmq-server-ha", "tomcat", "jboss"], 30, 10, 20),
        (["aws-vpc-move-ip", "awsvip", "awseip", "gcp-vpc-move-vip", "gcp-vpc-move-route", "ZFS", "Lustre"], 20, 6, 0),
        (["podman", "docker", "nfsserver", "pgsqlms", "mysqld", "mariadb", "postgresql", "SAPHanaTopology"], 6, 4, 2),
        (["drbd", "LVM", "LVM-activate", "controld", "lvmlockd"], 2, 2, 1),
    ];

    private readonly KnownTimes _knownTimes;
    private readonly bool _useGuesses;
    private readonly RuleAttributes _ruleAttributes;
    private readonly AgentModels _agents = new();
    private readonly DeviceModels _devices = new();

    /// <summary>The source of each model's times, by the agent name that <see cref="ScenarioText"/> uses.</summary>
    private readonly SortedDictionary<string, TimeSource> _sources = new(StringComparer.Ordinal);

    /// <summary>
    /// Chooses the models. Without <paramref name="useGuesses"/>, unknown agents count as quick, and no agent sets node
    /// attributes.
    /// </summary>
    public RehearsalModels(ClusterConfiguration cluster, KnownTimes known, bool useGuesses = true)
    {
        _knownTimes = known;
        _useGuesses = useGuesses;
        _ruleAttributes = new RuleAttributes(cluster);
        var modelledCluster =
            SimulatedCluster.MapGroups(
                cluster, group => group with { Members = [.. group.Members.Select(AssignModel)] });

        // Devices with the same agent share a model, which must fit the shortest of their timeouts. Watchdogs, poison
        // pills (for which IsWatchdog is true too) and kdump devices get no model. But if a poison pill's wait was
        // estimated, the report lists that wait as a guess.
        foreach (var device in cluster.Fencing.OrderBy(each => each.Timeout).DistinctBy(each => each.Agent))
            if (device is { IsWatchdog: false, IsKdump: false })
                AssignModel(device);
            else if (device.IsPoisonPill && known.IsPillWaitEstimated)
                _sources[device.Agent] =
                    new(device.Agent, TimeBasis.Guessed, $"wait {HumanFormat.ExactDuration(device.Timeout)}");
        if (known.DisablesPairHeadStart && PairHeadStart.GetDefaultHeadStart(cluster) > TimeSpan.Zero)
        {
            // Equal, negligible delays replace the head start of one node.
            TimeSpan[] equalDelays = [.. cluster.Nodes.Select(_ => TimeSpan.FromMilliseconds(1))];
            modelledCluster = modelledCluster with { Fencing =
                [.. modelledCluster.Fencing.Select(device => device with { Delays = equalDelays })] };
        }

        ScenarioText = SimulatedCluster.Write(modelledCluster, _devices) + AgentModelsWriter.Write(_agents);
    }

    /// <summary>The parts <c>cluster</c> and <c>agents</c> of a scenario.</summary>
    public string ScenarioText { get; }

    /// <summary>
    /// Returns the sources of the times of these agents, which are named as in <see cref="ScenarioText"/>.
    /// </summary>
    public IEnumerable<TimeSource> SourcesOf(IEnumerable<string> agents) =>
        agents.Select(agent => _sources.GetValueOrDefault(agent)).OfType<TimeSource>().Distinct();

    /// <summary>
    /// Chooses a resource's timing model, and returns the resource with the agent name under which the model is stored.
    /// Models are looked up by agent name, so a resource that needs its own model gets the name AGENT@ID. A database
    /// keeps its agent name, because that name has a meaning.
    /// </summary>
    private Resource AssignModel(Resource resource)
    {
        var (model, basis) = SelectAgentModel(resource);
        // The durations that the CIB has recorded replace all but those that the administrator has measured.
        var history = _knownTimes.History.Where(each => each.Resource == resource.Id && basis != TimeBasis.Measured)
            .ToLookup(each => each.Action, each => each.Took);
        model = model with
        {
            Start = GetRecordedDuration("start") ?? model.Start,
            Stop = GetRecordedDuration("stop") ?? model.Stop,
            Monitor = GetRecordedDuration("monitor") ?? model.Monitor,
            Promote = GetRecordedDuration("promote") ?? model.Promote,
            Demote = GetRecordedDuration("demote") ?? model.Demote,
        };

        // Let the model set the node attributes that the real agent would set and that a constraint reads.
        if (_useGuesses && _ruleAttributes.GetAttributesSetBy(resource) is [_, ..] attributes)
            model = model with { Attributes = attributes };

        // Describe the times for the report. They count as measured if the CIB has recorded all the listed actions.
        AgentAction[] actions = resource.IsPromotable
            ? [AgentAction.Start, AgentAction.Stop, AgentAction.Promote]
            : [AgentAction.Start, AgentAction.Stop];
        if (actions.All(action => history.Contains(ActionName(action)))) basis = TimeBasis.Measured;
        var times = actions.Select(action =>
            $"{ActionName(action)} "
            + $"{FormatDuration(model.Of(action))}{(history.Contains(ActionName(action)) ? " as in the CIB" : "")}");
        var source = new TimeSource(history.Count > 0 ? resource.Id : resource.Agent, basis, string.Join(", ", times));

        // Store the model under the agent's name, or under a name of its own if other resources cannot share it.
        var differsFromSharedModel = _sources.TryGetValue(resource.Agent, out var sharedSource)
            && sharedSource != source;
        var needsOwnModel = history.Count > 0 || model.Attributes.Count > 0 || differsFromSharedModel;
        var name = needsOwnModel && !resource.IsDatabase ? $"{resource.Agent}@{resource.Id}" : resource.Agent;
        _agents.Set(name, model);
        _sources[name] = source;
        return resource with { Agent = name };

        SpanDistribution? GetRecordedDuration(string action) =>
            history.Contains(action) ? SpanDistribution.Uniform(history[action].Min(), history[action].Max()) : null;
    }

    private (AgentModel Model, TimeBasis Basis) SelectAgentModel(Resource resource)
    {
        if (FindModel(_knownTimes.Agents.All, resource.Agent) is { } measured) return (measured, TimeBasis.Measured);
        if (FindModel(AgentModels.Measured.All, resource.Agent) is { } lab) return (lab, TimeBasis.Lab);
        return (GuessAgentModel(resource), TimeBasis.Guessed);
    }

    private void AssignModel(FencingDevice device)
    {
        var (model, basis) = SelectDeviceModel(device);
        _devices.Set(device.Agent, model);
        _sources[device.Agent] = new TimeSource(device.Agent, basis, $"off {FormatDuration(model.OffTakes)}");
    }

    private (DeviceModel Model, TimeBasis Basis) SelectDeviceModel(FencingDevice device)
    {
        if (FindModel(_knownTimes.Devices.All, device.Agent) is { } measured) return (measured, TimeBasis.Measured);
        if (FindModel(DeviceModels.Measured.All, device.Agent) is { } lab) return (lab, TimeBasis.Lab);
        // The guess must fit in what remains of the timeout after the agent's own delay.
        var timeAfterDelay = device.Timeout - device.AgentDelay;
        var duration = GuessDuration(
            GuessPowerOffSeconds(device), timeAfterDelay > TimeSpan.Zero ? timeAfterDelay : device.Timeout);
        return (new DeviceModel(duration), TimeBasis.Guessed);
    }

    private int GuessPowerOffSeconds(FencingDevice device)
    {
        const int CloudSeconds = 90;
        const int ManagedSeconds = 10;
        const int DefaultSeconds = 2;
        if (!_useGuesses) return DefaultSeconds;
        if (device.IsCloud()) return CloudSeconds;
        return device.IsHostManager() || device.IsManagementBoard() ? ManagedSeconds : DefaultSeconds;
    }

    private AgentModel GuessAgentModel(Resource resource)
    {
        if (!_useGuesses) return AgentModel.Usual;
        var guess = Array.Find(SlowAgents, each => each.Types.Contains(resource.AgentType));
        // Without a match, Find returns an entry of zeros.
        var isSlowAgent = guess.Start > 0;
        if (!isSlowAgent) return AgentModel.Usual;
        return AgentModel.Usual with
        {
            Start = GuessDuration(guess.Start, resource.StartTimeout),
            Stop = GuessDuration(guess.Stop, resource.StopTimeout),
            Promote = resource.IsPromotable ? GuessDuration(guess.Promote, resource.StartTimeout) : null,
            Demote = resource.IsPromotable ? AgentModel.Usual.Stop : null,
        };
    }

    /// <summary>
    /// Returns a guessed duration, between half of <paramref name="seconds"/> and all of it. It is capped at 80 % of
    /// the timeout, or the guess alone would make the action fail.
    /// </summary>
    private static SpanDistribution GuessDuration(int seconds, TimeSpan timeout)
    {
        var longest = TimeSpan.FromTicks(Math.Min(seconds * TimeSpan.TicksPerSecond, timeout.Ticks * 4 / 5));
        return SpanDistribution.Uniform(longest / 2, longest);
    }

    private static T? FindModel<T>(IEnumerable<KeyValuePair<string, T>> models, string agent)
        where T : class => models.FirstOrDefault(each => each.Key == agent).Value;

    private static string ActionName(AgentAction action) => action.ToString().ToLowerInvariant();

    /// <summary>
    /// Formats a duration, or a range such as "5 to 15 s". The last two characters of the lower end, its unit, are cut.
    /// </summary>
    private static string FormatDuration(SpanDistribution span) =>
        span.Kind == DistributionKind.Uniform && span.First != span.Second
            ? $"{HumanFormat.ExactDuration(span.First)[..^2]} to {HumanFormat.ExactDuration(span.Second)}"
            : HumanFormat.Duration(span.First);
}
