using System.Xml;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>A mistake in the configuration of a cluster: where it is, what is wrong, and what would be right.</summary>
/// <param name="File">The file, as the caller has named it.</param>
/// <param name="Kind">The kind of mistake, such as <c>unknown-resource</c>.</param>
/// <param name="IsError">
/// True if part of the configuration cannot work. False for a warning: the configuration works for now, but will fail
/// when the affected part is needed.
/// </param>
/// <param name="Cure">The remedy: what to change.</param>
public sealed record Finding(
    string File, int Line, int Column, string Kind, bool IsError, string Problem, string Cure)
{
    internal static Finding Error(XObject place, string problem, string remedy) =>
        Create(place, isError: true, problem, remedy);

    internal static Finding Warning(XObject place, string problem, string remedy) =>
        Create(place, isError: false, problem, remedy);

    private static Finding Create(XObject place, bool isError, string problem, string remedy)
    {
        IXmlLineInfo lineInfo = place;
        // The XML reader gives the position of an element's name, one column after the opening bracket.
        var column = lineInfo.LinePosition - (place is XElement ? 1 : 0);
        // ClusterDoctor, which runs the checks, fills in File and Kind.
        return new Finding(File: "", lineInfo.LineNumber, column, Kind: "", isError, problem, remedy);
    }
}
