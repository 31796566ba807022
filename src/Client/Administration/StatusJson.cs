using System.Text.Encodings.Web;
using System.Text.Json;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Client;

/// <summary>Writes the cluster status as JSON, in a versioned format.</summary>
internal static class StatusJson
{
    private const string Format = "ocf-status-1";

    private static readonly JsonWriterOptions Options =
        new() { Indented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static void Write(ClusterStatus status, DateTimeOffset now, Stream stream)
    {
        using var json = new Utf8JsonWriter(stream, Options);
        json.WriteStartObject();
        json.WriteString("format", Format);
        json.WriteString("version", status.Details.Version);
        json.WriteString("cluster", status.Details.Cluster);
        json.WriteString("local", status.Details.Node);
        json.WriteString("coordinator", status.Coordinator);
        json.WriteBoolean("quorate", status.Details.IsQuorate);
        json.WriteString("view", status.ViewName);
        json.WriteString("updatedAt", now.UtcDateTime);
        WriteTime(json, "changedAt", status.Details.ChangedAt);
        WriteHealth(json, status.EvaluateHealth());
        WriteObjects(json, "notices", status.Facts.Notices, notice =>
        {
            json.WriteString("text", notice.Sentence);
            WriteFinding(json, notice);
        });
        WriteObjects(json, "nodes", status.Nodes, node =>
        {
            json.WriteString("name", node.Name);
            json.WriteNumber("id", node.Number);
            json.WriteString("state", node.Condition.ToString().ToLowerInvariant());
        });
        WriteObjects(json, "resources", ResourceRow.ListRows(status), row => WriteResource(json, row));
        if (status.Facts.Databases.Count > 0) WriteDatabases(json, status.Facts.Databases);
        WriteFailuresAndFencing(json, status);
        WriteWaits(json, status.Details.Waits);
        WriteSurvival(json, status.Survival);
        WriteLocations(json, "bans", status.Details.Bans);
        WriteLocations(json, "moves", status.Details.Moves);
        if (status.Attributes is { } attributes) WriteAttributes(json, attributes);
        json.WriteStartObject("components");
        foreach (var component in status.Details.Components.Where(each => each.Values.Count > 0))
            WriteComponent(json, component);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    private static void WriteResource(Utf8JsonWriter json, ResourceRow row)
    {
        var resource = row.Resource;
        json.WriteString("id", resource.Id);
        if (row.Group != "") json.WriteString("group", row.Group);
        json.WriteString("agent", resource.Agent);
        json.WriteString("state", row.State.ToString());
        json.WriteString("node", row.Node);
        json.WriteBoolean("disabled", resource.IsDisabled);
        json.WriteBoolean("failed", row.IsFailed);
        json.WriteBoolean("blocked", row.IsBlocked);
        json.WriteBoolean("managed", row.IsManaged);
        // A node reports an obstacle only if the resource is not in its desired state, so a disabled resource that has
        // stopped gets its text here.
        if (resource.Obstacle != "") json.WriteString("obstacle", resource.Obstacle);
        else if (resource.IsDisabled) json.WriteString("obstacle", "it is disabled");
    }

    private static void WriteHealth(Utf8JsonWriter json, HealthVerdict verdict)
    {
        json.WriteString("health", verdict.Level.ToLowerName());
        WriteObjects(json, "findings", verdict.Findings, finding =>
        {
            json.WriteString("level", finding.Level.ToLowerName());
            json.WriteString("text", finding.Text);
            if (finding.Reason != "") json.WriteString("reason", finding.Reason);
            WriteFinding(json, finding.Finding);
        });
    }

    private static void WriteFinding(Utf8JsonWriter json, Finding finding)
    {
        json.WriteString("code", finding.Code);
        if (finding.Node != "") json.WriteString("node", finding.Node);
        if (finding.Subject != "") json.WriteString("subject", finding.Subject);
        json.WriteStartObject("arguments");
        foreach (var (name, value) in finding.Arguments) json.WriteString(name, value);
        json.WriteEndObject();
        json.WriteString("remedy", finding.Remedy);
    }

    private static void WriteDatabases(Utf8JsonWriter json, IReadOnlyList<DatabaseSummary> items) =>
        WriteObjects(json, "databases", items, database =>
        {
            json.WriteString("id", database.Id);
            json.WriteString("replication", database.Replication);
            WriteObjects(json, "copies", database.Copies, copy =>
            {
                json.WriteString("node", copy.Node);
                json.WriteString("role", copy.Role.ToDisplayName());
                json.WriteString("state", copy.State);
                if (copy.Timeline > 0)
                {
                    json.WriteNumber("timeline", copy.Timeline);
                    json.WriteString("position", DatabaseCopyFormatter.FormatLsn(copy.Position));
                }

                if (copy.Lag is { } lag) json.WriteNumber("lagBytes", lag);
                if (copy.Percent is { } percent) json.WriteNumber("percent", percent);
                if (copy.Fault != "") json.WriteString("fault", copy.Fault);
                if (copy.Facts is not { } facts) return;
                json.WriteBoolean("restartPending", copy.NeedsRestart);
                WriteStrings(json, "pendingSettings", facts.Pending);
                WriteStrings(json, "differingSettings", facts.Differing);
                WriteStrings(json, "missingSlots", facts.Slots);
            });
            if (database.Procedure is not { IsCheckOnly: false } procedure) return;
            json.WriteStartObject("procedure");
            json.WriteString("task", procedure.Goal.Word);
            json.WriteString("stage", procedure.StageWord);
            WriteStrings(json, "awaited", procedure.Awaited);
            if (procedure.Failure != "") json.WriteString("failure", procedure.Failure);
            json.WriteEndObject();
        });

    private static void WriteAttributes(Utf8JsonWriter json, IReadOnlyList<Groups.ListedAttribute> items) =>
        WriteObjects(json, "attributes", items, attribute =>
        {
            json.WriteString("node", attribute.Name.Owner);
            json.WriteString("name", attribute.Name.Name);
            json.WriteString("value", attribute.Value);
            json.WriteBoolean("untilBoot", attribute.Name.Scope == Groups.AttributeName.Transient);
        });

    private static void WriteLocations(Utf8JsonWriter json, string name, IReadOnlyList<LocationSummary> items) =>
        WriteObjects(json, name, items, location =>
        {
            json.WriteString("id", location.Id);
            json.WriteString("resource", location.Resource);
            json.WriteString("node", location.Node);
            json.WriteNumber("score", location.Score);
            if (location.IsPromotedOnly) json.WriteBoolean("promotedOnly", true);
            WriteTime(json, "until", location.Until);
        });

    private static void WriteWaits(Utf8JsonWriter json, IReadOnlyList<WaitSummary> items) =>
        WriteObjects(json, "waits", items, wait =>
        {
            json.WriteString("subject", wait.Subject);
            json.WriteString("reason", wait.Reason);
            WriteObjects(json, "remedies", wait.Remedies, remedy =>
            {
                json.WriteString("condition", remedy.Condition);
                json.WriteString("command", remedy.Command);
            });
        });

    private static void WriteSurvival(Utf8JsonWriter json, IReadOnlyList<NodeSurvival> items) =>
        WriteObjects(json, "survival", items, node =>
        {
            json.WriteString("node", node.Node);
            json.WriteString("verdict", node.Verdict.ToString().ToLowerInvariant());
            if (node.WhyUnknown != "") json.WriteString("reason", node.WhyUnknown);
            WriteObjects(json, "outages", node.Outages, outage =>
            {
                json.WriteString("cause", outage.CauseName);
                json.WriteString("reason", outage.Reason);
                json.WriteString("remedy", outage.Remedy);
                json.WriteNumber("services", outage.Services);
                WriteStrings(json, "down", outage.Down);
                WriteStrings(json, "withoutPrimary", outage.WithoutPrimary);
            });
        });

    private static void WriteStrings(Utf8JsonWriter json, string name, IEnumerable<string> items)
    {
        json.WriteStartArray(name);
        foreach (var each in items) json.WriteStringValue(each);
        json.WriteEndArray();
    }

    /// <summary>Writes a Unix time in seconds. Zero means that there is none, and writes nothing.</summary>
    private static void WriteTime(Utf8JsonWriter json, string name, long seconds)
    {
        if (seconds != 0) json.WriteString(name, DateTimeOffset.FromUnixTimeSeconds(seconds).UtcDateTime);
    }

    private static void WriteComponent(Utf8JsonWriter json, StatusSection component)
    {
        json.WriteStartObject(component.Component);
        foreach (var (name, number, flag, text) in component.Values)
        {
            if (number is { } count) json.WriteNumber(name, count);
            else if (flag is { } isTrue) json.WriteBoolean(name, isTrue);
            else json.WriteString(name, text);
        }

        json.WriteEndObject();
    }

    private static void WriteFailuresAndFencing(Utf8JsonWriter json, ClusterStatus status)
    {
        WriteObjects(json, "failures", ResourceRow.ListFailures(status), failure =>
        {
            json.WriteString("resource", failure.Resource.Id);
            json.WriteString("node", failure.Instance.Node);
            json.WriteString("reason", failure.Instance.Reason);
            json.WriteNumber("count", failure.Instance.FailCount);
            WriteTime(json, "at", failure.Instance.FailedAt);
        });
        WriteObjects(json, "fencing", status.Details.Fencing, action =>
        {
            json.WriteString("target", action.Target);
            json.WriteString("origin", action.Coordinator);
            json.WriteString("device", action.Device);
            json.WriteString("outcome", action.Outcome);
            json.WriteString("text", action.Text);
            if (action.Why != "") json.WriteString("reason", action.Why);
            WriteTime(json, "at", action.At / 1000); // At is in milliseconds.
        });
        WriteObjects(json, "fenceDevices", status.Details.Devices, device =>
        {
            json.WriteString("id", device.Id);
            json.WriteString("agent", device.Agent);
            if (device.AnsweredSecondsAgo is { } ago) json.WriteNumber("answeredSecondsAgo", ago);
            json.WriteString("problem", device.Problem);
        });
        WriteStrings(json, "warnings", status.Warnings);
    }

    /// <summary>Writes an array with one object for each item. The callback writes the object's properties.</summary>
    private static void WriteObjects<T>(
        Utf8JsonWriter json, string name, IEnumerable<T> items, Action<T> writeProperties)
    {
        json.WriteStartArray(name);
        foreach (var item in items)
        {
            json.WriteStartObject();
            writeProperties(item);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}
