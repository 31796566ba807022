using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;

namespace Ocf.Real;

/// <summary>Parses the meta-data XML of a resource agent, and reports what is wrong with it.</summary>
internal static partial class MetaDataReader
{
    private static readonly string[] Mandatory = ["start", "stop", "monitor", "meta-data"];

    private static readonly string[] Types = ["string", "integer", "boolean", "select"];

    /// <summary>Parses the meta-data, and checks it against the standard.</summary>
    /// <param name="text">The output of the agent's <c>meta-data</c> action.</param>
    /// <param name="faults">Receives a sentence for each violation of the standard.</param>
    /// <returns>Null if the text is not meta-data at all.</returns>
    public static AgentDescription? Read(string text, List<string> faults)
    {
        if (TryParse(text, faults) is not { } root) return null;
        if (root.Name.LocalName != "resource-agent")
        {
            faults.Add($"it begins with <{root.Name.LocalName}>, not <resource-agent>");
            return null;
        }

        faults.AddRange(MetaDataSchema.FaultsOf(root));
        XElement[] parameters = [.. Within(root, "parameters", "parameter")];
        XElement[] actions = [.. Within(root, "actions", "action")];
        foreach (var action in Mandatory)
            if (!actions.Any(each => Text(each, "name") == action))
                faults.Add($"the action {action} is missing");
        foreach (var twice in parameters.GroupBy(each => Text(each, "name")).Where(group => group.Count() > 1))
            faults.Add(MetaDataSchema.At(twice.Last(), $"the parameter {twice.Key} is there twice"));
        var version = root.Element("version")?.Value.Trim() ?? "1.0";
        var foreign = version.Split('.')[0] == "1"
            ? null
            : $"it follows version {version} of the standard, and this program follows 1.1";
        if (foreign is not null) faults.Add(foreign);
        return new AgentDescription(
            Text(root, "version"),
            OneLine(LocalizedText(root, "shortdesc")),
            Paragraphs(LocalizedText(root, "longdesc")),
            [.. parameters.Select(each => ReadParameter(each, faults))],
            [.. actions.Select(each => ReadAction(each, faults))]) { VersionFault = foreign };
    }

    private static XElement? TryParse(string text, List<string> faults)
    {
        // Agents refer to a DTD that does not exist, so ignore it.
        var settings = new XmlReaderSettings { DtdProcessing = DtdProcessing.Ignore, XmlResolver = null };
        try
        {
            using var reader = XmlReader.Create(new StringReader(text.Trim()), settings);
            return XDocument.Load(reader, LoadOptions.SetLineInfo).Root is { } root ? PlainText.Clean(root) : null;
        }
        catch (XmlException fault)
        {
            faults.Add(text.Trim() == "" ? "it prints nothing" : $"it prints no XML: {PlainText.Line(fault.Message)}");
            return null;
        }
    }

    private static AgentParameter ReadParameter(XElement element, List<string> faults)
    {
        var name = Text(element, "name");
        if (!ParameterName().IsMatch(name))
            faults.Add(MetaDataSchema.At(element, $"'{name}' cannot be the name of a parameter"));
        var content = element.Element("content");
        var type = content is null ? "string" : Text(content, "type");
        if (!Types.Contains(type))
            faults.Add(MetaDataSchema.At(element, $"{name} has the unknown type '{type}'"));
        var group = Text(element, "unique-group");
        // The older attribute "unique" puts a parameter into a group of its own.
        if (group == "" && IsSet(element, "unique")) group = name;
        return new AgentParameter(
            name, OneLine(LocalizedText(element, "shortdesc")), Paragraphs(LocalizedText(element, "longdesc")), type,
            [.. content?.Elements("option").Select(each => Text(each, "value")) ?? []],
            content?.Attribute("default")?.Value,
            IsSet(element, "required"),
            group,
            IsSet(element, "reloadable"),
            element.Element("deprecated") is not null)
        {
            ReplacedWith = [.. Within(element, "deprecated", "replaced-with").Select(each => Text(each, "name"))],
        };
    }

    private static AdvertisedAction ReadAction(XElement element, List<string> faults)
    {
        return new AdvertisedAction(
            Text(element, "name"), Span("timeout"), Span("interval"),
            int.TryParse(Text(element, "depth"), CultureInfo.InvariantCulture, out var depth) ? depth : 0,
            Text(element, "role"));

        TimeSpan? Span(string attribute)
        {
            var text = Text(element, attribute);
            if (text == "") return null;
            if (Duration().Match(text.Trim()) is not { Success: true } match)
            {
                faults.Add(MetaDataSchema.At(element, $"{attribute}=\"{text}\" is no length of time"));
                return null;
            }

            var number = double.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture);
            return match.Groups[2].Value switch
            {
                "ms" or "msec" => TimeSpan.FromMilliseconds(number),
                "m" or "min" => TimeSpan.FromMinutes(number),
                "h" or "hr" => TimeSpan.FromHours(number),
                _ => TimeSpan.FromSeconds(number),
            };
        }
    }

    private static IEnumerable<XElement> Within(XElement root, string list, string item) =>
        root.Elements(list).Elements(item);

    private static string Text(XElement element, string attribute) => element.Attribute(attribute)?.Value ?? "";

    private static bool IsSet(XElement element, string attribute) =>
        Text(element, attribute).ToLowerInvariant() is "1" or "true" or "yes";

    /// <summary>
    /// Returns the text of a child element. It may exist in several languages, of which English is preferred.
    /// </summary>
    private static string LocalizedText(XElement element, string name)
    {
        XElement[] all = [.. element.Elements(name)];
        var english = all.FirstOrDefault(each => Text(each, "lang").StartsWith("en", StringComparison.Ordinal));
        return (english ?? all.FirstOrDefault())?.Value ?? "";
    }

    /// <summary>Replaces each run of white space with one space.</summary>
    private static string OneLine(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static string Paragraphs(string text) =>
        string.Join("\n\n", EmptyLines().Split(text.Trim()).Select(OneLine).Where(each => each != ""));

    [GeneratedRegex("^[A-Za-z_][A-Za-z0-9_]*$")]
    private static partial Regex ParameterName();

    [GeneratedRegex(@"^(\d+(?:\.\d+)?)\s*(|s|sec|ms|msec|m|min|h|hr)$")]
    private static partial Regex Duration();

    [GeneratedRegex(@"\n\s*\n")]
    private static partial Regex EmptyLines();
}
