using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>Where a time comes from, the most reliable first.</summary>
internal enum TimeBasis
{
    Measured,
    Lab,
    Guessed,
}

/// <summary>The durations of agents and fence devices that the administrator has measured.</summary>
internal sealed record KnownTimes(AgentModels Agents, DeviceModels Devices, IReadOnlyList<RecordedAction> History)
{
    /// <summary>Whether the import had to estimate SBD's wait, which is stored on the SBD disk.</summary>
    public bool IsPillEstimated { get; init; }

    /// <summary>
    /// Whether to simulate without a <see cref="PairLead"/>. Pacemaker has none, so the rehearsal of an imported pair
    /// must show the fence race.
    /// </summary>
    public bool LacksLead { get; init; }
}

/// <summary>The times of one resource agent or fence agent.</summary>
internal sealed record TimeSource(string Subject, TimeBasis Basis, string Times);

/// <summary>Chooses a model for each agent of a cluster, and records where its times come from.</summary>
internal sealed class RehearsalModels
{
    /// <summary>Orders of magnitude in seconds, for agents that take far longer than a script.</summary>
    private static readonly (string[] Types, int Start, int Stop, int Promote)[] Guesses =
    [
        (["SAPHana", "SAPHanaController"], 300, 120, 120),
        (["SAPDatabase", "oracle", "db2", "sybaseASE"], 120, 60, 30),
        (["SAPInstance", "VirtualDomain", "Xen"], 60, 30, 30),
        (["galera", "rabbitmq-cluster", "rabbitmq-server-ha", "tomcat", "jboss"], 30, 10, 20),
        (["aws-vpc-move-ip", "awsvip", "awseip", "gcp-vpc-move-vip", "gcp-vpc-move-route", "ZFS", "Lustre"], 20, 6, 0),
        (["podman", "docker", "nfsserver", "pgsqlms", "mysqld", "mariadb", "postgresql", "SAPHanaTopology"], 6, 4, 2),
        (["drbd", "LVM", "LVM-activate", "controld", "lvmlockd"], 2, 2, 1),
    ];

    private readonly KnownTimes _known;
    private readonly bool _guesses;
    private readonly RuleAttributes _attributes;
    private readonly AgentModels _agents = new();
    private readonly DeviceModels _devices = new();
    private readonly SortedDictionary<string, TimeSource> _sources = new(StringComparer.Ordinal);

    /// <param name="guesses">False leaves unknown agents quick and without attributes.</param>
    public RehearsalModels(ClusterConfiguration cluster, KnownTimes known, bool guesses = true)
    {
        _known = known;
        _guesses = guesses;
        _attributes = new RuleAttributes(cluster);
        var timed = SimulatedCluster.Map(cluster, group => group with { Members = [.. group.Members.Select(Time)] });
        foreach (var device in cluster.Fencing.OrderBy(each => each.Timeout).DistinctBy(each => each.Agent))
            if (device is { IsWatchdog: false, IsKdump: false })
                Time(device);
            else if (device.IsPoisonPill && known.IsPillEstimated)
                _sources[device.Agent] = new(device.Agent, TimeBasis.Guessed, $"wait {Words.Exact(device.Timeout)}");
        if (known.LacksLead && PairLead.Of(cluster) > TimeSpan.Zero)
        {
            // Equal, negligible delays replace the head start of one node.
            TimeSpan[] equal = [.. cluster.Nodes.Select(_ => TimeSpan.FromMilliseconds(1))];
            timed = timed with { Fencing = [.. timed.Fencing.Select(device => device with { Delays = equal })] };
        }

        Text = SimulatedCluster.Write(timed, _devices) + AgentModelsWriter.Write(_agents);
    }

    /// <summary>The parts <c>cluster</c> and <c>agents</c> of a scenario.</summary>
    public string Text { get; }

    /// <param name="agents">The names of agents, as they appear in <see cref="Text"/>.</param>
    public IEnumerable<TimeSource> SourcesOf(IEnumerable<string> agents) =>
        agents.Select(agent => _sources.GetValueOrDefault(agent)).OfType<TimeSource>().Distinct();

