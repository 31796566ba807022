using System.Xml;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>A mistake in the configuration of a cluster: where it is, what is wrong, and what would be right.</summary>
/// <param name="File">The file, as the caller has named it.</param>
/// <param name="Kind">The kind of mistake, such as <c>unknown-resource</c>.</param>
/// <param name="IsError">Part of the configuration cannot work. Otherwise it works, until the day it is needed.</param>
public sealed record Finding(
    string File, int Line, int Column, string Kind, bool IsError, string Problem, string Cure)
{
    internal static Finding Error(XObject place, string problem, string remedy) => At(place, true, problem, remedy);

    internal static Finding Warning(XObject place, string problem, string remedy) => At(place, false, problem, remedy);

    private static Finding At(XObject place, bool isError, string problem, string remedy)
    {
        IXmlLineInfo line = place;
        // The place of an element is that of its name, behind the bracket.
        var column = line.LinePosition - (place is XElement ? 1 : 0);
        return new Finding("", line.LineNumber, column, "", isError, problem, remedy);
    }
}
