using System.Xml.Linq;
using Ocf.Cli;
using Ocf.Pacemaker;

namespace Ocf.TestbedCli;

/// <summary>
/// Doctor tools that find no agent metadata. A rehearsal must not run any program that its files name, and must give
/// the same report on every machine.
/// </summary>
internal sealed class NoAgents : IDoctorTools
{
    public XElement? MetadataOf(string provider, string type) => null;

    public string? Nearest(string word, IEnumerable<string> known) => Spelling.Nearest(word, known);
}
