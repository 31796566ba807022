using Ocf.Alerts;
using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Reads and writes the <c>alerts</c> section of a cluster file. An alert is a program (an alert agent) that is run for
/// each of its recipients when a selected kind of event occurs.
/// </summary>
internal sealed class AlertsText(ValueReader values)
{
    private static readonly (string, AlertKind)[] Kinds =
        [.. Enum.GetValues<AlertKind>().Select(kind => (Alert.FormatKind(kind), kind))];

    public static YamlSequence? Write(IReadOnlyList<Alert> alerts) =>
        alerts.Count == 0 ? null : new YamlSequence(Place: default, [.. alerts.Select(WriteAlert)]);

    /// <summary>Returns an error message if adding the alert would exceed a limit, and else null.</summary>
    public static string? CheckLimits(Alert alert, IEnumerable<Alert> others)
    {
        // An alert without recipients counts as having one.
        var recipientCount = others.Append(alert).Sum(each => Math.Max(1, each.Recipients.Count));
        if (recipientCount > Alert.MaxRecipients)
            return $"all alerts together have at most {Alert.MaxRecipients} recipients; let an agent take a list";
        if (AlertTarget.ListForAlert(alert).Any(each => each.CountBytes() > Alert.MaxBytes))
            return $"the settings of a recipient have at most {Alert.MaxBytes} bytes; give long values as 'NAME@file'";
        return null;
    }

    public IReadOnlyList<Alert> Read(YamlNode? node)
    {
        var alerts = new List<Alert>();
        foreach (var item in values.List(node, "'alerts'"))
        {
            if (values.Mapping(item, "an alert") is not { } mapping || ReadAlert(mapping) is not { } alert) continue;
            if (alerts.Exists(each => each.Id == alert.Id))
                ReportError(item, Codes.DuplicateName, $"there is already an alert '{alert.Id}'");
            else if (CheckLimits(alert, alerts) is { } limitError) ReportError(item, Codes.OutOfBounds, limitError);
            else alerts.Add(alert);
        }

        return alerts;
    }

    private static YamlMapping WriteAlert(Alert alert)
    {
        var builder = new MappingBuilder().Add("id", alert.Id).Add("path", alert.Path);
        if (!alert.Kinds.SequenceEqual(Alert.DefaultKinds))
            builder.Add("select", MappingBuilder.CreateSequence(alert.Kinds.Select(Alert.FormatKind)));
        if (alert.Attributes.Count > 0)
            builder.Add("select-attributes", MappingBuilder.CreateSequence(alert.Attributes));
        WriteOptions(builder, alert.Options, AlertOptions.Default);
        var recipients = alert.Recipients.Select(each => WriteRecipient(each, alert.Options));
        if (alert.Recipients.Count > 0) builder.Add("recipients", new YamlSequence(Place: default, [.. recipients]));
        return builder.Mapping;
    }

    /// <summary>Writes a recipient as a mapping, or as a plain value if it has no options of its own.</summary>
    private static YamlNode WriteRecipient(AlertRecipient recipient, AlertOptions inherited)
    {
        var builder = new MappingBuilder().Add("value", recipient.Value);
        var mapping = WriteOptions(builder, recipient.Options, inherited).Mapping;
        return mapping.Entries is [var onlyEntry] ? onlyEntry.Value : mapping;
    }

    private static MappingBuilder WriteOptions(MappingBuilder builder, AlertOptions options, AlertOptions inherited) =>
        builder.AddFlag("enabled", options.IsEnabled, defaultValue: true)
            .AddTime("timeout", options.Timeout, inherited.Timeout)
            .AddUnless(
                options.TimestampFormat == inherited.TimestampFormat, "timestamp-format", options.TimestampFormat)
            .AddUnlessEmpty("params", ParameterText.Write(options.Parameters));

