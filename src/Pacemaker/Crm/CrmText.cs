using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Reads the output of <c>crm configure show</c>, or a <see cref="CrmScript"/>, into a CIB configuration with remarks.
/// </summary>
internal static partial class CrmText
{
    private const string AdvisedOperations = "this resource is assumed to have no monitor, but some releases of crmsh "
        + "add the one that its agent advises; 'crm configure show' has the real operations";

    /// <exception cref="CibFault">The text has a mistake.</exception>
    public static CibText Read(string text, CorosyncFile? corosync)
    {
        CibText.Check(text);
        var parser = new CrmParser();
        var remarks = new List<ImportRemark>();
        var script = new CrmScript(parser, remarks);
        if (CrmScript.Recognizes(text)) script.Read(text);
        else foreach (var words in new CrmLexer(text).Read()) parser.Apply(words);
        var configuration = parser.Configuration;
        // A text that lists no cluster nodes is only a fragment of a configuration.
        var isPart = configuration.Part("nodes").Elements().All(node => node.Text("type") == "remote");
        if (isPart && corosync?.Nodes.Any() != true)
            remarks.AddRange(AssumedNodes.AddTo(configuration, corosync: null));
        CrmLinker.Link(configuration);
        // A name without a value is legal and has no effect, but may be a misspelt keyword.
        remarks.AddRange(
            from pair in configuration.Descendants("nvpair")
            where (pair.Attribute("value") ?? pair.Attribute("id-ref")) is null
            let word = CibWord.Of(pair)
            select new ImportRemark(File: "", word.Line, $"{word.Shown} has no value, so it has no effect")
            {
                Impact = ImportImpact.Operation,
            });
        // Only a crm command may have added a monitor that the text does not show.
        var unwatched = CrmScript.HasCommand(text) ? WithoutMonitor(configuration) : [];
        remarks.AddRange(unwatched.Select(word => new ImportRemark(File: "", word.Line, AdvisedOperations)
        {
            Impact = ImportImpact.Operation, IsAssumption = true,
        }));
        return new CibText(configuration, remarks)
        {
            IsPart = isPart, HasLeftOut = script.HasLeftOut,
            SkippedChecks = [.. unwatched.Select(word => (word, NoMonitor.Check.Kind))],
        };
    }

    private static List<CibWord> WithoutMonitor(XElement configuration) =>
    [
        .. from primitive in configuration.Descendants("primitive")
           where primitive.Text("class") != "stonith" && primitive.Text("template") == ""
               && !primitive.Descendants("op").Any(each => each.Text("name") == "monitor")
           select CibWord.Of(primitive),
    ];

    /// <summary>Whether any line of the text begins a statement of the crm shell.</summary>
    public static bool Recognizes(string text) => new CrmLexer(text).Commands.Any(IsStatement);

    public static bool IsStatement(string line) => Statement().IsMatch(line);

    [GeneratedRegex(
        @"^(node|primitive|rsc_template|group|clone|ms|bundle|location|colocation|order|property|rsc_defaults"
        + @"|op_defaults|fencing_topology|xml)\s+[^\s:{]")]
    private static partial Regex Statement();
}
