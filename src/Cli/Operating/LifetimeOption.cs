using System.CommandLine;
using System.Xml;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// The option that sets how long a move or a ban lasts. It accepts the time format of cluster files, or ISO 8601 as
/// <c>pcs</c> does.
/// </summary>
internal static class LifetimeOption
{
    public static Option<TimeSpan> Create() => new("--lifetime")
    {
        Description = "End it by itself after this time, such as 90s, 2h or PT2H",
        HelpName = "TIME",
        CustomParser = result =>
        {
            var text = result.Tokens[0].Value;
            var time = Read(text);
            if (time < TimeSpan.FromSeconds(1) || time > TimeText.Max)
                result.AddError($"--lifetime needs a time from 1s to 1000d, such as 90s, 2h or PT2H, not '{text}'");
            return time;
        },
    };

    /// <summary>Parses a duration. Returns zero if the text is invalid.</summary>
    public static TimeSpan Read(string text)
    {
        var clusterFormatError = TimeText.Read(text, out var time);
        if (clusterFormatError is null) return time;
        try
        {
            // XmlConvert parses the durations of ISO 8601, such as PT2H.
            return XmlConvert.ToTimeSpan(text);
        }
        catch (Exception fault) when (fault is FormatException or OverflowException)
        {
            return TimeSpan.Zero;
        }
    }
}
