using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>Parses a <c>booth.conf</c>, as boothd(8) describes it. Each setting keeps its line number.</summary>
internal sealed partial class BoothFile
{
    /// <summary>The name of the pseudo ticket whose options apply to all tickets that follow it.</summary>
    private const string DefaultsTicketName = "__defaults__";

    public BoothFile(string text)
    {
        var defaults = new List<BoothSetting>();
        // An option belongs to the last ticket before it. Before the first ticket, it is global.
        var currentOptions = GlobalSettings;
        var linesWithoutComments = text.Split('\n').Select(each => each.Split('#')[0].Trim());
        foreach (var (index, line) in linesWithoutComments.Index())
        {
            if (line == "") continue;
            var parts = SettingPattern().Match(line).Groups;
            var setting = new BoothSetting(Key: parts[1].Value, Value: parts[2].Value.Trim('"'), Line: index + 1);
            if (setting.Key is "site" or "arbitrator") Members.Add(setting);
            else if (setting.Key != "ticket") currentOptions.Add(setting);
            else if (setting.Value == DefaultsTicketName) currentOptions = defaults;
            else
            {
                currentOptions = [.. defaults];
                Tickets.Add((setting, currentOptions));
            }
        }
    }

    /// <summary>The <c>site</c> and <c>arbitrator</c> settings.</summary>
    public List<BoothSetting> Members { get; } = [];

    /// <summary>
    /// The tickets. Each list of options begins with the defaults, and the last setting of a key wins.
    /// </summary>
    public List<(BoothSetting Name, List<BoothSetting> Options)> Tickets { get; } = [];

    /// <summary>The other settings before the first ticket.</summary>
    public List<BoothSetting> GlobalSettings { get; } = [];

    /// <summary>Matches <c>key = value</c>, and captures both.</summary>
    [GeneratedRegex(@"^([\w-]+)\s*=\s*(.*)")]
    private static partial Regex SettingPattern();
}

/// <summary>One line of a <c>booth.conf</c>.</summary>
/// <param name="Key">Empty if the line is no setting.</param>
internal sealed record BoothSetting(string Key, string Value, int Line);
