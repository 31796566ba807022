using System.Globalization;
using System.Text;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// The file <c>cluster.yaml.revision</c>, which has what must outlive the data directory: the id of the cluster, so
/// that a node which has lost its data founds no empty one, and a copy of the last revision. Either may be absent. One
/// file has both, because deleting it with the data directory is how an operator starts a cluster afresh.
/// </summary>
internal sealed class RevisionFile(string clusterFile)
{
    private const string Prefix = "cluster ";

    /// <summary>Stands for an id that cannot be read. Its line is evidence enough.</summary>
    private const ulong Unknown = ulong.MaxValue;

    /// <summary>Zero if it has none.</summary>
    public ulong ClusterId => Read().Id;

    /// <summary>Empty if it has none.</summary>
    public string Revision => Read().Revision;

    private string Location => ConfigurationFiles.TargetOf(clusterFile) + ".revision";

    /// <returns>Zero if it is no id.</returns>
    public static ulong ParseId(string text) =>
        ulong.TryParse(text, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var id) ? id : 0;

    public void WriteClusterId(ulong id) => Write(id, Revision);

    public void WriteRevision(string revision) => Write(ClusterId, revision);

    private (ulong Id, string Revision) Read()
    {
        var content = File.Exists(clusterFile) && File.Exists(Location) ? File.ReadAllText(Location) : "";
        if (!content.StartsWith(Prefix, StringComparison.Ordinal)) return (0, content);
        var lines = content[Prefix.Length..].Split('\n', 2);
        return (ParseId(lines[0]) is not 0 and var id ? id : Unknown, lines.ElementAtOrDefault(1) ?? "");
    }

    private void Write(ulong id, string revision) => DurableFile.Replace(
        Location, Encoding.UTF8.GetBytes((id == 0 ? "" : $"{Prefix}{ClusterIdentity.TextOf(id)}\n") + revision));
}
