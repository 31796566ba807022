using System.Globalization;
using System.Text;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// The file <c>cluster.yaml.revision</c>, which holds what must survive the loss of the data directory. It has two
/// optional parts: a copy of the last revision, and the <i>evidence</i> that a cluster exists. The evidence is the
/// cluster's id and generation, and keeps a node without data from founding another cluster. Both parts share one file,
/// so that an operator who starts a cluster afresh has only this file and the data directory to delete.
/// </summary>
internal sealed class RevisionFile(string clusterFile)
{
    private const string Prefix = "cluster ";

    /// <summary>
    /// Stands for an unreadable cluster id. The presence of the line is enough evidence that a cluster was founded.
    /// </summary>
    private const ulong UnknownClusterId = ulong.MaxValue;

    /// <summary>The cluster's id and generation, or the default value if the file has none.</summary>
    public Evidence Evidence => Read().Evidence;

    /// <summary>The copy of the last revision, or empty if the file has none.</summary>
    public string Revision => Read().Revision;

    private string Location => ConfigurationFiles.ResolvePath(clusterFile) + ".revision";

    /// <returns>The id, or zero if the text is not a hexadecimal id.</returns>
    public static ulong ParseId(string text) =>
        ulong.TryParse(text, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var id) ? id : 0;

    public void Write(Evidence evidence) => Write(evidence, Revision);

    public void WriteRevision(string revision)
    {
        // Skip an unchanged revision, because a failing export is retried every few seconds.
        if (Read().Revision != revision) Write(Evidence, revision);
    }

    /// <summary>
    /// Parses the file: an optional line "cluster ID GENERATION" with hexadecimal numbers, and then the revision.
    /// </summary>
    private (Evidence Evidence, string Revision) Read()
    {
        var content = File.Exists(clusterFile) && File.Exists(Location) ? File.ReadAllText(Location) : "";
        if (!content.StartsWith(Prefix, StringComparison.Ordinal)) return (default, content);
        var lines = content[Prefix.Length..].Split('\n', 2);
        var numbers = Array.ConvertAll(lines[0].Split(' '), ParseId);
        var clusterId = numbers[0] == 0 ? UnknownClusterId : numbers[0];
        var evidence = new Evidence(clusterId, numbers.ElementAtOrDefault(1));
        return (evidence, lines.ElementAtOrDefault(1) ?? "");
    }

    private void Write(Evidence evidence, string revision)
    {
        var line = evidence == default ? "" : $"{Prefix}{evidence.Cluster:x16} {evidence.Generation:x}\n";
        DurableFile.Replace(Location, Encoding.UTF8.GetBytes(line + revision));
    }
}
