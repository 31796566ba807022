using System.Globalization;

namespace Ocf.Groups;

/// <summary>
/// Defines the keys under which the replicated state stores the events of a topic (paper 4.8.3). Each event is a
/// separate entry with a consecutive number, so all nodes have the same events in the same order, and a client can
/// resume where it stopped.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class StateTopic
{
    /// <summary>The separator between the topic and the number. No topic may contain it.</summary>
    public const char Separator = '#';

    /// <summary>Returns the common prefix of the keys of a topic's events.</summary>
    public static string PrefixOf(string topic) => topic + Separator;

    /// <summary>Returns an event's key. The number is padded to twelve digits, so that keys sort by number.</summary>
    public static string KeyOf(string topic, ulong number) =>
        string.Create(CultureInfo.InvariantCulture, $"{topic}{Separator}{number:D12}");

    /// <summary>Returns the event number at the end of a key; zero if the key does not end in a number.</summary>
    public static ulong NumberOf(string key) =>
        ulong.TryParse(
            key.AsSpan(key.LastIndexOf(Separator) + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : 0;

    /// <summary>
    /// Quotes a text as a field of an event: on one line, without inner double quotes, and truncated at a character
    /// boundary.
    /// </summary>
    internal static string Quote(string text, int maxLength = StateLimits.Key)
    {
        if (text.Length > maxLength)
        {
            var end = char.IsLowSurrogate(text[maxLength]) ? maxLength - 1 : maxLength;
            text = text[..end] + "...";
        }

        return $"\"{text.Replace('"', '\'').ReplaceLineEndings(" ")}\"";
    }
}
