using System.Globalization;
using Ocf.Events;
using Ocf.Groups;

namespace Ocf.Cli;

/// <summary>An entry of the fencing history, as it is kept: only its time is written for people.</summary>
internal static class FenceHistoryLine
{
    /// <summary>What the keys of the entries begin with.</summary>
    public static string Prefix => StateTopic.PrefixOf(Topics.Fencing);

    private const string Time = "at=";

    public static string Of(string entry)
    {
        if (entry.Split(' ', 2) is not [var at, var rest] || !at.StartsWith(Time, StringComparison.Ordinal)
            || !long.TryParse(at.AsSpan(Time.Length), CultureInfo.InvariantCulture, out var milliseconds))
            return entry;
        var time = milliseconds == 0
            ? "(time unknown)     "
            : DateTimeOffset.FromUnixTimeMilliseconds(milliseconds).ToString("u", CultureInfo.InvariantCulture);
        return $"{time} {rest}";
    }
}
