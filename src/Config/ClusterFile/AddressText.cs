using System.Net;

namespace Ocf.Scenarios;

/// <summary>Parses and validates the addresses in a cluster file.</summary>
public static class AddressText
{
    private const int MaxHostNameLength = 253;
    private const int MaxLabelLength = 63;

    /// <summary>
    /// Parses an IP address, and returns null unless it is written in full. The .NET parser alone would read "10.1" as
    /// 10.0.0.1, and "10.0.0.010" as 10.0.0.8.
    /// </summary>
    public static IPAddress? Parse(string? text)
    {
        if (!IPAddress.TryParse(text, out var address)) return null;
        var isIPv6 = text.Contains(':');
        return isIPv6 || $"{address}" == text ? address : null;
    }

    /// <summary>
    /// Returns whether the text is an IP address or a host name. A mistyped address, such as 10.0.1, does not count as
    /// a name.
    /// </summary>
    public static bool IsHost(string text)
    {
        if (Parse(text) is not null) return true;
        if (text.Length > MaxHostNameLength || IPAddress.TryParse(text, out _)) return false;
        var labels = (text.EndsWith('.') ? text[..^1] : text).Split('.');
        if (!labels.All(IsLabel)) return false;
        // The last of several labels must not start with a digit, and a single label must not be all digits.
        var looksNumeric = labels.Length > 1 ? char.IsAsciiDigit(labels[^1][0]) : labels[0].All(char.IsAsciiDigit);
        return !looksNumeric;
    }

    private static bool IsLabel(string label) => label is { Length: <= MaxLabelLength } and [not '-', ..]
        && label.All(each => char.IsAsciiLetterOrDigit(each) || each is '-' or '_');
}
