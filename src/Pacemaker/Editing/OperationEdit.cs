using System.Text;
using System.Xml.Linq;
using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>How the operations in a command combine with the resource's existing operations.</summary>
internal enum OperationChange
{
    /// <summary>The command creates the resource. Its monitors replace the default monitor.</summary>
    Create,

    /// <summary>Each operation changes the existing one that has the same action and role.</summary>
    Update,

    /// <summary>A monitor is added to the existing monitors.</summary>
    Add,

    /// <summary>The draft started with all of the resource's operations, and now holds those that remain.</summary>
    Remove,
}

/// <summary>
/// Applies the operations in a pcs-style command to an entry of a cluster file. It merges them with the resource's
/// existing operations, and <see cref="OperationImport"/> turns the result into monitors and timeouts.
/// </summary>
/// <remarks>
/// <para>
/// Pacemaker describes each action of a resource as an operation (an <c>op</c> element), whereas a cluster file has
/// keys for timeouts, one main monitor, and additional monitors under <c>watch</c>. <see cref="Apply"/> therefore
/// converts the entry's settings to operations, merges the command's operations into them, imports the result, and
/// writes back only the keys that the command mentions or that have changed.
/// </para>
/// <para>
/// The command has run on a "draft", which is a copy of the file's resources as CIB elements. A "primitive" is the
/// draft's element for a single resource. <c>Put</c> returns a mapping with a key set, or removed if the value is null
/// or empty.
/// </para>
/// </remarks>
/// <param name="file">The cluster file before the command.</param>
/// <param name="changeKind">How the command's operations combine with the existing ones.</param>
/// <param name="advisedTimeouts">The timeouts of a new resource, unless the command gives others.</param>
/// <param name="notes">Receives the remarks of the import.</param>
internal sealed class OperationEdit(
    YamlMapping file, OperationChange changeKind, IReadOnlyList<(string Option, TimeSpan Timeout)> advisedTimeouts,
    List<string> notes)
{
    private static readonly string[] Actions =
    [
        "start", "stop", "monitor", "promote", "demote", "notify", "migrate_to", "migrate_from", "reload",
        "reload-agent", "validate-all", "meta-data",
    ];

    /// <summary>Returns the operations that the cluster file defines for a primitive.</summary>
    public List<XElement> GetExistingOperations(XElement primitive) =>
        primitive.Name == "primitive" ? ToOperationElements(ReadResource(primitive.AttributeText("id"))) : [];

    /// <summary>Returns the entry with the timeouts, monitors and <c>on-fail</c> that the command asks for.</summary>
    /// <exception cref="CibFault">An operation is wrong, or Ocf cannot obey it.</exception>
    public YamlMapping Apply(XElement primitive, YamlMapping entry)
    {
        // The pcs reader annotates what it has generated itself with CibText.Guess. That is not part of the command.
        var commandOperations = primitive.GetOrAddChild("operations").Elements()
            .Where(each => !each.Annotations<object>().Contains(CibText.Guess)).ToList();
        commandOperations.ForEach(CheckAction);
        var isNew = changeKind == OperationChange.Create;
        var defaults =
            ResourceOptions.GetDefaultsForAgent(entry.TextOf("agent")) with { Id = primitive.AttributeText("id") };

        // There are three versions of the resource. 'inFile' is what the file has. 'previous' adds the agent's advised
        // timeouts to 'inFile'. 'updated' applies the command's operations to 'previous'.
        var inFile = isNew ? defaults : ReadResource(primitive.AttributeText("id"));
        var previous = WithAdvisedTimeouts(inFile, primitive);
        // Read these two before Merge, which fills in omitted attributes and removes on-fail.
        var mentionedKeys = GetMentionedKeys(commandOperations);
        var onFailByAction = commandOperations.Where(each => each.Attribute("on-fail") is not null)
            .ToLookup(each => each.AttributeText("name"), each => each.AttributeText("on-fail").ToLowerInvariant());
        var merged = changeKind == OperationChange.Remove
            ? commandOperations
            : Merge(ToOperationElements(previous), commandOperations, previous);
        var updated = RestoreUntouchedSettings(ImportOperations(previous, merged), previous, commandOperations);

        entry = WithTimeoutsAndInterval(entry, mentionedKeys, updated, inFile);
        entry = WithWatch(entry, updated, inFile);
        return WithOnFail(entry, onFailByAction, commandOperations);
    }

    /// <summary>
    /// Writes the timeouts and the main monitor's interval to the entry. A key is removed if the command resets it, and
    /// is written if the command sets it or its value has changed.
    /// </summary>
    private static YamlMapping WithTimeoutsAndInterval(
        YamlMapping entry, Dictionary<string, bool> mentionedKeys, Resource updated, Resource inFile)
    {
        foreach (var option in ResourceOptions.Operations.Options)
        {
            var isMentioned = mentionedKeys.TryGetValue(option.Name, out var hasValue);
            var isReset = isMentioned && !hasValue;
            if (isReset) entry = entry.Put(option.Name, null);
            else if (isMentioned || !option.GetValue(updated).Equals(option.GetValue(inFile)))
                entry = entry.Put(
                    option.Name, MappingBuilder.CreateScalar(TimeText.Write((TimeSpan)option.GetValue(updated))));
        }

        return entry;
    }

    private static void CheckAction(XElement operation)
    {
        var action = operation.AttributeText("name");
        if (!Actions.Contains(action))
            throw CibWord.FindSourceWord(operation)
                .CreateFault($"there is no action '{action}'.{Suggestion.For(action, Actions)}");
    }

    private static bool IsMonitor(XElement operation) => operation.AttributeText("name") == "monitor";

    /// <summary>
    /// Returns an attribute that the command gave explicitly, or null. An interval that the reader filled in does not
    /// count.
    /// </summary>
    private static string? GetExplicitAttribute(XElement operation, string name) =>
        operation.Attribute(name) is { } attribute && !attribute.Annotations<object>().Contains(CibText.Guess)
            ? attribute.Value
            : null;

    private static List<XElement> ToOperationElements(Resource resource)
    {
        var mainMonitor = new RecurringMonitor(resource.Monitor, resource.MonitorTimeout);
        return
        [
            CreateOperationElement("start", TimeSpan.Zero, resource.StartTimeout),
            CreateOperationElement("stop", TimeSpan.Zero, resource.StopTimeout),
            .. resource.Watch.Monitors.Prepend(mainMonitor).Select(CreateMonitorElement),
        ];
    }

    private static XElement CreateMonitorElement(RecurringMonitor monitor)
    {
        var operation = CreateOperationElement("monitor", monitor.Interval, monitor.Timeout);
        if (monitor.Role != MonitorRole.Started) operation.SetAttributeValue("role", $"{monitor.Role}");
        if (monitor.Depth > 0)
            operation.SetPairsIn(
                FileDraft.ParameterSetName,
                CibWord.FindSourceWord(operation).WithText($"OCF_CHECK_LEVEL={monitor.Depth}"));
        return operation;
    }

    private static XElement CreateOperationElement(string action, TimeSpan interval, TimeSpan timeout) => new(
        "op", new XAttribute("name", action), new XAttribute("interval", FormatInterval(interval)),
        new XAttribute("timeout", ExportedCluster.FormatDuration(timeout)));

    private static string FormatInterval(TimeSpan time) =>
        time.Milliseconds == 0 ? $"{(long)time.TotalSeconds}s" : ExportedCluster.FormatDuration(time);

    private static bool HaveSameCheckLevel(XElement first, XElement second)
    {
        return GetCheckLevel(first) == GetCheckLevel(second);

        static string GetCheckLevel(XElement operation) => operation.Descendants("nvpair")
            .FirstOrDefault(each => each.AttributeText("name") == "OCF_CHECK_LEVEL")?.AttributeText("value") ?? "0";
    }

    /// <summary>Returns the role of an operation, or <see cref="Role.Unknown"/> if it has none or Started.</summary>
    private static Role GetRole(XElement operation) =>
        CibValue.ParseRole(operation.AttributeText("role")) is { } role and not Role.Started ? role : Role.Unknown;

    /// <summary>
    /// Returns the keys of the file that the command mentions. The value is true if it sets the key, and false if it
    /// resets it.
    /// </summary>
    private Dictionary<string, bool> GetMentionedKeys(List<XElement> commandOperations)
    {
        Dictionary<string, bool> mentionedKeys = [];
        // After a removal the operations are those that remain, and not ones that the command has named.
        if (changeKind == OperationChange.Remove) return mentionedKeys;
        foreach (var operation in commandOperations)
        {
            var action = operation.AttributeText("name");
            if (IsMonitor(operation) && GetExplicitAttribute(operation, "interval") is { } interval)
                mentionedKeys["monitor"] = interval != "";
            var hasTimeoutKey = action is "start" or "stop" or "monitor" or "migrate_to" or "migrate_from";
            if (hasTimeoutKey && GetExplicitAttribute(operation, "timeout") is { } timeout)
                mentionedKeys[ResourceOptions.GetTimeoutOption(action).Name] = timeout != "";
        }

        return mentionedKeys;
    }

    /// <summary>
    /// Applies the timeouts that the agent advises. The migration timeout applies only if the resource has
    /// <c>allow-migrate</c>.
    /// </summary>
    private Resource WithAdvisedTimeouts(Resource resource, XElement primitive)
    {
        var allowsMigration = primitive.Elements(FileDraft.MetaSetName).Elements()
            .Any(each => each.AttributeText("name") == "allow-migrate"
                && CibValue.ParseBoolean(each.AttributeText("value")) == true);
        var applicableTimeouts = advisedTimeouts.Where(each => allowsMigration || each.Option != "migrate-timeout");
        foreach (var (name, timeout) in applicableTimeouts)
            resource = ResourceOptions.Operations.Options.First(each => each.Name == name).WithValue(resource, timeout);
        return resource;
    }

    /// <summary>
    /// Merges the command's operations into the existing ones. Unlike in pcs, a setting that the command omits keeps
    /// its value.
    /// </summary>
    private List<XElement> Merge(List<XElement> existing, List<XElement> commandOperations, Resource resource)
    {
        var mainMonitor = existing.First(IsMonitor);
        if (changeKind == OperationChange.Create && commandOperations.Exists(IsMonitor)) existing.Remove(mainMonitor);
        if (changeKind == OperationChange.Update && resource.IsPromotable)
            SplitByRole(existing, mainMonitor, commandOperations);
        foreach (var operation in commandOperations)
        {
            var replaced = existing.Find(each => IsReplacedBy(each, operation));
            if (replaced is not null) existing.Remove(replaced);
            // An omitted interval or timeout comes from the replaced operation or, for a new monitor, the main one.
            var fallback = replaced ?? (IsMonitor(operation) ? mainMonitor : null);
            foreach (var name in (string[])["interval", "timeout"])
                operation.SetAttributeValue(
                    name, ToCibDuration(GetExplicitAttribute(operation, name)) ?? fallback?.AttributeText(name));
            if (operation.Attribute("interval") is null) operation.SetAttributeValue("interval", "0");
            // WithOnFail writes on-fail, so the import must not see it.
            operation.SetAttributeValue("on-fail", null);
        }

        return [.. existing, .. commandOperations];
    }

    /// <summary>
    /// Whether an operation of the command replaces an existing one. They must have the same action and role. A monitor
    /// that is being added must also have the same interval and check level.
    /// </summary>
    private bool IsReplacedBy(XElement existing, XElement operation)
    {
        if (existing.AttributeText("name") != operation.AttributeText("name")) return false;
        if (GetRole(existing) != GetRole(operation)) return false;
        var isAdditionalMonitor = changeKind == OperationChange.Add && IsMonitor(operation);
        if (!isAdditionalMonitor) return true;
        var existingInterval = CibValue.ParseDuration(existing.AttributeText("interval"));
        var interval = CibValue.ParseDuration(operation.AttributeText("interval"));
        return existingInterval == interval && HaveSameCheckLevel(existing, operation);
    }

    /// <summary>
    /// Replaces the main monitor, which covers both roles, with one copy per role if the command names a role that has
    /// no operation yet. The command can then change the monitor for that role alone.
    /// </summary>
    private static void SplitByRole(List<XElement> existing, XElement mainMonitor, List<XElement> commandOperations)
    {
        var missingRoles = new[] { Role.Promoted, Role.Unpromoted }.Except(existing.Select(GetRole)).ToList();
        // ParseTimeout returns null for an interval of zero, which means that the resource has no main monitor.
        var hasMainMonitor = CibValue.ParseTimeout(mainMonitor.AttributeText("interval")) is not null;
        var namesMissingRole = commandOperations.Exists(each => missingRoles.Contains(GetRole(each)));
        if (!hasMainMonitor || !namesMissingRole) return;
        existing.Remove(mainMonitor);
        foreach (var role in missingRoles)
        {
            var copy = new XElement(mainMonitor);
            copy.SetAttributeValue("role", $"{role}");
            existing.Add(copy);
        }
    }

    /// <summary>
    /// Converts a duration to a form that a CIB accepts. Ocf has forms that Pacemaker lacks, such as 1m30s.
    /// </summary>
    private static string? ToCibDuration(string? time)
    {
        if (time is null or "") return null;
        if (CibValue.ParseDuration(time) is not null) return time;
        var error = TimeText.Read(time, out var span);
        return error is null ? ExportedCluster.FormatDuration(span) : time;
    }

    /// <summary>
    /// Converts the operations to timeouts and monitors with <see cref="OperationImport"/>, and returns the resulting
    /// resource.
    /// </summary>
    private Resource ImportOperations(Resource resource, List<XElement> operations)
    {
        // Build a minimal CIB in which a dummy resource has these operations.
        var configuration = CibText.NewConfiguration();
        configuration.GetOrAddChild("resources").Add(new XElement(
            "primitive", new XAttribute("id", resource.Id), new XAttribute("class", "ocf"),
            new XAttribute("provider", "heartbeat"), new XAttribute("type", "Dummy"),
            new XElement("operations", operations)));

        // The remarks of the import name an operation by its id, so give the operations readable ids. If several would
        // get the same id, only the first gets it, and AddIds numbers the others.
        foreach (var sameId in operations.GroupBy(
            each => $"{each.AttributeText("name")}-interval-{each.AttributeText("interval")}"))
            if (sameId.First().Attribute("id") is null)
                sameId.First().SetAttributeValue("id", sameId.Key);
        CrmLinker.AddIds(configuration);
        var (input, tree) = CibReader.ReadTree(Serialise(configuration), now: 1);
        var ledger = new ImportLedger(file: "", tree);

        // Import as if the resource could migrate, be promoted and get notifications. Otherwise the import would drop
        // the operations for those features as unused, although a later command may enable them.
        var withAllFeatures = resource with
        {
            Agent = "",
            AllowsMigration = true,
            CloneOptions = new(Max: 1, PromotedMax: 1, IsInterleaved: false, IsOrdered: false) { Notifies = true },
        };
        var import = new OperationImport(defaults: [], defaultTimeout: null, ClusterProperties.Default, ledger)
        {
            KeepsRoles = changeKind != OperationChange.Create,
        };
        var imported = import.AddTo(withAllFeatures, input.Resources[0], isPromotable: true);
        foreach (var remark in ledger.Finish([]).Where(each => !each.NamesDefaultTimeout))
        {
            // Where an import would drop a setting that matters, refuse the command. Other remarks become notes.
            if (remark.Impact != ImportImpact.Cosmetic
                && remark.What.Split(" is left out: ") is [var subject, var reason])
                throw new CibFault(line: 1, column: 1, $"leave out {subject}: {reason}");
            notes.Add(remark.What);
        }

        return imported;
    }

    private static string Serialise(XElement configuration)
    {
        try
        {
            return new XElement("cib", configuration).ToString();
        }
        catch (ArgumentException)
        {
            throw new CibFault(line: 1, column: 1, "an operation has a control character; remove it");
        }
    }

    /// <summary>
    /// Restores the settings that the command did not touch. The import may list equivalent monitors differently, which
    /// would look like a change.
    /// </summary>
    private Resource RestoreUntouchedSettings(Resource updated, Resource previous, List<XElement> commandOperations)
    {
        var touchesMigration = commandOperations.Exists(
            each => each.AttributeText("name").StartsWith("migrate_", StringComparison.Ordinal));
        if (!touchesMigration) updated = updated with { MigrateTimeout = previous.MigrateTimeout };
        // The existing operations do not carry the start grace, so zero means that the command has given none.
        if (updated.Watch.StartGrace == TimeSpan.Zero)
            updated = updated with { Watch = updated.Watch with { StartGrace = previous.Watch.StartGrace } };
        var touchesMonitors = changeKind == OperationChange.Remove
            || commandOperations.Exists(each => each.AttributeText("name") is "monitor" or "notify");
        if (touchesMonitors) return updated;
        return updated with
        {
            Monitor = previous.Monitor, MonitorTimeout = previous.MonitorTimeout, Watch = previous.Watch,
        };
    }

    /// <summary>Updates the entry's <c>watch</c> section where the monitors or the start grace have changed.</summary>
    private static YamlMapping WithWatch(YamlMapping entry, Resource updated, Resource inFile)
    {
        var watch = entry.Find("watch") as YamlMapping ?? new YamlMapping(Place: default, Entries: []);
        var updatedWatch = WatchText.Write(updated).Mapping;
        // An additional monitor without its own timeout inherits the main monitor's. If that timeout changes, the list
        // must therefore be rewritten too.
        if (!updated.Watch.Monitors.SequenceEqual(inFile.Watch.Monitors)
            || updated.MonitorTimeout != inFile.MonitorTimeout)
            watch = watch.Put("monitors", updatedWatch.Find("monitors"));
        if (updated.Watch.StartGrace != inFile.Watch.StartGrace)
            watch = watch.Put("start-grace", updatedWatch.Find("start-grace"));
        return entry.Put("watch", watch.Entries.Count == 0 ? null : watch);
    }

    /// <summary>
    /// Writes the <c>on-fail</c> responses to the entry. All monitors of a resource share one response, so the most
    /// severe one wins.
    /// </summary>
    private YamlMapping WithOnFail(
        YamlMapping entry, ILookup<string, string> onFailByAction, List<XElement> commandOperations)
    {
        foreach (var responsesOfAction in onFailByAction)
        {
            // An unknown response sorts last, so it is the one that is written.
            var mostSevere =
                responsesOfAction.MaxBy(each => CibValue.ParseEnum<OnFail>(each) ?? (OnFail)int.MaxValue) ?? "";
            if (responsesOfAction.Distinct().Count() > 1)
                notes.Add($"all monitors of a resource share on-fail={mostSevere}");
            entry = entry.Put("on-fail", responsesOfAction.Key, mostSevere);
        }

        if (changeKind != OperationChange.Remove) return entry;
        // Clear the response of each action that has no operation left.
        foreach (var action in (string[])["start", "stop", "monitor"])
            if (!commandOperations.Exists(each => each.AttributeText("name") == action))
                entry = entry.Put("on-fail", action, "");
        return entry;
    }

    /// <summary>Reads a resource as a node would, with its template and defaults applied.</summary>
    private Resource ReadResource(string id)
    {
        var groups = ClusterFileReader.Read(
            Encoding.UTF8.GetBytes(YamlWriter.Write(file)), fileName: "").Value?.Cluster.Groups;

        // The instances of a unique clone are generated, so search the pattern from which they were made.
        var members = groups?.SelectMany(group => (group.Instance?.Owner.Pattern ?? group).Members);
        return members?.FirstOrDefault(each => each.Id == id)
            ?? throw new CibFault(line: 1, column: 1, "the cluster file has errors; see 'ocf config check'");
    }
}
