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
}
