using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>Parses a <c>booth.conf</c>, as boothd(8) describes it. Each setting keeps its line number.</summary>
internal sealed partial class BoothFile
{
    private const string Defaults = "__defaults__";

    public BoothFile(string text)
    {
        var defaults = new List<BoothSetting>();
        var current = Others;
        foreach (var (index, line) in text.Split('\n').Select(each => each.Split('#')[0].Trim()).Index())
        {
            if (line == "") continue;
            var parts = Setting().Match(line).Groups;
            var setting = new BoothSetting(parts[1].Value, parts[2].Value.Trim('"'), index + 1);
            if (setting.Key is "site" or "arbitrator") Members.Add(setting);
            else if (setting.Key != "ticket") current.Add(setting);
            else if (setting.Value == Defaults) current = defaults;
            else Tickets.Add((setting, current = [.. defaults]));
        }
    }

    public List<BoothSetting> Members { get; } = [];

    /// <summary>
    /// The tickets. Each list of options begins with the defaults, and the last setting of a key wins.
    /// </summary>
    public List<(BoothSetting Name, List<BoothSetting> Options)> Tickets { get; } = [];

    public List<BoothSetting> Others { get; } = [];

    [GeneratedRegex(@"^([\w-]+)\s*=\s*(.*)")]
    private static partial Regex Setting();
}

/// <summary>One line of a <c>booth.conf</c>.</summary>
/// <param name="Key">Empty if the line is no setting.</param>
internal sealed record BoothSetting(string Key, string Value, int Line);
