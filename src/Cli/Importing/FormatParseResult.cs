using System.Text.RegularExpressions;
using System.Xml;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>The result of reading a text in one format, by which <see cref="InputFormat"/> compares formats.</summary>
/// <param name="IsParsed">Whether the reader found no mistake, and found something that configures a cluster.</param>
/// <param name="ResourceCount">
/// How many resources the reader found or, after a mistake, how many the text seems to define. The readers of scripts
/// accept almost any text, so without this count one stray command would beat a whole configuration with a typo.
/// </param>
internal readonly partial record struct FormatParseResult(bool IsParsed, int ResourceCount)
{
    /// <summary>Top-level keys, any one of which identifies a YAML text as a cluster file or a scenario.</summary>
    private static readonly string[] YamlKeys = ["key-file", "nodes", "cluster", "ocf", "steps"];

    /// <summary>
    /// The root elements that identify a text as XML. Others do not count, because a guide in Markdown may begin with a
    /// tag too.
    /// </summary>
    private static readonly string[] XmlRoots =
        ["cib", "configuration", "crm_mon", "pacemaker-result", "cluster", "html"];

    public static bool HasKnownXmlRoot(string text)
    {
        try
        {
            var settings = new XmlReaderSettings { DtdProcessing = DtdProcessing.Ignore };
            using var reader = XmlReader.Create(new StringReader(text), settings);
            return reader.MoveToContent() == XmlNodeType.Element && XmlRoots.Contains(reader.Name);
        }
        catch (XmlException)
        {
            return false;
        }
    }

    /// <summary>
    /// Whether the text has a <c>primitive</c> statement, with which the crm shell defines a resource.
    /// </summary>
    public static bool HasPrimitive(string text) => CrmResource().IsMatch(text);

    /// <summary>Returns the result for a text that is not well-formed XML.</summary>
    public static FormatParseResult ForBrokenXml(string text) => new(IsParsed: false, XmlResource().Count(text));

    public static FormatParseResult ParseAsYaml(string text)
    {
        var source = new SourceText(fileName: "", text);
        var isParsed = YamlTree.Read(source, new Diagnostics(source)) is YamlMapping file
            && YamlKeys.Any(key => file.Find(key) is not null);
        return new(isParsed, YamlResource().Count(text));
    }

    public static FormatParseResult ParseAsPcsConfig(string text) =>
        ParseWithConverter(text, PcsConfig.Read, PcsConfigResource());

    public static FormatParseResult ParseAsPcsScript(string text) =>
        ParseWithConverter(text, PcsScript.Read, PcsScriptResource());

    public static FormatParseResult ParseAsCrm(string text) => ParseWithConverter(text, CrmText.Read, CrmResource());

    public static FormatParseResult ParseAsCorosync(string text)
    {
        var sections = new CorosyncFile(name: "", text).Sections;
        // The first section holds whatever stands outside all braces, which is nothing in a real corosync.conf.
        var hasTextOutside = sections[0].Values.Count > 0 || sections[0].SkippedLines.Count > 0;
        return new(!hasTextOutside, ResourceCount: 0);
    }

    public static FormatParseResult ParseAsSbd(string text) =>
        new(text.Split('\n').All(SbdLine().IsMatch), ResourceCount: 0);

    public static FormatParseResult ParseAsBooth(string text)
    {
        var file = new BoothFile(text);
        var settings = file.GlobalSettings.Concat(file.Tickets.SelectMany(ticket => ticket.Options));
        return new(settings.All(setting => setting.Key != ""), ResourceCount: 0);
    }

    /// <summary>
    /// Parses the text with <paramref name="read"/>, which converts it to Pacemaker's XML configuration (a CIB). If
    /// that fails, <paramref name="resourcePattern"/> estimates the number of resources in the text.
    /// </summary>
    private static FormatParseResult ParseWithConverter(
        string text, Func<string, CorosyncFile?, CibText> read, Regex resourcePattern)
    {
        try
        {
            var cib = read(text, null);
            // A partial CIB lists no nodes, so it must have a resource, a setting or a constraint to count.
            var configuresCluster = !cib.IsPartial || XmlSetting().IsMatch(cib.Xml);
            return new(configuresCluster, XmlResource().Count(cib.Xml));
        }
        catch (CibFault)
        {
            return new(IsParsed: false, resourcePattern.Count(text));
        }
    }

    [GeneratedRegex(@"<primitive\s")]
    private static partial Regex XmlResource();

    [GeneratedRegex(@"<(primitive|nvpair|rsc_\w+)\s")]
    private static partial Regex XmlSetting();

    [GeneratedRegex(@"\bagent[""']?:")]
    private static partial Regex YamlResource();

    [GeneratedRegex(@"\bResource: \S+\s+\(class=")]
    private static partial Regex PcsConfigResource();

    [GeneratedRegex(@"\b(resource|stonith) +create\s")]
    private static partial Regex PcsScriptResource();

    [GeneratedRegex(@"\bprimitive\s+[\w.-]+\s")]
    private static partial Regex CrmResource();

    /// <summary>Matches a line that has only a shell variable assignment, a comment, both, or neither.</summary>
    [GeneratedRegex("""^\s*((export )?\w+=("[^"]*"|'[^']*'|\S*)\s*)?(#.*)?$""")]
    private static partial Regex SbdLine();
}
