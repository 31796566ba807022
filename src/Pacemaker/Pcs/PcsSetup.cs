using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Collects the settings for Corosync, SBD and Booth from pcs commands or output, and generates their configuration
/// files.
/// </summary>
/// <remarks>
/// An <see cref="ImpliedFile"/> is a file that pcs would write. A <see cref="CibWord"/> is a word of the input, often a
/// <c>NAME=VALUE</c> pair, with its position. Each generated line remembers a word, so that errors point to the input.
/// </remarks>
internal sealed class PcsSetup
{
    private readonly List<(string Section, CibWord Pair)> _settings = [];

    /// <summary>The nodes that the input lists, each with its addresses.</summary>
    public Dictionary<string, List<string>> Nodes { get; } = new(StringComparer.Ordinal);

    public ImpliedFile Sbd { get; } = new();

    public ImpliedFile Booth { get; } = new();

    public bool HasDisklessSbd { get; set; }

    /// <summary>Stores settings. A pair replaces one of the same name, and an empty value removes it.</summary>
    /// <param name="section">A section of <c>corosync.conf</c>.</param>
    public void Set(string section, params IEnumerable<CibWord> pairs)
    {
        foreach (var pair in pairs)
        {
            _settings.RemoveAll(each => each.Section == section && each.Pair.Name == pair.Name);
            if (pair.Value != "") _settings.Add((section, pair));
        }
    }

    /// <summary>
    /// Generates <c>corosync.conf</c> for the CIB's node elements <paramref name="members"/>. The file is empty if the
    /// input has no Corosync settings.
    /// </summary>
    public ImpliedFile BuildCorosyncFile(IEnumerable<XElement> members)
    {
        var file = new ImpliedFile();
        var nodes = members.Select(CibWord.FindSourceWord).ToList();
        if (_settings is not [var (_, firstSetting), ..]) return file;
        // pcs adds auto_tie_breaker and two_node by itself, and does not print two_node. These added settings have no
        // word in the input, so they borrow the position of the first setting. The section "device" is a quorum device.
        var hasTieBreaker =
            _settings.Exists(each => each.Section == "device" || each.Pair.Text == "auto_tie_breaker=1");
        if (!hasTieBreaker)
        {
            if (HasDisklessSbd && nodes.Count % 2 == 0) Set("quorum", firstSetting.WithText("auto_tie_breaker=1"));
            else if (nodes.Count == 2) Set("quorum", firstSetting.WithText("two_node=1"));
        }

        foreach (var section in _settings.GroupBy(each => each.Section, each => each.Pair))
            WriteSection(section.Key, [.. section]);
        foreach (var (index, node) in nodes.Index())
        {
            var nodeSettings =
                Nodes.GetValueOrDefault(node.Text, []).Select((address, ring) => $"ring{ring}_addr={address}");
            // Only a setup command gives addresses, and only its order of nodes implies their ids. A list of nodes that
            // pcs has printed is sorted by name instead.
            if (nodeSettings.Any()) nodeSettings = nodeSettings.Append($"nodeid={index + 1}");
            WriteSection("node", [.. nodeSettings.Prepend($"name={node.Text}").Select(node.WithText)]);
        }

        return file;

        void WriteSection(string section, List<CibWord> pairs)
        {
            file.Add(pairs[0], section + " {");
            foreach (var pair in pairs) file.Add(pair, $"{pair.Name}: {pair.Value}");
            file.Add(pairs[0], "}");
        }
    }
}
