using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Reads a scenario whose <c>cluster</c> is the path of a cluster file. The cluster replaces the path within its line,
/// so that the scenario keeps its line numbers and a trace of it needs no second file.
/// </summary>
internal static class NamedCluster
{
    /// <returns>The scenario, or null after errors were reported.</returns>
    public static Scenario? Read(YamlScalar name, ValueReader values, Testbed? testbed)
    {
        var scenarioFile = values.Source.FileName;
        var path = Path.Combine(Path.GetDirectoryName(scenarioFile) ?? "", name.Value);
        if (ReadCluster(path, name.Place, values, testbed ?? StandardTestbed.Testbed) is not { } cluster) return null;
        if (Replace(values.Source, name, Flow(cluster)) is not { } text)
        {
            values.Diagnostics.Error(name.Place, Codes.BadCluster, "write the path of the cluster file in one line");
            return null;
        }

        var read = ScenarioReader.Read(text, scenarioFile, testbed);
        // Warnings about the cluster were already reported, with their positions in the cluster file.
        values.Diagnostics.Include(
            read.Diagnostics.Where(each => each.Severity == Severity.Error || each.Line != name.Place.Line));
        return read.Value is { } scenario ? scenario with { Naming = (values.Source.Text, path) } : null;
    }

    private static YamlMapping? ReadCluster(string path, Place place, ValueReader values, Testbed testbed)
    {
        // One extra byte lets the reader detect a file that is too long.
        var bytes = new byte[SourceText.MaxBytes + 1];
        int length;
        try
        {
            using var stream = File.OpenRead(path);
            length = stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            values.Diagnostics.Error(
                place, Codes.BadCluster,
                $"'cluster' is a mapping, or the path of a cluster file from the scenario's folder: {fault.Message}");
            return null;
        }

        var read = FileReader.Read(bytes.AsSpan(0, length), path, (root, inner) => Check(root, inner, testbed));
        values.Diagnostics.Include(read.Diagnostics);
        return read.Value;
    }

    private static YamlMapping? Check(YamlNode root, ValueReader values, Testbed testbed)
    {
        if (values.Mapping(root, "the file") is not { } file) return null;
        var parts = new ClusterReader(values, testbed.Components).Read(file, "cluster", addressesNeeded: false);
        // Mask secrets: traces contain the cluster, and build servers publish them. No simulated agent needs a secret.
        return parts is null ? null : ClusterList.WithParameters(file.Mapping, WithoutSecret);
    }

    private static string WithoutSecret(string name, string value) =>
        Secrets.IsSuspect(name) ? Secrets.Masked : Secrets.Mask(value);

    /// <returns>
    /// The scenario's text with the path replaced by the cluster, or null if the path does not appear literally on one
    /// line.
    /// </returns>
    private static string? Replace(SourceText source, YamlScalar name, string cluster)
    {
        var lines = source.Text.Split('\n');
        var line = lines.ElementAtOrDefault(name.Place.Line - 1) ?? "";
        var start = name.Place.Column - 1;
        var quoteLength = name.IsPlain ? 0 : 2;
        var end = start + name.Value.Length + quoteLength;
        if (end > line.Length || line[start..end].Trim('"', '\'') != name.Value) return null;
        lines[name.Place.Line - 1] = line[..start] + cluster + line[end..];
        return string.Join('\n', lines);
    }

    /// <summary>Formats a YAML node on one line, in flow style.</summary>
    private static string Flow(YamlNode node) => node switch
    {
        YamlMapping mapping => $"{{{string.Join(", ", mapping.Entries.Select(Flow))}}}",
        YamlSequence list => $"[{string.Join(", ", list.Items.Select(Flow))}]",
        YamlScalar { IsNull: false } scalar => YamlWriter.FormatScalar(scalar),
        _ => "null",
    };

    private static string Flow(YamlEntry entry) => $"{YamlWriter.FormatScalar(entry.Key)}: {Flow(entry.Value)}";
}
