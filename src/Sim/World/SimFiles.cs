using System.Globalization;
using System.Text;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>A cluster file that an operator of the run has written.</summary>
/// <param name="Applied">Called whenever a node applies it, with its revision.</param>
internal sealed record SimFile(
    Payload Content, string Text, ClusterConfiguration Cluster, Action<ClusterConfiguration>? Applied)
    : ParsedFile(Content, Text, Cluster);

/// <summary>
/// The cluster files of a run. MODEL: the content of a file is its place in this list, so no YAML is written or parsed.
/// </summary>
internal sealed class SimFiles
{
    private readonly List<SimFile> _files = [];

    /// <param name="length">Of the file when it is packed; zero for a short one.</param>
    public SimFile Add(ClusterConfiguration cluster, Action<ClusterConfiguration>? applied = null, int length = 0)
    {
        var name = _files.Count.ToString("D6", CultureInfo.InvariantCulture);
        _files.Add(new SimFile(new Payload(Encoding.ASCII.GetBytes(name)), name.PadRight(length), cluster, applied));
        return _files[^1];
    }

    public SimFile? Find(Payload content) => _files.Find(file => file.Content == content);

    public SimFile? Find(string text) => _files.Find(file => file.Text == text);
}
