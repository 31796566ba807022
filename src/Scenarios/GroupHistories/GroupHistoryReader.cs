using System.Globalization;
using System.Text.Json;

namespace Ocf.Scenarios;

/// <summary>The result of reading a group's history: either its entries or an error message.</summary>
public sealed record GroupHistoryRead(IReadOnlyList<GroupEntry> Entries, string Error);

/// <summary>
/// Reads the history of a group, with one JSON object per line. The lines of each process must be in order. Lines of
/// different processes may be interleaved in any way, so the logs of several nodes can simply be concatenated.
/// </summary>
public static class GroupHistoryReader
{
    private const int MaxLines = 10_000_000;

    private static readonly Dictionary<string, GroupLevel> Levels = new()
    {
        ["unreliable"] = GroupLevel.Unreliable,
        ["reliable"] = GroupLevel.Reliable,
        ["fifo"] = GroupLevel.Fifo,
        ["causal"] = GroupLevel.Causal,
        ["agreed"] = GroupLevel.Agreed,
        ["safe"] = GroupLevel.Safe,
    };

    /// <param name="fileName">The file name to show in error messages.</param>
    public static GroupHistoryRead Read(TextReader lines, string fileName)
    {
        var entries = new List<GroupEntry>();
        var sentMessages = new HashSet<string>();
        for (var lineNumber = 1; lines.ReadLine() is { } line; lineNumber++)
        {
            if (string.IsNullOrWhiteSpace(line)) continue;
            try
            {
                if (lineNumber > MaxLines) throw new FormatException($"more than {MaxLines} lines");
                using var parsed = JsonDocument.Parse(line);
                entries.Add(ReadEntry(parsed.RootElement) with { Line = lineNumber });
                if (entries[^1] is GroupSentEntry { Message: var message } && !sentMessages.Add(message))
                    throw new FormatException($"message '{message}' was sent before; each needs a name of its own");
            }
            catch (Exception exception) when (exception is JsonException or FormatException)
            {
                return new GroupHistoryRead(Entries: [], $"{fileName}:{lineNumber}: {exception.Message}");
            }
        }

        return entries.Count == 0
            ? new GroupHistoryRead(Entries: [], $"{fileName}: it is empty")
            : new GroupHistoryRead(SortSendsBeforeDeliveries(entries, sentMessages), Error: "");
    }

    private static GroupEntry ReadEntry(JsonElement entry)
    {
        if (entry.ValueKind != JsonValueKind.Object)
            throw new FormatException("not a JSON object; write {\"process\": \"a\", \"event\": \"send\", ...}");
        var process = ReadText(entry, "process");
        return ReadText(entry, "event") switch
        {
            "view" => new GroupViewEntry(
                process, ReadView(entry),
                ReadProcessNames(entry, "members") ?? throw new FormatException("lacks 'members'"),
                ReadProcessNames(entry, "together")),
            "send" => new GroupSentEntry(process, ReadText(entry, "message"), ReadLevel(entry), ReadContent(entry)),
            "deliver" => new GroupDeliveredEntry(process, ReadText(entry, "message"), ReadContent(entry)),
            "ending" => new GroupEndingEntry(process),
            "over" => new GroupOverEntry(process),
            var other => throw new FormatException($"'event' is view, send, deliver, ending or over, not '{other}'"),
        };
    }

    /// <summary>
    /// Reorders the entries so that each message is sent before it is delivered, keeping the order within each process.
    /// <paramref name="unsent"/> starts with the names of all messages. A name is removed once its send is output.
    /// </summary>
    private static List<GroupEntry> SortSendsBeforeDeliveries(List<GroupEntry> entries, HashSet<string> unsent)
    {
        var ordered = new List<GroupEntry>();
        Queue<GroupEntry>[] processQueues =
            [.. entries.GroupBy(entry => entry.Process).Select(lines => new Queue<GroupEntry>(lines))];
        // Go round the processes, taking from each the entries that are ready, until a round adds nothing.
        var countBefore = -1;
        while (ordered.Count > countBefore)
        {
            countBefore = ordered.Count;
            foreach (var lines in processQueues)
            {
                while (lines.TryPeek(out var next))
                {
                    if (next is GroupDeliveredEntry delivered && unsent.Contains(delivered.Message)) break;
                    if (next is GroupSentEntry sent) unsent.Remove(sent.Message);
                    ordered.Add(lines.Dequeue());
                }
            }
        }

        // Entries remain only if a message was delivered before it was sent. GroupJudge reports that.
        return [.. ordered, .. processQueues.SelectMany(lines => lines)];
    }

    /// <summary>Returns the value of a required key, which may be a string or a number, as text.</summary>
    private static string ReadText(JsonElement entry, string key)
    {
        if (!entry.TryGetProperty(key, out var value)) throw new FormatException($"lacks '{key}'");
        return ReadText(value) ?? throw new FormatException($"'{key}' is a text or a number, not {value.GetRawText()}");
    }

    private static string? ReadText(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String => value.GetString(),
        JsonValueKind.Number => value.GetRawText(),
        _ => null,
    };

    private static string ReadView(JsonElement entry)
    {
        var view = ReadText(entry, "view");
        return ulong.TryParse(view.Split('.')[0], NumberStyles.None, CultureInfo.InvariantCulture, out _)
            ? view
            : throw new FormatException($"'view' begins with its number, as 12 or \"12.n1\", not '{view}'");
    }

    private static GroupLevel ReadLevel(JsonElement entry)
    {
        if (!entry.TryGetProperty("level", out _)) return GroupLevel.Agreed;
        var word = ReadText(entry, "level");
        return Levels.TryGetValue(word, out var level)
            ? level
            : throw new FormatException($"'level' is one of {string.Join(", ", Levels.Keys)}, not '{word}'");
    }

    private static string ReadContent(JsonElement entry) =>
        entry.TryGetProperty("content", out _) ? ReadText(entry, "content") : "";

    /// <summary>Reads a list of process names; null if the key is absent.</summary>
    private static string[]? ReadProcessNames(JsonElement entry, string key)
    {
        if (!entry.TryGetProperty(key, out var value)) return null;
        if (value.ValueKind == JsonValueKind.Array)
        {
            string?[] names = [.. value.EnumerateArray().Select(ReadText)];
            if (!names.Contains(null)) return [.. names.OfType<string>()];
        }

        throw new FormatException($"'{key}' is a list of processes, not {value.GetRawText()}");
    }
}
