using System.Net;

namespace Ocf.Scenarios;

/// <summary>An IP address as a cluster file has it.</summary>
public static class AddressText
{
    /// <summary>
    /// Null unless the address is written in full. The parser of .NET takes "10.1" for 10.0.0.1, and "10.0.0.010" for
    /// 10.0.0.8.
    /// </summary>
    public static IPAddress? Parse(string? text) =>
        IPAddress.TryParse(text, out var address) && (text.Contains(':') || $"{address}" == text) ? address : null;

    /// <summary>Whether it is an IP address or a host name. A mistyped address, such as 10.0.1, is no name.</summary>
    public static bool IsHost(string text) => Parse(text) is not null
        || (text.Length <= 253 && !IPAddress.TryParse(text, out _)
            && (text.EndsWith('.') ? text[..^1] : text).Split('.') is var labels
            && labels.All(IsLabel) && !(labels.Length > 1 ? labels[^1][..1] : labels[0]).All(char.IsAsciiDigit));

    private static bool IsLabel(string label) => label is { Length: <= 63 } and [not '-', ..]
        && label.All(each => char.IsAsciiLetterOrDigit(each) || each is '-' or '_');
}
