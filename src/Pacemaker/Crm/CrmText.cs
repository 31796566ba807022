using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Reads the output of <c>crm configure show</c>, or a <see cref="CrmScript"/>, into a CIB configuration with remarks.
/// </summary>
internal static partial class CrmText
{
    private const string AssumedNoMonitorMessage =
        "this resource is assumed to have no monitor, but some releases of crmsh "
            + "add the one that its agent advises; 'crm configure show' has the real operations";

    /// <exception cref="CibFault">The text has a mistake.</exception>
    public static CibText Read(string text, CorosyncFile? corosync)
    {
        CibText.Validate(text);
        var parser = new CrmParser();
        var remarks = new List<ImportRemark>();
        var script = new CrmScript(parser, remarks);
        if (CrmScript.Recognizes(text))
        {
            script.Read(text);
        }
        else
        {
            foreach (var words in new CrmLexer(text).ReadStatements()) parser.Apply(words);
        }

        var configuration = parser.Configuration;

        // A text that lists no cluster nodes is only a fragment of a configuration. Unless corosync.conf supplies the
        // nodes, some are assumed.
        var isFragment =
            configuration.GetOrAddChild("nodes").Elements().All(node => node.AttributeText("type") == "remote");
        var needsAssumedNodes = isFragment && (corosync is null || !corosync.Nodes.Any());
        if (needsAssumedNodes) remarks.AddRange(AssumedNodes.AddTo(configuration, corosync: null));
        CrmLinker.Link(configuration);
        // A name without a value is legal and has no effect, but may be a misspelt keyword.
        remarks.AddRange(
            from pair in configuration.Descendants("nvpair")
            where (pair.Attribute("value") ?? pair.Attribute("id-ref")) is null
            let word = CibWord.FindSourceWord(pair)
            select new ImportRemark(File: "", word.Line, $"{word.DisplayText} has no value, so it has no effect")
            {
                Impact = ImportImpact.Operation,
            });

        // If the text calls crm, that call may have added a default monitor which the text does not show. So a missing
        // monitor is reported as an assumption, and the usual check for it is skipped (SkippedChecks below).
        var primitivesWithoutMonitor =
            CrmScript.ContainsCrmCall(text) ? FindPrimitivesWithoutMonitor(configuration) : [];
        remarks.AddRange(
            primitivesWithoutMonitor.Select(word => new ImportRemark(File: "", word.Line, AssumedNoMonitorMessage)
            {
                Impact = ImportImpact.Operation, IsAssumption = true,
            }));
        return new CibText(configuration, remarks)
        {
            IsPartial = isFragment, HasSkippedCommands = script.HasSkippedCommands,
            SkippedChecks = [.. primitivesWithoutMonitor.Select(word => (word, NoMonitor.Check.Kind))],
        };
    }

    private static List<CibWord> FindPrimitivesWithoutMonitor(XElement configuration) =>
    [
        // Fence devices are skipped. So is a primitive with a template, which may inherit a monitor from it.
        .. from primitive in configuration.Descendants("primitive")
           where primitive.AttributeText("class") != "stonith" && primitive.AttributeText("template") == ""
               && !primitive.Descendants("op").Any(each => each.AttributeText("name") == "monitor")
           select CibWord.FindSourceWord(primitive),
    ];

    /// <summary>Whether any line of the text begins a statement of the crm shell.</summary>
    public static bool Recognizes(string text) => new CrmLexer(text).LinesWithoutPrompts.Any(IsStatement);

    public static bool IsStatement(string line) => StatementStartPattern().IsMatch(line);

    /// <summary>Matches the keyword of a statement, followed by an argument.</summary>
    [GeneratedRegex(
        @"^(node|primitive|rsc_template|group|clone|ms|bundle|location|colocation|order|property|rsc_defaults"
        + @"|op_defaults|fencing_topology|xml)\s+[^\s:{]")]
    private static partial Regex StatementStartPattern();
}
