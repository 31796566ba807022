using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>Translates the operations of a primitive into its monitors, timeouts and responses to failures.</summary>
/// <param name="defaultTimeout">The <c>default-action-timeout</c> property of Pacemaker 1.1.</param>
internal sealed class OperationImport(
    IReadOnlyList<AttributeBlock> defaults, TimeSpan? defaultTimeout, ClusterProperties properties, ImportLedger ledger)
{
    /// <summary>The highest <c>OCF_CHECK_LEVEL</c>, which says how thorough a monitor is.</summary>
    private const int MaxDepth = 100;
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(20);

    /// <summary>
    /// Intervals that differ by at most this much count as equal. Pacemaker needs different intervals for the two
    /// roles, so people write 10 s and 11 s.
    /// </summary>
    private static readonly TimeSpan IntervalTolerance = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Whether a monitor with a role stays an additional monitor if there is also one without a role. An edit sets
    /// this, so that a later command can still name that monitor.
    /// </summary>
    public bool KeepsRoles { get; init; }

    /// <summary>Returns the resource with the monitors, timeouts and <c>on-fail</c> of its definition.</summary>
    /// <param name="resource">Must already have its id, its meta attributes and its clone's options.</param>
    public Resource AddTo(Resource resource, ResourceDefinition definition, bool isPromotable)
    {
        var all = Operations(definition,
        [
            "start", "stop", "monitor", "reload", "reload-agent", .. If(isPromotable, "promote", "demote"),
            .. If(resource.CloneOptions is { Notifies: true }, "notify"),
            .. If(resource.AllowsMigration, "migrate_to", "migrate_from"),
        ]);
        var recurring = all.FindAll(each => each.Source.IntervalMs > 0);
        var (plain, further) = Monitors(recurring);
        // Probes and notifications use 'monitor-timeout'. A longer one must not delay the detection of a hung service,
        // so the main monitor then becomes an additional one, which has its own timeout.
        var longestProbeTimeout = Once("monitor", "notify").Max(each => each.Timeout);
        var longestMonitorTimeout = plain.Max(each => (TimeSpan?)each.Limit);
        if (longestProbeTimeout > longestMonitorTimeout && further.Count < WatchOptions.MaxMonitors)
        {
            further.Insert(0, new RecurringMonitor(plain.Min(each => each.Interval), Shared(definition, plain)));
            plain.Clear();
        }

        resource = resource with
        {
            StartTimeout = Shared(definition, Once("start", "promote", "reload", "reload-agent")),
            StopTimeout = Shared(definition, Once("stop", "demote")),
            MigrateTimeout = Shared(definition, Once("migrate_to", "migrate_from")),
            MonitorTimeout = Shared(definition, [.. plain, .. Once("monitor", "notify")]),
            Monitor = plain.Select(each => each.Interval).DefaultIfEmpty().Min(),
            Watch = new WatchOptions
            {
                Monitors = further, StartGrace = recurring.Select(StartDelay).DefaultIfEmpty().Max(),
            },
            OnFail = new FailurePolicy(
                After("start"), After("monitor"), After("promote"), After("demote"), After("stop")),
        };
        if (!isPromotable || !AgentNeeds.LacksDemote(resource)) return resource;
        ledger.Add(
            definition.Id, ImportImpact.Operation,
            $"the monitor of {definition.Id} got on-fail=demote: {AgentNeeds.WhyDemote}");
        return resource with { OnFail = resource.OnFail with { Monitor = OnFail.Demote } };

        static string[] If(bool applies, params string[] actions) => applies ? actions : [];

        List<Operation> Once(params string[] actions) =>
            [.. actions.SelectMany(action => all.Except(recurring).Where(each => each.Name == action))];

        OnFail After(string action) => Response(action, all.FindAll(each => each.Name == action), isPromotable);
    }

    /// <summary>
    /// Returns the configured operations that can occur, plus an implied one with the defaults for each action that is
    /// not configured.
    /// </summary>
    private List<Operation> Operations(ResourceDefinition definition, string[] actions)
    {
        var used = new List<Operation>();
        foreach (var each in definition.Operations)
        {
            var operation = Read(each, definition);
            var name = $"the operation {each.Name} of {definition.Id}";
            if (!each.Enabled || !operation.Meta.Flag("enabled", otherwise: true))
                ledger.Omit(each, ImportImpact.Cosmetic, $"{name} is left out: it is disabled");
            else if (each.IntervalMs > 0 && each.Name != "monitor")
                ledger.Omit(each, ImportImpact.Operation, $"{name} is left out: only a monitor has an interval here");
            else if (!actions.Contains(each.Name) || (each.Role == Role.Promoted && !actions.Contains("promote")))
                ledger.Omit(each, ImportImpact.Cosmetic, $"{name} is left out: the cluster never calls it");
            else if (each.IntervalMs == 0 && used.Exists(it => it.Source.IntervalMs == 0 && it.Name == each.Name))
                ledger.Omit(each, ImportImpact.Operation, $"{name} is left out: it is defined twice");
            else used.Add(operation);
            if (each.IntervalMs == 0) ledger.ElementOf(each)?.IgnoreAttributes("role");
            ledger.ElementOf(each)?.IgnoreAttributes("on-fail");
        }

        var implied = actions.Except(["reload", "reload-agent", .. used.Select(each => each.Name)]);
        var impliedDefinitions = implied.Select(action => new OperationDefinition(
            Id: "", action, IntervalMs: 0, Role.Unknown, Enabled: true, OnFail: null, Timeout: null, Meta: []));
        return [.. used, .. impliedDefinitions.Select(each => Read(each, definition))];
    }

    private Operation Read(OperationDefinition source, ResourceDefinition definition)
    {
        var context = new RuleContext(0)
        {
            Resource = definition, Operation = source.Name, OperationIntervalMs = source.IntervalMs,
        };
        var meta = new Attributes(ledger, context, source.Meta, source.Parameters, defaults)
        {
            Impact = ImportImpact.Operation,
        };
        var element = ledger.ElementOf(source);
        var own = element?.Value("timeout", CibValue.Timeout) ?? CibValue.Timeout(source.Timeout ?? "");
        return new Operation(
            source, element, meta, meta.OwnOrConsume(own, "timeout", CibValue.Timeout) ?? defaultTimeout);
    }

    /// <summary>
    /// Splits the recurring monitors into those that merge into the main monitor, which covers all roles, and
    /// additional ones. A monitor that is clearly more frequent or deeper is an additional one.
    /// </summary>
    private (List<Operation> Plain, List<RecurringMonitor> Further) Monitors(List<Operation> recurring)
    {
        var plain = recurring.FindAll(each => DepthOf(each) == 0 && each.Source.Role != Role.Stopped);
        if (KeepsRoles && plain.Exists(each => each.Source.Role <= Role.Started))
            plain.RemoveAll(each => each.Source.Role > Role.Started);
        plain = plain.FindAll(each => plain.Max(other => other.Interval) - each.Interval <= IntervalTolerance);
        foreach (var each in plain.Where(each => each.Interval > plain.Min(other => other.Interval)))
            ReportMerged(each);
        // In Pacemaker a monitor without a role watches only the unpromoted instances.
        if (plain.Find(each => each.Source.Role > Role.Started) is { } only
            && plain.DistinctBy(each => each.Source.Role == Role.Promoted).Count() == 1)
            ledger.Add(
                only.Source, ImportImpact.Cosmetic,
                $"the monitor {only.Source.Id} watches all roles here, not only {only.Source.Role}");
        var further = WithoutTwins([.. recurring.Except(plain)]);
        foreach (var each in further.Skip(WatchOptions.MaxMonitors))
            ledger.Omit(
                each.Source, ImportImpact.Operation,
                $"{each.Source.Id} is left out: a resource has at most {WatchOptions.MaxMonitors} further monitors");
        var additionalMonitors = further.Take(WatchOptions.MaxMonitors).Select(each => new RecurringMonitor(
            each.Interval, each.Limit, DepthOf(each),
            CibValue.Choice<MonitorRole>($"{each.Source.Role}") ?? MonitorRole.Started));
        return (plain, additionalMonitors.ToList());
    }

    /// <summary>
    /// Drops a promoted-role monitor that duplicates a monitor without a role, because in Ocf the latter covers all
    /// roles.
    /// </summary>
    private List<Operation> WithoutTwins(List<Operation> monitors)
    {
        var twins = monitors.FindAll(each => each.Source.Role == Role.Promoted && monitors.Exists(other =>
            other.Source.Role == Role.Unknown && (DepthOf(other), other.Limit) == (DepthOf(each), each.Limit)
            && other.Interval < each.Interval && each.Interval - other.Interval <= IntervalTolerance));
        twins.ForEach(ReportMerged);
        return [.. monitors.Except(twins)];
    }

    private void ReportMerged(Operation monitor) => ledger.Add(
        monitor.Source, ImportImpact.Cosmetic,
        $"the monitor {monitor.Source.Id} is merged with that of nearly the same interval");

    private static int DepthOf(Operation monitor) =>
        monitor.Meta.Number("OCF_CHECK_LEVEL", otherwise: 0, least: 0, MaxDepth);

    private static TimeSpan StartDelay(Operation monitor) => monitor.Consume("start-delay", CibValue.Time) ?? default;

    /// <summary>
    /// Returns the longest timeout of the operations that share one timeout in Ocf, and reports each timeout that
    /// changes.
    /// </summary>
    private TimeSpan Shared(ResourceDefinition definition, List<Operation> operations)
    {
        // The default timeout counts only for the first operation. The others count only if they set a timeout.
        var longest = operations.Select((each, i) => i == 0 ? each.Limit : each.Timeout).Max() ?? DefaultTimeout;
        foreach (var each in operations.Where(each => each.Limit != longest))
            ledger.AddTimeout(
                each.Element, definition.Id,
                each.Name is "reload" or "reload-agent" ? ImportImpact.Cosmetic : ImportImpact.Operation,
                $"the {each.Name} timeout of {definition.Id} became {TimeText.Write(longest)} instead of "
                + $"{TimeText.Write(each.Limit)}: it is shared with "
                + Describe(operations.First(other => other.Limit == longest)));
        return longest;

        static string Describe(Operation other)
        {
            if (other.Name != "monitor") return other.Name;
            if (other.Source.IntervalMs == 0) return "the probe";
            return $"the monitor that runs every {TimeText.Write(other.Interval)}";
        }
    }

    /// <summary>
    /// Returns the <c>on-fail</c> response for an action. If several monitors differ, the most severe response wins.
    /// </summary>
    private OnFail Response(string action, List<Operation> operations, bool isPromotable)
    {
        var defaultValue = action == "stop" ? OnFail.Fence : OnFail.Restart;
        var given = operations.ConvertAll(each => each.Consume("on-fail", CibValue.Choice<OnFail>));
        var response = given.Where(each => each is { } value && IsPossible(value)).Max() ?? defaultValue;
        // An administrator who ignores a failed stop does not want the node fenced for it.
        if (action == "stop" && given.Contains(OnFail.Ignore)) response = OnFail.Block;
        // Without fencing Pacemaker blocks a failed stop, and stops after any other failure.
        if (response == OnFail.Fence && action != "stop" && !properties.FencingEnabled) return OnFail.Stop;
        // An unpromoted instance is restarted, as it has nothing to demote.
        foreach (var (operation, own) in operations.Zip(given, (each, value) => (each, value ?? defaultValue)))
            if (own != response && (own, response) != (OnFail.Restart, OnFail.Demote))
                ledger.Add(
                    operation.Source, response == OnFail.Fence ? ImportImpact.Fencing : ImportImpact.Placement,
                    $"on-fail={own} of {action} became {response}: ".ToLowerInvariant() + ExplainChange(own));
        return response;

        string ExplainChange(OnFail requested)
        {
            if (IsPossible(requested)) return "all monitors of a resource share one";
            return action == "stop"
                ? "a resource that failed to stop could otherwise run twice"
                : "Ocf has none like it there";
        }

        bool IsPossible(OnFail value) => action switch
        {
            "stop" => value is OnFail.Fence or OnFail.Block,
            "monitor" => value != OnFail.Demote || isPromotable,
            _ => value != OnFail.Demote && (value != OnFail.Ignore || action == "start"),
        };
    }

    /// <summary>An operation of the CIB, with its attributes and the operation defaults resolved.</summary>
    /// <param name="Timeout">Null if neither the operation nor a default gives one.</param>
    private sealed record Operation(OperationDefinition Source, CibElement? Element, Attributes Meta, TimeSpan? Timeout)
    {
        public string Name => Source.Name;

        public TimeSpan Limit => Timeout ?? DefaultTimeout;

        public TimeSpan Interval => TimeSpan.FromMilliseconds(Source.IntervalMs);

        public T? Consume<T>(string name, Func<string, T?> parse) where T : struct =>
            Meta.OwnOrConsume(Element?.Value(name, parse), name, parse);
    }
}
