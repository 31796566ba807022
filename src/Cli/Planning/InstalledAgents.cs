using System.Diagnostics;
using System.Xml;
using System.Xml.Linq;
using Ocf.Pacemaker;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>Asks the resource agents of this machine what they say of themselves.</summary>
internal sealed class InstalledAgents : IDoctorTools
{
    private const int Patience = 5_000;

    private readonly Dictionary<string, XElement?> _known = new(StringComparer.Ordinal);

    private static string Root => AgentHost.UsualRoot;

    public string? Nearest(string word, IEnumerable<string> known) => Spelling.Nearest(word, known);

    public XElement? MetadataOf(string provider, string type)
    {
        var path = Path.Combine(Root, "resource.d", provider, type);
        if (!_known.TryGetValue(path, out var metadata)) _known[path] = metadata = File.Exists(path) ? Ask(path) : null;
        return metadata;
    }

    private static XElement? Ask(string path)
    {
        try
        {
            using var agent = Process.Start(new ProcessStartInfo(path, "meta-data")
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                RedirectStandardInput = true,
                Environment = { ["OCF_ROOT"] = Root },
            });
            if (agent is null) return null;
            agent.StandardInput.Close();
            agent.ErrorDataReceived += (_, _) => { };
            agent.BeginErrorReadLine();
            var text = agent.StandardOutput.ReadToEndAsync();
            if (!text.Wait(Patience)) agent.Kill(true);
            using var reader = XmlReader.Create(
                new StringReader(text.Result), new XmlReaderSettings { DtdProcessing = DtdProcessing.Ignore });
            return XElement.Load(reader);
        }
        catch (Exception fault) when (fault is XmlException or System.ComponentModel.Win32Exception)
        {
            // An agent that cannot speak of itself says nothing about the configuration.
            return null;
        }
    }
}
