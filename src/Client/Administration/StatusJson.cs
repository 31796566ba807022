using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Client;

/// <summary>Writes the cluster status as JSON, in a versioned format.</summary>
internal static partial class StatusJson
{
    private const string Format = "ocf-status-1";

    private static readonly JsonWriterOptions Options =
        new() { Indented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static void Write(ClusterStatus status, DateTimeOffset now, Stream stream)
    {
        var details = status.Details;
        var health = status.EvaluateHealth();
        var document = new Document(
            Format, details.Version, details.Cluster, Local: details.Node, status.Coordinator, details.IsQuorate,
            status.ViewName, UpdatedAt: now.UtcDateTime, ToTime(details.ChangedAt), health.Level.ToLowerName(),
            health.Findings.Select(ToEntry), status.Facts.Notices.Select(ToEntry), status.Nodes.Select(ToEntry),
            Resources: ResourceRow.ListRows(status).Select(ToEntry),
            Databases: status.Facts.Databases.Count > 0 ? status.Facts.Databases.Select(ToEntry) : null,
            Failures: ResourceRow.ListFailures(status).Select(each => ToEntry(each.Resource, each.Instance)),
            details.Fencing.Select(ToEntry), details.Devices.Select(ToEntry), status.Warnings,
            details.Waits.Select(ToEntry), status.Survival.Select(ToEntry), details.Bans.Select(ToEntry),
            details.Moves.Select(ToEntry), status.Attributes?.Select(ToEntry),
            details.Components.Where(each => each.Values.Count > 0)
                .ToDictionary(each => each.Component, each => new NamedValues(each.Values)));
        using var json = new Utf8JsonWriter(stream, Options);
        JsonSerializer.Serialize(json, document, StatusContext.Default.Document);
    }

    private static FindingEntry ToEntry(HealthFinding finding) => ToEntry(finding.Finding) with
    {
        Level = finding.Level.ToLowerName(), Text = finding.Text, Reason = NullIfEmpty(finding.Reason),
    };

    private static FindingEntry ToEntry(Finding finding) => new(
        Level: null, finding.Sentence, Reason: null, finding.Code, NullIfEmpty(finding.Node),
        NullIfEmpty(finding.Subject),
        new NamedValues(finding.Arguments.Select(each => new StatusValue(each.Name, Text: each.Value))),
        finding.Remedy);

    private static NodeEntry ToEntry(NodeSummary node) =>
        new(node.Name, node.Number, node.Condition.ToString().ToLowerInvariant());

    private static ResourceEntry ToEntry(ResourceRow row) => new(
        row.Resource.Id, NullIfEmpty(row.Group), row.Resource.Agent, row.State.ToString(), row.Node,
        row.Resource.IsDisabled, row.IsFailed, row.IsBlocked, row.IsManaged,
        // A node reports an obstacle only if the resource is not in its desired state, so a disabled resource that has
        // stopped gets its text here.
        NullIfEmpty(row.Resource.Obstacle) ?? (row.Resource.IsDisabled ? "it is disabled" : null));

    private static DatabaseEntry ToEntry(DatabaseSummary database) => new(
        database.Id, database.Replication, database.Copies.Select(ToEntry),
        database.Procedure is { IsCheckOnly: false } procedure ? ToEntry(procedure) : null);

    private static CopyEntry ToEntry(CopySummary copy) => new(
        copy.Node, copy.Role.ToDisplayName(), copy.State,
        Timeline: copy.Timeline > 0 ? copy.Timeline : null,
        Position: copy.Timeline > 0 ? DatabaseCopyFormatter.FormatLsn(copy.Position) : null,
        copy.Lag, copy.Percent, NullIfEmpty(copy.Fault), RestartPending: copy.Facts is null ? null : copy.NeedsRestart,
        copy.Facts?.Pending, copy.Facts?.Differing, copy.Facts?.Slots);

    private static ProcedureEntry ToEntry(ProcedureSummary procedure) =>
        new(procedure.Goal.Word, procedure.StageWord, procedure.Awaited, NullIfEmpty(procedure.Failure));

    private static FailureEntry ToEntry(ResourceSummary resource, InstanceSummary instance) =>
        new(resource.Id, instance.Node, instance.Reason, instance.FailCount, ToTime(instance.FailedAt));

    private static FencingEntry ToEntry(FenceLine action) => new(
        action.Target, Origin: action.Coordinator, action.Device, action.Outcome, action.Text,
        Reason: NullIfEmpty(action.Why), ToTime(action.At / 1000)); // At is in milliseconds.

    private static DeviceEntry ToEntry(DeviceSummary device) =>
        new(device.Id, device.Agent, device.AnsweredSecondsAgo, device.Problem);

    private static WaitEntry ToEntry(WaitSummary wait) =>
        new(wait.Subject, wait.Reason, wait.Remedies.Select(each => new RemedyEntry(each.Condition, each.Command)));

    private static SurvivalEntry ToEntry(NodeSurvival node) => new(
        node.Node, node.Verdict.ToString().ToLowerInvariant(), Reason: NullIfEmpty(node.WhyUnknown),
        node.Outages.Select(each =>
            new OutageEntry(each.CauseName, each.Reason, each.Remedy, each.Services, each.Down, each.WithoutPrimary)));

    private static LocationEntry ToEntry(LocationSummary location) => new(
        location.Id, location.Resource, location.Node, location.Score, location.IsPromotedOnly ? true : null,
        ToTime(location.Until));

    private static AttributeEntry ToEntry(Groups.ListedAttribute attribute) => new(
        Node: attribute.Name.Owner, attribute.Name.Name, attribute.Value,
        UntilBoot: attribute.Name.Scope == Groups.AttributeName.Transient);

    private static string? NullIfEmpty(string text) => text == "" ? null : text;

    /// <summary>Converts a Unix time in seconds. Zero means that there is none.</summary>
    private static DateTime? ToTime(long seconds) =>
        seconds == 0 ? null : DateTimeOffset.FromUnixTimeSeconds(seconds).UtcDateTime;

    /// <summary>The whole status.</summary>
    private sealed record Document(
        string Format, string Version, string Cluster, string Local, string Coordinator, bool Quorate, string View,
        DateTime UpdatedAt, DateTime? ChangedAt, string Health, IEnumerable<FindingEntry> Findings,
        IEnumerable<FindingEntry> Notices, IEnumerable<NodeEntry> Nodes, IEnumerable<ResourceEntry> Resources,
        IEnumerable<DatabaseEntry>? Databases, IEnumerable<FailureEntry> Failures, IEnumerable<FencingEntry> Fencing,
        IEnumerable<DeviceEntry> FenceDevices, IEnumerable<string> Warnings, IEnumerable<WaitEntry> Waits,
        IEnumerable<SurvivalEntry> Survival, IEnumerable<LocationEntry> Bans, IEnumerable<LocationEntry> Moves,
        IEnumerable<AttributeEntry>? Attributes, Dictionary<string, NamedValues> Components);

    /// <summary>A finding about the cluster's health, or a notice, which has no level and no reason.</summary>
    private sealed record FindingEntry(
        string? Level, string Text, string? Reason, string Code, string? Node, string? Subject, NamedValues Arguments,
        string Remedy);

    /// <summary>A node and its state.</summary>
    private sealed record NodeEntry(string Name, int Id, string State);

    /// <summary>An instance of a resource.</summary>
    private sealed record ResourceEntry(
        string Id, string? Group, string Agent, string State, string Node, bool Disabled, bool Failed, bool Blocked,
        bool Managed, string? Obstacle);

    /// <summary>A replicated database.</summary>
    private sealed record DatabaseEntry(
        string Id, string Replication, IEnumerable<CopyEntry> Copies, ProcedureEntry? Procedure);

    /// <summary>One node's copy of a database.</summary>
    private sealed record CopyEntry(
        string Node, string Role, string State, long? Timeline, string? Position, ulong? LagBytes, int? Percent,
        string? Fault, bool? RestartPending, IEnumerable<string>? PendingSettings,
        IEnumerable<string>? DifferingSettings, IEnumerable<string>? MissingSlots);

    /// <summary>The progress of a procedure on a database.</summary>
    private sealed record ProcedureEntry(string Task, string Stage, IEnumerable<string> Awaited, string? Failure);

    /// <summary>The failures of a resource on one node.</summary>
    private sealed record FailureEntry(string Resource, string Node, string Reason, int Count, DateTime? At);

    /// <summary>An action in the fencing history.</summary>
    private sealed record FencingEntry(
        string Target, string Origin, string Device, string Outcome, string Text, string? Reason, DateTime? At);

    /// <summary>A fence device and its health.</summary>
    private sealed record DeviceEntry(string Id, string Agent, long? AnsweredSecondsAgo, string Problem);

    /// <summary>Something that the cluster is waiting for.</summary>
    private sealed record WaitEntry(string Subject, string Reason, IEnumerable<RemedyEntry> Remedies);

    /// <summary>A command that ends a wait, and when to use it.</summary>
    private sealed record RemedyEntry(string Condition, string Command);

    /// <summary>Whether the services would survive the loss of a node.</summary>
    private sealed record SurvivalEntry(string Node, string Verdict, string? Reason, IEnumerable<OutageEntry> Outages);

    /// <summary>An outage that the loss of a node would cause.</summary>
    private sealed record OutageEntry(
        string Cause, string Reason, string Remedy, int Services, IEnumerable<string> Down,
        IEnumerable<string> WithoutPrimary);

    /// <summary>A ban or a move.</summary>
    private sealed record LocationEntry(
        string Id, string Resource, string Node, int Score, bool? PromotedOnly, DateTime? Until);

    /// <summary>An attribute of a node.</summary>
    private sealed record AttributeEntry(string Node, string Name, string Value, bool UntilBoot);

    /// <summary>An object with one property for each value. A plugin may repeat a name.</summary>
    [JsonConverter(typeof(NamedValuesConverter))]
    private sealed record NamedValues(IEnumerable<StatusValue> Values);

    /// <summary>Writes each value as a number, a flag or a text.</summary>
    private sealed class NamedValuesConverter : JsonConverter<NamedValues>
    {
        public override NamedValues Read(ref Utf8JsonReader reader, Type type, JsonSerializerOptions options) =>
            throw new NotSupportedException();

        public override void Write(Utf8JsonWriter json, NamedValues values, JsonSerializerOptions options)
        {
            json.WriteStartObject();
            foreach (var (name, number, flag, text) in values.Values)
            {
                if (number is { } count) json.WriteNumber(name, count);
                else if (flag is { } isTrue) json.WriteBoolean(name, isTrue);
                else json.WriteString(name, text);
            }

            json.WriteEndObject();
        }
    }

    /// <summary>The generated serializer. It omits properties that are null.</summary>
    [JsonSourceGenerationOptions(
        GenerationMode = JsonSourceGenerationMode.Serialization, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonSerializable(typeof(Document))]
    private sealed partial class StatusContext : JsonSerializerContext;
}
