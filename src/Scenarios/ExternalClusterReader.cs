using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Reads a scenario whose <c>cluster</c> is the path of a cluster file. The cluster replaces the path within its line,
/// so that the scenario keeps its line numbers and a trace of it needs no second file.
/// </summary>
internal static class ExternalClusterReader
{
    /// <returns>The scenario, or null after errors were reported.</returns>
    public static Scenario? Read(YamlScalar pathNode, ValueReader values, Testbed? testbed)
    {
        var scenarioFile = values.Source.FileName;
        var path = Path.Combine(Path.GetDirectoryName(scenarioFile) ?? "", pathNode.Value);
        if (ReadCluster(path, pathNode.Place, values, testbed ?? StandardTestbed.Testbed) is not { } cluster)
            return null;
        if (InlineCluster(values.Source, pathNode, FormatFlow(cluster)) is not { } text)
        {
            values.Diagnostics
                .Error(pathNode.Place, Codes.BadCluster, "write the path of the cluster file in one line");
            return null;
        }

        var result = ScenarioReader.Read(text, scenarioFile, testbed);
        // Warnings about the cluster were already reported, with their positions in the cluster file.
        values.Diagnostics.Include(
            result.Diagnostics.Where(each => each.Severity == Severity.Error || each.Line != pathNode.Place.Line));
        return result.Value is { } scenario
            ? scenario with { ExternalClusterSource = (values.Source.Text, path) }
            : null;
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
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            values.Diagnostics.Error(
                place, Codes.BadCluster,
                $"'cluster' is a mapping, or the path of a cluster file from the scenario's folder: "
                + $"{exception.Message}");
            return null;
        }

        var result = FileReader.Read(
            bytes.AsSpan(0, length), path, (root, clusterValues) => ValidateAndMask(root, clusterValues, testbed));
        values.Diagnostics.Include(result.Diagnostics);
        return result.Value;
    }

    private static YamlMapping? ValidateAndMask(YamlNode root, ValueReader values, Testbed testbed)
    {
        if (values.Mapping(root, "the file") is not { } file) return null;
        var parts = new ClusterReader(values, testbed.Components).Read(file, "cluster", isRealCluster: false);
        // Mask secrets: traces contain the cluster, and build servers publish them. No simulated agent needs a secret.
        return parts is null ? null : ClusterList.WithParameters(file.Mapping, MaskSecret);
    }

    private static string MaskSecret(string name, string value) =>
        Secrets.IsSuspectName(name) ? Secrets.MaskText : Secrets.Mask(value);

    /// <returns>
    /// The scenario's text with the path replaced by the cluster, or null if the path does not appear literally on one
    /// line.
    /// </returns>
    private static string? InlineCluster(SourceText source, YamlScalar pathNode, string cluster)
    {
        var lines = source.Text.Split('\n');
        var line = lines.ElementAtOrDefault(pathNode.Place.Line - 1) ?? "";
        var start = pathNode.Place.Column - 1;
        var quoteLength = pathNode.IsPlain ? 0 : 2;
        var end = start + pathNode.Value.Length + quoteLength;
        if (end > line.Length || line[start..end].Trim('"', '\'') != pathNode.Value) return null;
        lines[pathNode.Place.Line - 1] = line[..start] + cluster + line[end..];
        return string.Join('\n', lines);
    }

    /// <summary>Formats a YAML node on one line, in flow style.</summary>
    private static string FormatFlow(YamlNode node) => node switch
    {
        YamlMapping mapping => $"{{{string.Join(", ", mapping.Entries.Select(FormatFlow))}}}",
        YamlSequence list => $"[{string.Join(", ", list.Items.Select(FormatFlow))}]",
        YamlScalar { IsNull: false } scalar => YamlWriter.FormatScalar(scalar),
        _ => "null",
    };

    private static string FormatFlow(YamlEntry entry) =>
        $"{YamlWriter.FormatScalar(entry.Key)}: {FormatFlow(entry.Value)}";
}
