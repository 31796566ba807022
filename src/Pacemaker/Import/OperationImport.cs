using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>Translates the operations of a primitive into its monitors, timeouts and responses to failures.</summary>
/// <remarks>
/// In Pacemaker each action of a resource is an operation with its own timeout, and there may be several recurring
/// monitors. In Ocf related actions share a timeout: a promotion uses that of the start, for example. There is one
/// "main" monitor, which covers all roles and shares its timeout with probes and notifications. Any other is an
/// "additional" monitor, with its own timeout, check level and role. An operation with the interval zero is not
/// recurring, and such a monitor is a probe.
/// </remarks>
/// <param name="defaults">The CIB's default attributes for all operations.</param>
/// <param name="defaultTimeout">The <c>default-action-timeout</c> property of Pacemaker 1.1.</param>
/// <param name="properties">The imported cluster properties.</param>
/// <param name="ledger">
/// Records which parts of the CIB were translated ("consumed"), and collects a remark for the user about each part that
/// was changed or left out.
/// </param>
internal sealed class OperationImport(
    IReadOnlyList<AttributeBlock> defaults, TimeSpan? defaultTimeout, ClusterProperties properties, ImportLedger ledger)
{
    /// <summary>The highest <c>OCF_CHECK_LEVEL</c>, which says how thorough a monitor is.</summary>
    private const int MaxCheckLevel = 100;
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(20);

    /// <summary>
    /// Intervals that differ by at most this much count as equal. Pacemaker needs different intervals for the two
    /// roles, so people write 10 s and 11 s.
    /// </summary>
    private static readonly TimeSpan IntervalTolerance = TimeSpan.FromSeconds(2);

    /// <summary>
    /// If true, a monitor for one clone role is never merged into a monitor without a role, and stays an additional
    /// monitor. Commands that edit operations set this, so that a later command can still name that monitor.
    /// </summary>
    public bool KeepsRoles { get; init; }

    /// <summary>Returns the resource with the monitors, timeouts and <c>on-fail</c> of its definition.</summary>
    /// <param name="resource">Must already have its id, its meta attributes and its clone's options.</param>
    /// <param name="definition">The resource in the CIB.</param>
    /// <param name="isPromotable">Whether the resource is part of a promotable clone.</param>
    public Resource AddTo(Resource resource, ResourceDefinition definition, bool isPromotable)
    {
        // The second argument lists the actions that the cluster can call for this resource.
        var operations = ReadOperations(definition,
        [
            "start", "stop", "monitor", "reload", "reload-agent", .. ActionsIf(isPromotable, "promote", "demote"),
            .. ActionsIf(resource.CloneOptions is { Notifies: true }, "notify"),
            .. ActionsIf(resource.AllowsMigration, "migrate_to", "migrate_from"),
        ]);
        var recurring = operations.FindAll(each => each.Source.IntervalMs > 0);
        var (mainMonitors, additional) = SplitMonitors(recurring);

        // In Ocf, probes and notifications share the main monitor's timeout. Raising that timeout for their sake would
        // delay the detection of a hung service. So if they need longer, the main monitor becomes an additional
        // monitor, which has its own timeout. Each maximum below is null if there is no such timeout.
        var longestProbeTimeout = GetNonRecurring("monitor", "notify").Max(each => each.Timeout);
        var longestMonitorTimeout = mainMonitors.Max(each => (TimeSpan?)each.EffectiveTimeout);
        var wouldDelayDetection = longestProbeTimeout is { } probeTimeout
            && longestMonitorTimeout is { } monitorTimeout && probeTimeout > monitorTimeout;
        if (wouldDelayDetection && additional.Count < WatchOptions.MaxMonitors)
        {
            additional.Insert(0,
                new RecurringMonitor(mainMonitors.Min(each => each.Interval), MergeTimeouts(definition, mainMonitors)));
            mainMonitors.Clear();
        }

        resource = resource with
        {
            StartTimeout = MergeTimeouts(definition, GetNonRecurring("start", "promote", "reload", "reload-agent")),
            StopTimeout = MergeTimeouts(definition, GetNonRecurring("stop", "demote")),
            MigrateTimeout = MergeTimeouts(definition, GetNonRecurring("migrate_to", "migrate_from")),
            MonitorTimeout = MergeTimeouts(definition, [.. mainMonitors, .. GetNonRecurring("monitor", "notify")]),
            Monitor = mainMonitors.Select(each => each.Interval).DefaultIfEmpty().Min(),
            Watch = new WatchOptions
            {
                Monitors = additional, StartGrace = recurring.Select(GetStartDelay).DefaultIfEmpty().Max(),
            },
            OnFail = new FailurePolicy(
                ImportOnFailOf("start"), ImportOnFailOf("monitor"), ImportOnFailOf("promote"), ImportOnFailOf("demote"),
                ImportOnFailOf("stop")),
        };

        // The agent pgsqlms needs on-fail=demote on its monitor. Add that if the CIB lacks it.
        if (!isPromotable || !AgentNeeds.LacksDemote(resource)) return resource;
        ledger.AddRemark(
            definition.Id, ImportImpact.Operation,
            $"the monitor of {definition.Id} got on-fail=demote: {AgentNeeds.DemoteReason}");
        return resource with { OnFail = resource.OnFail with { Monitor = OnFail.Demote } };

        static string[] ActionsIf(bool applies, params string[] actions) => applies ? actions : [];

        List<Operation> GetNonRecurring(params string[] actions) =>
            [.. actions.SelectMany(action => operations.Except(recurring).Where(each => each.Name == action))];

        OnFail ImportOnFailOf(string action) =>
            ChooseOnFail(action, operations.FindAll(each => each.Name == action), isPromotable);
    }

    /// <summary>
    /// Returns the configured operations that can occur, plus an implied one with the defaults for each action that is
    /// not configured.
    /// </summary>
    private List<Operation> ReadOperations(ResourceDefinition definition, string[] actions)
    {
        var retained = new List<Operation>();
        foreach (var each in definition.Operations)
        {
            var operation = ReadOperation(each, definition);
            var description = $"the operation {each.Name} of {definition.Id}";
            var isDisabled = !each.Enabled || !operation.Meta.ConsumeBoolean("enabled", defaultValue: true);
            var isRecurring = each.IntervalMs > 0;
            var isNeverCalled =
                !actions.Contains(each.Name) || (each.Role == Role.Promoted && !actions.Contains("promote"));
            var isDuplicate =
                each.IntervalMs == 0
                    && retained.Exists(other => other.Source.IntervalMs == 0 && other.Name == each.Name);
            if (isDisabled)
                ledger.ReportOmitted(each, ImportImpact.Cosmetic, $"{description} is left out: it is disabled");
            else if (isRecurring && each.Name != "monitor")
                ledger.ReportOmitted(
                    each, ImportImpact.Operation, $"{description} is left out: only a monitor has an interval here");
            else if (isNeverCalled)
                ledger.ReportOmitted(
                    each, ImportImpact.Cosmetic, $"{description} is left out: the cluster never calls it");
            else if (isDuplicate)
                ledger.ReportOmitted(each, ImportImpact.Operation, $"{description} is left out: it is defined twice");
            else retained.Add(operation);

            // Keep the ledger from reporting these attributes as unknown. The role of a non-recurring operation needs
            // no translation, and ChooseOnFail reads on-fail for the actions that have a response to failures.
            if (each.IntervalMs == 0) ledger.FindElement(each)?.IgnoreAttributes("role");
            ledger.FindElement(each)?.IgnoreAttributes("on-fail");
        }

        // A reload is not implied: its timeout counts only if the CIB configures one.
        var implied = actions.Except(["reload", "reload-agent", .. retained.Select(each => each.Name)]);
        var impliedDefinitions = implied.Select(action => new OperationDefinition(
            Id: "", action, IntervalMs: 0, Role.Unknown, Enabled: true, OnFail: null, Timeout: null, Meta: []));
        return [.. retained, .. impliedDefinitions.Select(each => ReadOperation(each, definition))];
    }

    private Operation ReadOperation(OperationDefinition source, ResourceDefinition definition)
    {
        var context = new RuleContext(0)
        {
            Resource = definition, Operation = source.Name, OperationIntervalMs = source.IntervalMs,
        };
        var meta = new Attributes(ledger, context, source.Meta, source.Parameters, defaults)
        {
            Impact = ImportImpact.Operation,
        };
        var element = ledger.FindElement(source);
        var ownTimeout =
            element?.ParseAttribute("timeout", CibValue.ParseTimeout) ?? CibValue.ParseTimeout(source.Timeout ?? "");
        return new Operation(
            source, element, meta,
            meta.GetOwnValueOrConsume(ownTimeout, "timeout", CibValue.ParseTimeout) ?? defaultTimeout);
    }

    /// <summary>
    /// Splits the recurring monitors into those that merge into the main monitor, which covers all roles, and
    /// additional ones. A monitor that is clearly more frequent or deeper is an additional one.
    /// </summary>
    private (List<Operation> Main, List<RecurringMonitor> Additional) SplitMonitors(List<Operation> recurring)
    {
        // A candidate for the main monitor has the basic check level, and watches a running resource.
        var candidates = recurring.FindAll(each => GetCheckLevel(each) == 0 && each.Source.Role != Role.Stopped);
        var hasCandidateWithoutRole = candidates.Exists(each => !HasCloneRole(each));
        if (KeepsRoles && hasCandidateWithoutRole) candidates.RemoveAll(HasCloneRole);

        // The candidate with the longest interval is the main monitor, and candidates with nearly that interval merge
        // with it. The merged monitor gets the shortest of their intervals, so each longer one is reported.
        var mainMonitors = candidates.FindAll(
            each => candidates.Max(other => other.Interval) - each.Interval <= IntervalTolerance);
        foreach (var each in mainMonitors.Where(each => each.Interval > mainMonitors.Min(other => other.Interval)))
            ReportMerged(each);

        ReportIfRolesWiden(mainMonitors);

        var additional = WithoutRoleDuplicates([.. recurring.Except(mainMonitors)]);
        foreach (var each in additional.Skip(WatchOptions.MaxMonitors))
            ledger.ReportOmitted(
                each.Source, ImportImpact.Operation,
                $"{each.Source.Id} is left out: a resource has at most {WatchOptions.MaxMonitors} further monitors");
        var additionalMonitors = additional.Take(WatchOptions.MaxMonitors).Select(each => new RecurringMonitor(
            each.Interval, each.EffectiveTimeout, GetCheckLevel(each),
            CibValue.ParseEnum<MonitorRole>($"{each.Source.Role}") ?? MonitorRole.Started));
        return (mainMonitors, additionalMonitors.ToList());
    }

    /// <summary>Adds a remark if the CIB monitors only one role, because Ocf's main monitor watches all.</summary>
    private void ReportIfRolesWiden(List<Operation> mainMonitors)
    {
        // In Pacemaker a monitor without a role watches only the unpromoted instances.
        var watchesPromoted = mainMonitors.Exists(each => each.Source.Role == Role.Promoted);
        var watchesUnpromoted = mainMonitors.Exists(each => each.Source.Role != Role.Promoted);
        var watchesBothRoles = watchesPromoted && watchesUnpromoted;
        if (mainMonitors.Find(HasCloneRole) is { } roleMonitor && !watchesBothRoles)
            ledger.AddRemark(
                roleMonitor.Source, ImportImpact.Cosmetic,
                $"the monitor {roleMonitor.Source.Id} watches all roles here, not only {roleMonitor.Source.Role}");
    }

    /// <summary>Whether a monitor is restricted to promoted or to unpromoted instances.</summary>
    private static bool HasCloneRole(Operation monitor) => monitor.Source.Role is Role.Promoted or Role.Unpromoted;

    /// <summary>
    /// Drops a monitor for the promoted role if a monitor without a role does the same check, because in Ocf a monitor
    /// without a role covers all roles.
    /// </summary>
    private List<Operation> WithoutRoleDuplicates(List<Operation> monitors)
    {
        var duplicates = monitors.FindAll(
            each => each.Source.Role == Role.Promoted && monitors.Exists(other => IsCoveredBy(each, other)));
        duplicates.ForEach(ReportMerged);
        return [.. monitors.Except(duplicates)];

        // Whether the other monitor has no role, does the same check, and runs slightly more often.
        static bool IsCoveredBy(Operation promoted, Operation other) =>
            other.Source.Role == Role.Unknown
            && GetCheckLevel(other) == GetCheckLevel(promoted)
            && other.EffectiveTimeout == promoted.EffectiveTimeout
            && other.Interval < promoted.Interval
            && promoted.Interval - other.Interval <= IntervalTolerance;
    }

    private void ReportMerged(Operation monitor) => ledger.AddRemark(
        monitor.Source, ImportImpact.Cosmetic,
        $"the monitor {monitor.Source.Id} is merged with that of nearly the same interval");

    private static int GetCheckLevel(Operation monitor) =>
        monitor.Meta.ConsumeClampedInteger("OCF_CHECK_LEVEL", defaultValue: 0, min: 0, MaxCheckLevel);

    private static TimeSpan GetStartDelay(Operation monitor) =>
        monitor.ReadSetting("start-delay", CibValue.ParseDuration) ?? default;

    /// <summary>
    /// Returns the longest timeout of the operations that share one timeout in Ocf, and reports each timeout that
    /// changes.
    /// </summary>
    private TimeSpan MergeTimeouts(ResourceDefinition definition, List<Operation> operations)
    {
        // The first operation is the one after which Ocf's timeout is named, such as the start. It counts even if it
        // has only the default timeout. The other operations count only if the CIB gives them a timeout.
        var longest =
            operations.Select((each, i) => i == 0 ? each.EffectiveTimeout : each.Timeout).Max() ?? DefaultTimeout;
        foreach (var each in operations.Where(each => each.EffectiveTimeout != longest))
            ledger.AddTimeoutRemark(
                each.Element, definition.Id,
                each.Name is "reload" or "reload-agent" ? ImportImpact.Cosmetic : ImportImpact.Operation,
                $"the {each.Name} timeout of {definition.Id} became {TimeText.Write(longest)} instead of "
                + $"{TimeText.Write(each.EffectiveTimeout)}: it is shared with "
                + DescribeOperation(operations.First(other => other.EffectiveTimeout == longest)));
        return longest;

        static string DescribeOperation(Operation other)
        {
            if (other.Name != "monitor") return other.Name;
            if (other.Source.IntervalMs == 0) return "the probe";
            return $"the monitor that runs every {TimeText.Write(other.Interval)}";
        }
    }

    /// <summary>
    /// Returns the <c>on-fail</c> response for an action. If several monitors differ, the most severe response wins.
    /// </summary>
    private OnFail ChooseOnFail(string action, List<Operation> operations, bool isPromotable)
    {
        var defaultResponse = action == "stop" ? OnFail.Fence : OnFail.Restart;
        var configured = operations.ConvertAll(each => each.ReadSetting("on-fail", CibValue.ParseEnum<OnFail>));
        // The responses are ordered by severity.
        var response = configured.Where(each => each is { } value && IsSupported(value)).Max() ?? defaultResponse;
        // An administrator who ignores a failed stop does not want the node fenced for it.
        if (action == "stop" && configured.Contains(OnFail.Ignore)) response = OnFail.Block;
        // With fencing disabled, Pacemaker treats on-fail=fence as on-fail=stop, except for a failed stop, which it
        // blocks.
        if (response == OnFail.Fence && action != "stop" && !properties.FencingEnabled) return OnFail.Stop;

        // Add a remark for each operation that asked for another response than the chosen one.
        foreach (var (operation, configuredResponse) in operations.Zip(configured))
        {
            var ownResponse = configuredResponse ?? defaultResponse;
            // With 'demote', an unpromoted instance is still restarted, as it has nothing to demote. A monitor that
            // asks for a restart therefore needs no remark.
            var isRestartKept = ownResponse == OnFail.Restart && response == OnFail.Demote;
            if (ownResponse == response || isRestartKept) continue;
            ledger.AddRemark(
                operation.Source, response == OnFail.Fence ? ImportImpact.Fencing : ImportImpact.Placement,
                $"on-fail={ownResponse} of {action} became {response}: ".ToLowerInvariant()
                    + ExplainChange(ownResponse));
        }

        return response;

        string ExplainChange(OnFail requested)
        {
            if (IsSupported(requested)) return "all monitors of a resource share one";
            return action == "stop"
                ? "a resource that failed to stop could otherwise run twice"
                : "Ocf has none like it there";
        }

        bool IsSupported(OnFail value) => action switch
        {
            "stop" => value is OnFail.Fence or OnFail.Block,
            "monitor" => value != OnFail.Demote || isPromotable,
            "start" => value != OnFail.Demote,
            _ => value is not (OnFail.Demote or OnFail.Ignore),
        };
    }

    /// <summary>An operation of the CIB, with its attributes and the operation defaults resolved.</summary>
    /// <param name="Source">The operation as it was read, or as the import has implied it.</param>
    /// <param name="Element">Its XML element; null for an implied operation.</param>
    /// <param name="Meta">Its meta attributes and parameters, followed by the operation defaults.</param>
    /// <param name="Timeout">Null if neither the operation nor a default gives one.</param>
    private sealed record Operation(OperationDefinition Source, CibElement? Element, Attributes Meta, TimeSpan? Timeout)
    {
        public string Name => Source.Name;

        public TimeSpan EffectiveTimeout => Timeout ?? DefaultTimeout;

        public TimeSpan Interval => TimeSpan.FromMilliseconds(Source.IntervalMs);

        /// <summary>
        /// Returns the XML attribute with this name or, if the element lacks it, the name-value pair from
        /// <see cref="Meta"/>. The ledger then counts the value as translated.
        /// </summary>
        public T? ReadSetting<T>(string name, Func<string, T?> parse) where T : struct =>
            Meta.GetOwnValueOrConsume(Element?.ParseAttribute(name, parse), name, parse);
    }
}
