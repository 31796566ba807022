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
/// <param name="advised">The timeouts of a new resource, unless the command gives others.</param>
/// <param name="notes">Receives the remarks of the import.</param>
internal sealed class OperationEdit(
    YamlMapping file, OperationChange change, IReadOnlyList<(string Option, TimeSpan Timeout)> advised,
    List<string> notes)
{
    private static readonly string[] Actions =
    [
        "start", "stop", "monitor", "promote", "demote", "notify", "migrate_to", "migrate_from", "reload",
        "reload-agent", "validate-all", "meta-data",
    ];

    /// <summary>Returns the operations that the cluster file defines for a primitive.</summary>
    public List<XElement> Present(XElement primitive) =>
        primitive.Name == "primitive" ? OperationsOf(Read(primitive.Text("id"))) : [];

    /// <summary>Returns the entry with the timeouts, monitors and <c>on-fail</c> that the command asks for.</summary>
    /// <exception cref="CibFault">An operation is wrong, or Ocf cannot obey it.</exception>
    public YamlMapping Apply(XElement primitive, YamlMapping entry)
    {
        // Operations that the pcs reader generated itself are not part of the command.
        var typed = primitive.Part("operations").Elements()
            .Where(each => !each.Annotations<object>().Contains(CibText.Guess)).ToList();
        typed.ForEach(CheckAction);
        var isNew = change == OperationChange.Create;
        var defaultValue = ResourceOptions.DefaultsOf(entry.TextOf("agent")) with { Id = primitive.Text("id") };
        var written = isNew ? defaultValue : Read(primitive.Text("id"));
        var previous = WithAdvice(written, primitive);
        var stated = StatedKeys(typed);
        var responses = typed.Where(each => each.Attribute("on-fail") is not null)
            .ToLookup(each => each.Text("name"), each => each.Text("on-fail").ToLowerInvariant());
        var all = change == OperationChange.Remove ? typed : Merge(OperationsOf(previous), typed, previous);
        var next = KeepUntouched(Import(previous, all), previous, typed);
        foreach (var option in ResourceOptions.Operations.Options)
        {
            var isStated = stated.TryGetValue(option.Name, out var hasValue);
            var isReset = isStated && !hasValue;
            if (isReset) entry = entry.Put(option.Name, null);
            else if (isStated || !option.Get(next).Equals(option.Get(written)))
                entry = entry.Put(option.Name, MappingBuilder.Word(TimeText.Write((TimeSpan)option.Get(next))));
        }

        entry = WithWatch(entry, next, written);
        return WithResponses(entry, responses, typed);
    }

    private static void CheckAction(XElement operation)
    {
        var action = operation.Text("name");
        if (!Actions.Contains(action))
            throw CibWord.Of(operation).Fault($"there is no action '{action}'.{Suggestion.For(action, Actions)}");
    }

    private static bool IsMonitor(XElement operation) => operation.Text("name") == "monitor";

    /// <summary>
    /// Returns an attribute that the command gave explicitly, or null. An interval that the reader filled in does not
    /// count.
    /// </summary>
    private static string? Given(XElement operation, string name) =>
        operation.Attribute(name) is { } given && !given.Annotations<object>().Contains(CibText.Guess)
            ? given.Value
            : null;

    private static List<XElement> OperationsOf(Resource resource)
    {
        var plain = new RecurringMonitor(resource.Monitor, resource.MonitorTimeout);
        return
        [
            Operation("start", TimeSpan.Zero, resource.StartTimeout),
            Operation("stop", TimeSpan.Zero, resource.StopTimeout),
            .. resource.Watch.Monitors.Prepend(plain).Select(Monitor),
        ];
    }

    private static XElement Monitor(RecurringMonitor monitor)
    {
        var operation = Operation("monitor", monitor.Interval, monitor.Timeout);
        if (monitor.Role != MonitorRole.Started) operation.SetAttributeValue("role", $"{monitor.Role}");
        if (monitor.Depth > 0)
            operation.PutIn(FileDraft.Parameters, CibWord.Of(operation).With($"OCF_CHECK_LEVEL={monitor.Depth}"));
        return operation;
    }

    private static XElement Operation(string action, TimeSpan interval, TimeSpan timeout) => new(
        "op", new XAttribute("name", action), new XAttribute("interval", TextOf(interval)),
        new XAttribute("timeout", ExportedCluster.Text(timeout)));

    private static string TextOf(TimeSpan time) =>
        time.Milliseconds == 0 ? $"{(long)time.TotalSeconds}s" : ExportedCluster.Text(time);

    private static bool HaveOneDepth(XElement one, XElement other)
    {
        return DepthOf(one) == DepthOf(other);

        static string DepthOf(XElement operation) => operation.Descendants("nvpair")
            .FirstOrDefault(each => each.Text("name") == "OCF_CHECK_LEVEL")?.Text("value") ?? "0";
    }

    /// <summary>Returns the role of an operation, or <see cref="Role.Unknown"/> if it has none or Started.</summary>
    private static Role RoleOf(XElement operation) =>
        CibValue.RoleOf(operation.Text("role")) is { } role and not Role.Started ? role : Role.Unknown;

    /// <summary>
    /// Returns the keys of the file that the command mentions. The value is true if it sets the key, and false if it
    /// resets it.
    /// </summary>
    private Dictionary<string, bool> StatedKeys(List<XElement> typed)
    {
        Dictionary<string, bool> stated = [];
        foreach (var operation in change == OperationChange.Remove ? [] : typed)
        {
            var action = operation.Text("name");
            if (IsMonitor(operation) && Given(operation, "interval") is { } interval)
                stated["monitor"] = interval != "";
            if (action is "start" or "stop" or "monitor" or "migrate_to" or "migrate_from"
                && Given(operation, "timeout") is { } timeout)
                stated[ResourceOptions.TimeoutOf(action).Name] = timeout != "";
        }

        return stated;
    }

    /// <summary>Applies the agent's advised timeouts. That of a migration applies only with allow-migrate.</summary>
    private Resource WithAdvice(Resource resource, XElement primitive)
    {
        var migrates = primitive.Elements(FileDraft.Meta).Elements()
            .Any(each => each.Text("name") == "allow-migrate" && CibValue.Flag(each.Text("value")) == true);
        foreach (var (name, timeout) in advised.Where(each => migrates || each.Option != "migrate-timeout"))
            resource = ResourceOptions.Operations.Options.First(each => each.Name == name).With(resource, timeout);
        return resource;
    }

    /// <summary>
    /// Merges the command's operations into the existing ones. Unlike in pcs, a setting that the command omits keeps
    /// its value.
    /// </summary>
    private List<XElement> Merge(List<XElement> present, List<XElement> typed, Resource resource)
    {
        var plain = present.First(IsMonitor);
        if (change == OperationChange.Create && typed.Exists(IsMonitor)) present.Remove(plain);
        if (change == OperationChange.Update && resource.IsPromotable) SplitByRole(present, plain, typed);
        foreach (var operation in typed)
        {
            // An added monitor replaces an existing one only if their intervals and depths are equal too.
            var isFurther = change == OperationChange.Add && IsMonitor(operation);
            var interval = CibValue.Time(operation.Text("interval"));
            var replaced = present.Find(each =>
                each.Text("name") == operation.Text("name") && RoleOf(each) == RoleOf(operation)
                && (!isFurther || (CibValue.Time(each.Text("interval")) == interval && HaveOneDepth(each, operation))));
            if (replaced is not null) present.Remove(replaced);
            var source = replaced ?? (IsMonitor(operation) ? plain : null);
            foreach (var name in (string[])["interval", "timeout"])
                operation.SetAttributeValue(name, ForCib(Given(operation, name)) ?? source?.Text(name));
            if (operation.Attribute("interval") is null) operation.SetAttributeValue("interval", "0");
            // WithResponses writes on-fail, so the import must not see it.
            operation.SetAttributeValue("on-fail", null);
        }

        return [.. present, .. typed];
    }

    /// <summary>
    /// Replaces the main monitor, which covers both roles, with one copy per role if the command names a role that has
    /// no operation yet. The command can then change the monitor for that role alone.
    /// </summary>
    private static void SplitByRole(List<XElement> present, XElement plain, List<XElement> typed)
    {
        var lacking = new[] { Role.Promoted, Role.Unpromoted }.Except(present.Select(RoleOf)).ToList();
        if (CibValue.Timeout(plain.Text("interval")) is null || !typed.Exists(each => lacking.Contains(RoleOf(each))))
            return;
        present.Remove(plain);
        foreach (var role in lacking)
        {
            var copy = new XElement(plain);
            copy.SetAttributeValue("role", $"{role}");
            present.Add(copy);
        }
    }

    /// <summary>
    /// Converts a duration to a form that a CIB accepts. Ocf has forms that Pacemaker lacks, such as 1m30s.
    /// </summary>
    private static string? ForCib(string? time)
    {
        if (time is null or "") return null;
        if (CibValue.Time(time) is not null) return time;
        var error = TimeText.Read(time, out var span);
        return error is null ? ExportedCluster.Text(span) : time;
    }

    /// <summary>
    /// Runs the operations through the import, and returns the resulting resource. A later command may make the
    /// resource promotable, so no operation is dropped as unused.
    /// </summary>
    private Resource Import(Resource resource, List<XElement> operations)
    {
        var configuration = CibText.NewConfiguration();
        configuration.Part("resources").Add(new XElement(
            "primitive", new XAttribute("id", resource.Id), new XAttribute("class", "ocf"),
            new XAttribute("provider", "heartbeat"), new XAttribute("type", "Dummy"),
            new XElement("operations", operations)));
        // The remarks of the import name an operation by its id.
        foreach (var alike in operations.GroupBy(each => $"{each.Text("name")}-interval-{each.Text("interval")}"))
            if (alike.First().Attribute("id") is null)
                alike.First().SetAttributeValue("id", alike.Key);
        CrmLinker.AddIds(configuration);
        var (input, tree) = CibReader.ReadTree(Serialise(configuration), now: 1);
        var ledger = new ImportLedger(file: "", tree);
        var general = resource with
        {
            Agent = "",
            AllowsMigration = true,
            CloneOptions = new(Max: 1, PromotedMax: 1, IsInterleaved: false, IsOrdered: false) { Notifies = true },
        };
        var import = new OperationImport(defaults: [], defaultTimeout: null, ClusterProperties.Default, ledger)
        {
            KeepsRoles = change != OperationChange.Create,
        };
        var imported = import.AddTo(general, input.Resources[0], isPromotable: true);
        foreach (var remark in ledger.Close([]).Where(each => !each.NamesDefaultTimeout))
        {
            if (remark.Impact != ImportImpact.Cosmetic && remark.What.Split(" is left out: ") is [var what, var why])
                throw new CibFault(line: 1, column: 1, $"leave out {what}: {why}");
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
    private Resource KeepUntouched(Resource next, Resource previous, List<XElement> typed)
    {
        if (!typed.Exists(each => each.Text("name").StartsWith("migrate_", StringComparison.Ordinal)))
            next = next with { MigrateTimeout = previous.MigrateTimeout };
        if (next.Watch.StartGrace == TimeSpan.Zero)
            next = next with { Watch = next.Watch with { StartGrace = previous.Watch.StartGrace } };
        var touchesMonitors = change == OperationChange.Remove
            || typed.Exists(each => each.Text("name") is "monitor" or "notify");
        if (touchesMonitors) return next;
        return next with
        {
            Monitor = previous.Monitor, MonitorTimeout = previous.MonitorTimeout, Watch = previous.Watch,
        };
    }

    /// <summary>Updates the entry's <c>watch</c> section where the monitors or the start grace have changed.</summary>
    private static YamlMapping WithWatch(YamlMapping entry, Resource next, Resource written)
    {
        var watch = entry.Find("watch") as YamlMapping ?? new YamlMapping(Place: default, Entries: []);
        var text = WatchText.Write(next).Mapping;
        // An additional monitor without its own timeout inherits the plain monitor's.
        if (!next.Watch.Monitors.SequenceEqual(written.Watch.Monitors) || next.MonitorTimeout != written.MonitorTimeout)
            watch = watch.Put("monitors", text.Find("monitors"));
        if (next.Watch.StartGrace != written.Watch.StartGrace)
            watch = watch.Put("start-grace", text.Find("start-grace"));
        return entry.Put("watch", watch.Entries.Count == 0 ? null : watch);
    }

    /// <summary>
    /// Writes the <c>on-fail</c> responses to the entry. All monitors of a resource share one response, so the most
    /// severe one wins.
    /// </summary>
    private YamlMapping WithResponses(YamlMapping entry, ILookup<string, string> responses, List<XElement> typed)
    {
        foreach (var given in responses)
        {
            // An unknown response sorts last, so it is the one that is written.
            var gravest = given.MaxBy(each => CibValue.Choice<OnFail>(each) ?? (OnFail)int.MaxValue) ?? "";
            if (given.Distinct().Count() > 1) notes.Add($"all monitors of a resource share on-fail={gravest}");
            entry = entry.Put("on-fail", given.Key, gravest);
        }

        if (change != OperationChange.Remove) return entry;
        // Clear the response of each action that has no operation left.
        foreach (var action in (string[])["start", "stop", "monitor"])
            if (!typed.Exists(each => each.Text("name") == action))
                entry = entry.Put("on-fail", action, "");
        return entry;
    }

    /// <summary>Reads a resource as a node would, with its template and defaults applied.</summary>
    private Resource Read(string id)
    {
        var groups = ClusterFileReader.Read(
            Encoding.UTF8.GetBytes(YamlWriter.Write(file)), fileName: "").Value?.Cluster.Groups;
        var members = groups?.SelectMany(group => (group.Instance?.Owner.Pattern ?? group).Members);
        return members?.FirstOrDefault(each => each.Id == id)
            ?? throw new CibFault(line: 1, column: 1, "the cluster file has errors; see 'ocf config check'");
    }
}
