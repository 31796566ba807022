using System.Globalization;

namespace Ocf.Groups;

/// <summary>
/// How the replicated state keeps the events of a topic (paper 4.8.3): each is an entry of its own, with a number that
/// follows the one before. So all nodes have the same events in the same order, and a client can go on where it was.
/// </summary>
public static class StateTopic
{
    /// <summary>Between the topic and the number. No topic may contain it.</summary>
    public const char Separator = '#';

    /// <summary>What the keys of the events of a topic begin with.</summary>
    public static string PrefixOf(string topic) => topic + Separator;

    public static string KeyOf(string topic, ulong number) =>
        string.Create(CultureInfo.InvariantCulture, $"{topic}{Separator}{number:D12}");

    /// <summary>The number of the event of that key; zero if the key is not that of an event.</summary>
    public static ulong NumberOf(string key) =>
        ulong.TryParse(
            key.AsSpan(key.LastIndexOf(Separator) + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : 0;

    /// <summary>A text as a field: on one line, without quotes within, and cut between characters.</summary>
    internal static string Quote(string text, int most = StateLimits.Key)
    {
        if (text.Length > most) text = text[..(char.IsLowSurrogate(text[most]) ? most - 1 : most)] + "...";
        return $"\"{text.Replace('"', '\'').ReplaceLineEndings(" ")}\"";
    }
}
