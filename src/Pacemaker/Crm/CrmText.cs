using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>The text of <c>crm configure show</c>.</summary>
internal static partial class CrmText
{
    /// <summary>A name without a value is legal and has no effect, but may be a misspelt keyword.</summary>
    /// <exception cref="CibFault">The text has a mistake.</exception>
    public static CibText Read(string text)
    {
        CibText.Check(text);
        var configuration = CrmParser.Read(text);
        return new CibText(
            configuration,
            from pair in configuration.Descendants("nvpair")
            where (pair.Attribute("value") ?? pair.Attribute("id-ref")) is null
            let word = CibWord.Of(pair)
            select new ImportRemark("", word.Line, $"{word.Shown} has no value, so it has no effect")
            {
                Impact = ImportImpact.Operation,
            });
    }

    public static bool IsMeant(string text) => new CrmLexer(text).Commands.Any(line => Statement().IsMatch(line));

    [GeneratedRegex(
        @"^(node|primitive|rsc_template|group|clone|ms|bundle|location|colocation|order|property|rsc_defaults"
        + @"|op_defaults|fencing_topology|xml)\s+[^\s:{]")]
    private static partial Regex Statement();
}
