using Ocf.Alerts;
using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Reads and writes the <c>alerts</c> section of a cluster file.</summary>
internal sealed class AlertsText(ValueReader values)
{
    private static readonly (string, AlertKind)[] Kinds =
        [.. Enum.GetValues<AlertKind>().Select(kind => (Alert.WordOf(kind), kind))];

    public static YamlSequence? Write(IReadOnlyList<Alert> alerts) =>
        alerts.Count == 0 ? null : new YamlSequence(Place: default, [.. alerts.Select(WriteAlert)]);

    /// <summary>Returns an error message if adding the alert would exceed a limit, and else null.</summary>
    public static string? ExceededLimit(Alert alert, IEnumerable<Alert> others)
    {
        // An alert without recipients counts as having one.
        var recipientCount = others.Append(alert).Sum(each => Math.Max(1, each.Recipients.Count));
        if (recipientCount > Alert.MaxRecipients)
            return $"all alerts together have at most {Alert.MaxRecipients} recipients; let an agent take a list";
        if (AlertTarget.Of(alert).Any(each => each.CountBytes() > Alert.MaxBytes))
            return $"the settings of a recipient have at most {Alert.MaxBytes} bytes; give long values as 'NAME@file'";
        return null;
    }

    public IReadOnlyList<Alert> Read(YamlNode? node)
    {
        var alerts = new List<Alert>();
        foreach (var item in values.List(node, "'alerts'"))
        {
            if (values.Mapping(item, "an alert") is not { } given || ReadAlert(given) is not { } alert) continue;
            if (alerts.Exists(each => each.Id == alert.Id))
                Error(item, Codes.DuplicateName, $"there is already an alert '{alert.Id}'");
            else if (ExceededLimit(alert, alerts) is { } limit) Error(item, Codes.OutOfBounds, limit);
            else alerts.Add(alert);
        }

        return alerts;
    }

    private static YamlMapping WriteAlert(Alert alert)
    {
        var text = new MappingBuilder().Add("id", alert.Id).Add("path", alert.Path);
        if (!alert.Kinds.SequenceEqual(Alert.DefaultKinds))
            text.Add("select", MappingBuilder.Words(alert.Kinds.Select(Alert.WordOf)));
        if (alert.Attributes.Count > 0) text.Add("select-attributes", MappingBuilder.Words(alert.Attributes));
        WriteOptions(text, alert.Options, AlertOptions.Default);
        // A recipient without options of its own is written as a plain value instead of a mapping.
        var recipients =
            from each in alert.Recipients
            let full = WriteOptions(new MappingBuilder().Add("value", each.Value), each.Options, alert.Options).Mapping
            select full.Entries is [var only] ? only.Value : full;
        if (alert.Recipients.Count > 0) text.Add("recipients", new YamlSequence(Place: default, [.. recipients]));
        return text.Mapping;
    }

    private static MappingBuilder WriteOptions(MappingBuilder text, AlertOptions options, AlertOptions inherited) =>
        text.AddFlag("enabled", options.IsEnabled, defaultValue: true)
            .AddTime("timeout", options.Timeout, inherited.Timeout)
            .AddUnless(
                options.TimestampFormat == inherited.TimestampFormat, "timestamp-format", options.TimestampFormat)
            .AddUnlessEmpty("params", ParameterText.Write(options.Parameters));

    private Alert? ReadAlert(MappingReader given)
    {
        var id = values.Scalar(given.Require("id"), "'id'");
        var path = ReadText(given.Require("path"), "'path'");
        if (id is not null && Names.Check(id.Value, "name of an alert") is { } wrong) Error(id, Codes.BadName, wrong);
        if (path is { Value: not ['/', ..] })
            Error(path, Codes.BadName, "'path' must be absolute, such as /usr/local/bin/alert_smtp.sh");
        var kinds = ReadKinds(given.Get("select"));
        var attributes = ReadAttributes(given.Get("select-attributes"), kinds);
        var options = ReadOptions(given, AlertOptions.Default);
        var recipients = values.List(given.Get("recipients"), "'recipients'")
            .Select(each => ReadRecipient(each, options)).ToList();
        given.Finish();
        return id is null || path is null ? null : new(id.Value, path.Value, kinds, attributes, options, recipients);
    }

    private IReadOnlyList<AlertKind> ReadKinds(YamlNode? node)
    {
        if (node is null) return Alert.DefaultKinds;
        if (node is YamlSequence { Items.Count: 0 })
            Error(node, Codes.OutOfBounds, "'select' is empty; to turn an alert off, write 'enabled: false'");
        var kinds = values.List(node, "'select'").Select(each => values.Word(each, "'select'", AlertKind.Nodes, Kinds));
        return [.. kinds.Distinct().Order()];
    }

    private string[] ReadAttributes(YamlNode? node, IReadOnlyList<AlertKind> kinds)
    {
        if (node is not null && !kinds.Contains(AlertKind.Attributes))
            Error(node, Codes.Contradiction, "'select-attributes' has no effect; add 'attributes' to 'select'");
        else if (node is YamlSequence { Items.Count: 0 })
            Error(node, Codes.OutOfBounds, "'select-attributes' is empty; remove it to select all attributes");
        return [.. values.List(node, "'select-attributes'").Select(each => ReadText(each, "a name")?.Value ?? "")];
    }

    private AlertRecipient ReadRecipient(YamlNode node, AlertOptions inherited)
    {
        // A recipient is either a plain value, which inherits the alert's options, or a mapping.
        if (values.Mapping(node as YamlMapping, "a recipient") is not { } given)
            return new(
                ReadText(node, "a recipient")?.Value ?? "", inherited with { IsEnabled = true, Parameters = [] });
        var value = ReadText(given.Require("value"), "'value'");
        var options = ReadOptions(given, inherited);
        given.Finish();
        return new(value?.Value ?? "", options);
    }

    private AlertOptions ReadOptions(MappingReader given, AlertOptions inherited)
    {
        var timeout = given.Get("timeout");
        var parameters = given.Get("params");
        var options = new AlertOptions(
            values.Flag(given.Get("enabled"), "'enabled'", otherwise: true),
            values.Time(timeout, "'timeout'", inherited.Timeout),
            ReadText(given.Get("timestamp-format"), "'timestamp-format'")?.Value ?? inherited.TimestampFormat,
            ParameterText.Read(values, parameters));
        if (timeout is not null && options.Timeout > Alert.MaxTimeout)
            Error(timeout, Codes.OutOfBounds, $"'timeout' must be at most {TimeText.Write(Alert.MaxTimeout)}");
        foreach (var (key, _) in (parameters as YamlMapping)?.Entries ?? [])
            if (Alert.IsReserved(key.Value))
                Error(key, Codes.BadName, $"'{key.Value}' is reserved for the event; choose another name");
        return options;
    }

    private YamlScalar? ReadText(YamlNode? node, string where)
    {
        var text = values.Scalar(node, where);
        if (text is not null && text.Value.Contains('\0'))
            Error(text, Codes.BadName, $"{where} holds a zero character, which no agent can be given");
        return text;
    }

    private void Error(YamlNode node, string code, string text) => values.Diagnostics.Error(node.Place, code, text);
}