    /// <summary>
    /// Chooses a resource's timing model. A resource that needs its own model gets a unique agent name, except for a
    /// database, whose agent name has a meaning.
    /// </summary>
    private Resource Time(Resource resource)
    {
        var (model, basis) = SelectAgentModel(resource);
        // The durations that the CIB has recorded replace all but those that the administrator has measured.
        var history = _known.History.Where(each => each.Resource == resource.Id && basis != TimeBasis.Measured)
            .ToLookup(each => each.Action, each => each.Took);
        model = model with
        {
            Start = Recorded("start") ?? model.Start,
            Stop = Recorded("stop") ?? model.Stop,
            Monitor = Recorded("monitor") ?? model.Monitor,
            Promote = Recorded("promote") ?? model.Promote,
            Demote = Recorded("demote") ?? model.Demote,
        };
        if (_guesses && _attributes.SetBy(resource) is [_, ..] set) model = model with { Attributes = set };
        AgentAction[] actions = resource.IsPromotable
            ? [AgentAction.Start, AgentAction.Stop, AgentAction.Promote]
            : [AgentAction.Start, AgentAction.Stop];
        if (actions.All(action => history.Contains(Word(action)))) basis = TimeBasis.Measured;
        var times = actions.Select(action =>
            $"{Word(action)} {Describe(model.Of(action))}{(history.Contains(Word(action)) ? " as in the CIB" : "")}");
        var source = new TimeSource(history.Count > 0 ? resource.Id : resource.Agent, basis, string.Join(", ", times));
        var isOwn = history.Count > 0 || model.Attributes.Count > 0
            || _sources.GetValueOrDefault(resource.Agent, source) != source;
        var name = isOwn && !resource.IsDatabase ? $"{resource.Agent}@{resource.Id}" : resource.Agent;
        _agents.Set(name, model);
        _sources[name] = source;
        return resource with { Agent = name };

        SpanDistribution? Recorded(string action) =>
            history.Contains(action) ? SpanDistribution.Uniform(history[action].Min(), history[action].Max()) : null;
    }

    private (AgentModel Model, TimeBasis Basis) SelectAgentModel(Resource resource)
    {
        if (Find(_known.Agents.All, resource.Agent) is { } own) return (own, TimeBasis.Measured);
        if (Find(AgentModels.Measured.All, resource.Agent) is { } lab) return (lab, TimeBasis.Lab);
        return (Guess(resource), TimeBasis.Guessed);
    }

    private void Time(FencingDevice device)
    {
        var (model, basis) = SelectDeviceModel(device);
        _devices.Set(device.Agent, model);
        _sources[device.Agent] = new TimeSource(device.Agent, basis, $"off {Describe(model.OffTakes)}");
    }

    private (DeviceModel Model, TimeBasis Basis) SelectDeviceModel(FencingDevice device)
    {
        if (Find(_known.Devices.All, device.Agent) is { } own) return (own, TimeBasis.Measured);
        if (Find(DeviceModels.Measured.All, device.Agent) is { } lab) return (lab, TimeBasis.Lab);
        var left = device.Timeout - device.AgentDelay;
        var duration = UpTo(GuessPowerOffSeconds(device), left > TimeSpan.Zero ? left : device.Timeout);
        return (new DeviceModel(duration), TimeBasis.Guessed);
    }

    private int GuessPowerOffSeconds(FencingDevice device)
    {
        const int CloudSeconds = 90;
        const int ManagedSeconds = 10;
        const int DefaultSeconds = 2;
        if (!_guesses) return DefaultSeconds;
        if (device.IsCloud()) return CloudSeconds;
        return device.IsManager() || device.IsBoard() ? ManagedSeconds : DefaultSeconds;
    }

    private AgentModel Guess(Resource resource) =>
        _guesses && Array.Find(Guesses, each => each.Types.Contains(resource.AgentType)) is { Start: > 0 } guess
            ? AgentModel.Usual with
            {
                Start = UpTo(guess.Start, resource.StartTimeout),
                Stop = UpTo(guess.Stop, resource.StopTimeout),
                Promote = resource.IsPromotable ? UpTo(guess.Promote, resource.StartTimeout) : null,
                Demote = resource.IsPromotable ? AgentModel.Usual.Stop : null,
            }
            : AgentModel.Usual;

    /// <summary>
    /// Returns a guessed duration. It stays below the timeout, or the guess alone would make the action fail.
    /// </summary>
    private static SpanDistribution UpTo(int seconds, TimeSpan timeout)
    {
        var most = TimeSpan.FromTicks(Math.Min(seconds * TimeSpan.TicksPerSecond, timeout.Ticks * 4 / 5));
        return SpanDistribution.Uniform(most / 2, most);
    }

    private static T? Find<T>(IEnumerable<KeyValuePair<string, T>> models, string agent)
        where T : class => models.FirstOrDefault(each => each.Key == agent).Value;

    private static string Word(AgentAction action) => action.ToString().ToLowerInvariant();

    /// <summary>Formats a duration, or a range such as "5 to 15 s", whose lower end has no unit.</summary>
    private static string Describe(SpanDistribution span) =>
        span.Kind == DistributionKind.Uniform && span.First != span.Second
            ? $"{Words.Exact(span.First)[..^2]} to {Words.Exact(span.Second)}"
            : Words.Span(span.First);
}
