using System.Xml;
using System.Xml.Linq;
using Ocf.Pacemaker;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>Reads and caches the metadata of the resource agents that are installed on this machine.</summary>
internal sealed class InstalledAgents : IDoctorTools
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, XElement?> _metadataByPath = new(StringComparer.Ordinal);

    private static string Root => AgentHost.StandardRoot;

    public string? Nearest(string word, IEnumerable<string> known) => Spelling.Nearest(word, known);

    public XElement? MetadataOf(string provider, string type)
    {
        // The names come from a file that may be untrusted. A path in them could run an arbitrary program.
        var isHiddenOrEmpty = provider is "" or ['.', ..];
        if (isHiddenOrEmpty || $"{provider}{type}".AsSpan().ContainsAny('/', '\\')) return null;
        var path = Path.Combine(Root, "resource.d", provider, type);
        if (_metadataByPath.TryGetValue(path, out var metadata)) return metadata;
        if (new AgentName(provider, type).IsBuiltIn)
            metadata = QueryMetadata(AgentCommands.Program, AgentName.BuiltInArgument);
        else metadata = File.Exists(path) ? QueryMetadata(path) : null;
        _metadataByPath[path] = metadata;
        return metadata;
    }

    /// <summary>Runs an agent's <c>meta-data</c> action and parses its output. Returns null if that fails.</summary>
    private static XElement? QueryMetadata(string path, params string[] leadingArguments)
    {
        using var children = new ChildRunner();
        try
        {
            var environment = Launch.ForCommand([path], ("OCF_ROOT", Root)).Environment;
            var agent = new ChildSpec(
                path, [.. leadingArguments, "meta-data"], environment, Input: "", Timeout, IsUrgent: false);
            var text = children.RunAsync(agent with { MaxOutput = AgentHost.MaxMetaDataBytes }).Result.Output;
            using var reader = XmlReader.Create(
                new StringReader(text), new XmlReaderSettings { DtdProcessing = DtdProcessing.Ignore });
            return PlainText.Clean(XElement.Load(reader));
        }
        catch (Exception fault) when (fault is XmlException or IOException)
        {
            // An agent that returns no valid metadata is no evidence that the configuration is wrong.
            return null;
        }
    }
}