    private Alert? ReadAlert(MappingReader mapping)
    {
        var id = values.Scalar(mapping.Require("id"), "'id'");
        var path = ReadText(mapping.Require("path"), "'path'");
        if (id is not null && Names.Check(id.Value, "name of an alert") is { } nameError)
            ReportError(id, Codes.BadName, nameError);
        if (path is { Value: not ['/', ..] })
            ReportError(path, Codes.BadName, "'path' must be absolute, such as /usr/local/bin/alert_smtp.sh");
        var kinds = ReadKinds(mapping.Get("select"));
        var attributes = ReadAttributes(mapping.Get("select-attributes"), kinds);
        var options = ReadOptions(mapping, AlertOptions.Default);
        var recipients = values.List(mapping.Get("recipients"), "'recipients'")
            .Select(each => ReadRecipient(each, options)).ToList();
        mapping.Finish(); // Reports any unknown keys.
        return id is null || path is null ? null : new(id.Value, path.Value, kinds, attributes, options, recipients);
    }

    private IReadOnlyList<AlertKind> ReadKinds(YamlNode? node)
    {
        if (node is null) return Alert.DefaultKinds;
        if (node is YamlSequence { Items.Count: 0 })
            ReportError(node, Codes.OutOfBounds, "'select' is empty; to turn an alert off, write 'enabled: false'");
        var kinds = values.List(node, "'select'").Select(each => values.Word(each, "'select'", AlertKind.Nodes, Kinds));
        return [.. kinds.Distinct().Order()];
    }

    private string[] ReadAttributes(YamlNode? node, IReadOnlyList<AlertKind> kinds)
    {
        if (node is not null && !kinds.Contains(AlertKind.Attributes))
            ReportError(node, Codes.Contradiction, "'select-attributes' has no effect; add 'attributes' to 'select'");
        else if (node is YamlSequence { Items.Count: 0 })
            ReportError(node, Codes.OutOfBounds, "'select-attributes' is empty; remove it to select all attributes");
        return [.. values.List(node, "'select-attributes'").Select(each => ReadText(each, "a name")?.Value ?? "")];
    }

    private AlertRecipient ReadRecipient(YamlNode node, AlertOptions inherited)
    {
        // A recipient is either a mapping or a plain value. The cast turns a plain value into null, so that it is not
        // reported as an error. A plain value inherits the alert's timeout and timestamp format.
        if (values.Mapping(node as YamlMapping, "a recipient") is not { } mapping)
            return new(
                ReadText(node, "a recipient")?.Value ?? "", inherited with { IsEnabled = true, Parameters = [] });
        var value = ReadText(mapping.Require("value"), "'value'");
        var options = ReadOptions(mapping, inherited);
        mapping.Finish();
        return new(value?.Value ?? "", options);
    }

    private AlertOptions ReadOptions(MappingReader mapping, AlertOptions inherited)
    {
        var timeout = mapping.Get("timeout");
        var parameters = mapping.Get("params");
        var options = new AlertOptions(
            values.Flag(mapping.Get("enabled"), "'enabled'", otherwise: true),
            values.Time(timeout, "'timeout'", inherited.Timeout),
            ReadText(mapping.Get("timestamp-format"), "'timestamp-format'")?.Value ?? inherited.TimestampFormat,
            ParameterText.Read(values, parameters));
        if (timeout is not null && options.Timeout > Alert.MaxTimeout)
            ReportError(timeout, Codes.OutOfBounds, $"'timeout' must be at most {TimeText.Write(Alert.MaxTimeout)}");
        foreach (var (key, _) in (parameters as YamlMapping)?.Entries ?? [])
            if (Alert.IsReservedParameter(key.Value))
                ReportError(key, Codes.BadName, $"'{key.Value}' is reserved for the event; choose another name");
        return options;
    }

    private YamlScalar? ReadText(YamlNode? node, string label)
    {
        var text = values.Scalar(node, label);
        if (text is not null && text.Value.Contains('\0'))
            ReportError(text, Codes.BadName, $"{label} holds a zero character, which no agent can be given");
        return text;
    }

    private void ReportError(YamlNode node, string code, string message) =>
        values.Diagnostics.Error(node.Place, code, message);
}
