using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>The services that the checks of a configuration (<c>ocf doctor</c>) need besides its files.</summary>
public interface IDoctorTools
{
    /// <summary>Returns the meta-data of an OCF agent, or null if the agent is not installed here.</summary>
    XElement? MetadataOf(string provider, string type);

    /// <summary>Returns the known word that is closest to a misspelt one, or null if none is close.</summary>
    string? Nearest(string word, IEnumerable<string> known);
}
