using System.Text.Json;

namespace Ocf.Scenarios;

/// <summary>The result of reading a history: either the history or an error message.</summary>
public sealed record HistoryRead(History? History, string Error);

/// <summary>
/// Reads histories in Jepsen's format, with one JSON object per line. Lines that do not come from a client, such as
/// those of Jepsen's fault injector (the nemesis), are skipped, and so are unneeded fields. Malformed content yields an
/// error message, never an exception.
/// </summary>
/// <remarks>
/// A history lists the operations of clients, each as an invocation and a completion. A line looks like this, where
/// <c>f</c> is the function: <c>{"process": 1, "type": "invoke", "f": "write", "value": 3}</c>.
/// </remarks>
public static class JepsenReader
{
    /// <summary>A checker could not get through a longer history.</summary>
    private const int MaxLines = 10_000_000;

    /// <summary>Reads a history, and checks that the model supports each of its operations.</summary>
    /// <param name="fileName">The file name to show in error messages.</param>
    public static HistoryRead Read(TextReader lines, string fileName, SequentialModelKind model)
    {
        var history = new History();
        for (var number = 1; lines.ReadLine() is { } line; number++)
        {
            var lineError = number > MaxLines ? $"more than {MaxLines} lines" : AddLine(line, history, model);
            if (lineError is not null) return new HistoryRead(History: null, $"{fileName}:{number}: {lineError}");
        }

        return history.Operations.Count == 0
            ? new HistoryRead(History: null, $"{fileName}: no operation of a client in it")
            : new HistoryRead(history, Error: "");
    }

    /// <summary>Adds a line to the history. Returns an error message, or null if it was added or skipped.</summary>
    private static string? AddLine(string line, History history, SequentialModelKind model)
    {
        if (string.IsNullOrWhiteSpace(line)) return null;
        try
        {
            using var parsed = JsonDocument.Parse(line);
            return AddEntry(parsed.RootElement, history, model);
        }
        catch (JsonException exception)
        {
            return $"not a JSON object: {exception.Message}";
        }
    }

    /// <summary>Adds an entry to the history. Returns an error message, or null if it was added or skipped.</summary>
    private static string? AddEntry(JsonElement entry, History history, SequentialModelKind model)
    {
        if (entry.ValueKind != JsonValueKind.Object) return "not a JSON object; write {\"type\": \"invoke\", ...}";
        if (!entry.TryGetProperty("process", out var processValue)) return "lacks 'process'";

        // Clients have numbers. A process with a name, such as ":nemesis", is not a client.
        if (processValue.ValueKind == JsonValueKind.String) return null;
        if (processValue.ValueKind != JsonValueKind.Number || !processValue.TryGetInt64(out var process))
            return $"'process' must be a whole number, not {processValue.GetRawText()}";
        var typeName = ReadKeyword(entry, "type");
        if (JepsenEntryTypes.Parse(typeName) is not { } type)
            return $"'type' must be invoke, ok, fail or info, not {typeName ?? "nothing"}";
        if (ReadKeyword(entry, "f") is not { } function) return "lacks 'f': what is done, such as \"read\"";

        // The keys 'time' and 'value' are optional.
        var time = 0L;
        if (entry.TryGetProperty("time", out var timeValue)
            && (timeValue.ValueKind != JsonValueKind.Number || !timeValue.TryGetInt64(out time)))
            return $"'time' must be whole nanoseconds, not {timeValue.GetRawText()}";
        var value = HistoryValue.None;
        if (entry.TryGetProperty("value", out var valueElement) && ReadValue(valueElement, out value) is { } valueError)
            return valueError;
        var key = ExtractKey(function, ref value);

        // The key 'error' is part of the history: it tells why the client's operation failed.
        var operationError = "";
        if (entry.TryGetProperty("error", out var reason))
            operationError = ReadKeyword(entry, "error") ?? reason.GetRawText();
        var historyEntry = new HistoryEntry(time, process, type, function, key, value, operationError);
        if (history.Add(historyEntry) is { } orderError) return orderError;

        // An invocation begins a new operation. Refuse returns an error message if the model does not support it.
        return type == EntryType.Invoke ? model.Refuse(history.Operations[^1]) : null;
    }

    /// <summary>Returns a string property without the colon of a Clojure keyword; null if there is none.</summary>
    private static string? ReadKeyword(JsonElement entry, string key) =>
        entry.TryGetProperty(key, out var value) && value.ValueKind == JsonValueKind.String
            ? value.GetString()?.TrimStart(':')
            : null;

    /// <summary>
    /// If the value is a <c>[key, value]</c> pair, returns the key and replaces the value by the inner one. Otherwise
    /// returns an empty key. The value of <c>cas</c> (compare-and-set) is itself a pair: <c>[old, new]</c> has no key,
    /// whereas <c>[key, [old, new]]</c> has one.
    /// </summary>
    private static string ExtractKey(string function, ref HistoryValue value)
    {
        if (value is not HistoryValue.Many { Items: [var key, var rest] }) return "";
        if (function == "cas" && rest is not HistoryValue.Many) return "";
        value = rest;
        return key is HistoryValue.Text text ? text.Value : key.ToString();
    }

    /// <summary>Converts a JSON value. Returns an error message, or null on success.</summary>
    private static string? ReadValue(JsonElement element, out HistoryValue value)
    {
        value = HistoryValue.None;
        switch (element.ValueKind)
        {
            case JsonValueKind.Null:
                return null;
            case JsonValueKind.String:
                value = new HistoryValue.Text(element.GetString() ?? "");
                return null;
            case JsonValueKind.Number when element.TryGetInt64(out var number):
                value = HistoryValue.Of(number);
                return null;
            case JsonValueKind.Array:
                var items = new List<HistoryValue>();
                foreach (var each in element.EnumerateArray())
                {
                    if (ReadValue(each, out var item) is { } error) return error;
                    items.Add(item);
                }

                value = new HistoryValue.Many(items);
                return null;
            default:
                return $"a value is null, a whole number, a text or a list of such, not {element.GetRawText()}";
        }
    }
}
