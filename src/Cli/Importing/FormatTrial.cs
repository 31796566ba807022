using System.Text.RegularExpressions;
using System.Xml;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>The result of reading a text in one format, by which <see cref="InputFormat"/> compares formats.</summary>
/// <param name="IsParsed">Whether the reader found no mistake, and found something that configures a cluster.</param>
/// <param name="Resources">
/// How many resources the reader found or, after a mistake, how many the text seems to define. The readers of scripts
/// accept almost any text, so without this count one stray command would beat a whole configuration with a typo.
/// </param>
internal readonly partial record struct FormatTrial(bool IsParsed, int Resources)
{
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

    public static bool HasPrimitive(string text) => CrmResource().IsMatch(text);

    public static FormatTrial OfBrokenXml(string text) => new(IsParsed: false, XmlResource().Count(text));

    public static FormatTrial OfYaml(string text)
    {
        var source = new SourceText(fileName: "", text);
        var isParsed = YamlTree.Read(source, new Diagnostics(source)) is YamlMapping file
            && YamlKeys.Any(key => file.Find(key) is not null);
        return new(isParsed, YamlResource().Count(text));
    }

    public static FormatTrial OfPcsConfig(string text) => OfText(text, PcsConfig.Read, PrintedResource());

    public static FormatTrial OfPcsScript(string text) => OfText(text, PcsScript.Read, PcsResource());

    public static FormatTrial OfCrm(string text) => OfText(text, CrmText.Read, CrmResource());

    public static FormatTrial OfCorosync(string text)
    {
        var sections = new CorosyncFile(name: "", text).Sections;
        // The first section holds whatever stands outside all braces, which is nothing in a real corosync.conf.
        var hasTextOutside = sections[0].Values.Count > 0 || sections[0].Skipped.Count > 0;
        return new(!hasTextOutside, Resources: 0);
    }

    public static FormatTrial OfSbd(string text) => new(text.Split('\n').All(SbdLine().IsMatch), Resources: 0);

    public static FormatTrial OfBooth(string text)
    {
        var file = new BoothFile(text);
        var settings = file.Others.Concat(file.Tickets.SelectMany(ticket => ticket.Options));
        return new(settings.All(setting => setting.Key != ""), Resources: 0);
    }

    private static FormatTrial OfText(string text, Func<string, CorosyncFile?, CibText> read, Regex resource)
    {
        try
        {
            var cib = read(text, null);
            return new(!cib.IsPart || XmlSetting().IsMatch(cib.Xml), XmlResource().Count(cib.Xml));
        }
        catch (CibFault)
        {
            return new(IsParsed: false, resource.Count(text));
        }
    }

    [GeneratedRegex(@"<primitive\s")]
    private static partial Regex XmlResource();

    [GeneratedRegex(@"<(primitive|nvpair|rsc_\w+)\s")]
    private static partial Regex XmlSetting();

    [GeneratedRegex(@"\bagent[""']?:")]
    private static partial Regex YamlResource();

    [GeneratedRegex(@"\bResource: \S+\s+\(class=")]
    private static partial Regex PrintedResource();

    [GeneratedRegex(@"\b(resource|stonith) +create\s")]
    private static partial Regex PcsResource();

    [GeneratedRegex(@"\bprimitive\s+[\w.-]+\s")]
    private static partial Regex CrmResource();

    /// <summary>Matches a line that has only a shell variable assignment, a comment, both, or neither.</summary>
    [GeneratedRegex("""^\s*((export )?\w+=("[^"]*"|'[^']*'|\S*)\s*)?(#.*)?$""")]
    private static partial Regex SbdLine();
}
