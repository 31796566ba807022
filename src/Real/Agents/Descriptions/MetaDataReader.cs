using System.Globalization;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;

namespace Ocf.Real;

/// <summary>Parses the meta-data XML of a resource agent, and reports what is wrong with it.</summary>
internal static partial class MetaDataReader
{
    private static readonly string[] MandatoryActions = ["start", "stop", "monitor", "meta-data"];

    private static readonly string[] ParameterTypes = ["string", "integer", "boolean", "select"];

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

        faults.AddRange(MetaDataSchema.FindFaults(root));
        XElement[] parameters = [.. GetItems(root, "parameters", "parameter")];
        XElement[] actions = [.. GetItems(root, "actions", "action")];
        foreach (var action in MandatoryActions)
            if (!actions.Any(each => GetAttribute(each, "name") == action))
                faults.Add($"the action {action} is missing");
        var parametersByName = parameters.GroupBy(each => GetAttribute(each, "name"));
        foreach (var duplicates in parametersByName.Where(group => group.Count() > 1))
            faults.Add(
                MetaDataSchema.WithLineNumber(duplicates.Last(), $"the parameter {duplicates.Key} is there twice"));
        // The element <version> is the version of the standard. The attribute of that name, below, is the agent's own.
        var version = root.Element("version")?.Value.Trim() ?? "1.0";
        var versionFault = version.Split('.')[0] == "1"
            ? null
            : $"it follows version {version} of the standard, and this program follows 1.1";
        if (versionFault is not null) faults.Add(versionFault);
        return new AgentDescription(
            GetAttribute(root, "version"),
            ToSingleLine(GetLocalizedText(root, "shortdesc")),
            NormalizeParagraphs(GetLocalizedText(root, "longdesc")),
            [.. parameters.Select(each => ReadParameter(each, faults))],
            [.. actions.Select(each => ReadAction(each, faults))]) { VersionFault = versionFault };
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
            faults.Add(
                text.Trim() == "" ? "it prints nothing" : $"it prints no XML: {PlainText.CleanLine(fault.Message)}");
            return null;
        }
    }

    private static AgentParameter ReadParameter(XElement element, List<string> faults)
    {
        var name = GetAttribute(element, "name");
        if (!ParameterNamePattern().IsMatch(name))
            faults.Add(MetaDataSchema.WithLineNumber(element, $"'{name}' cannot be the name of a parameter"));
        var content = element.Element("content");
        var type = content is null ? "string" : GetAttribute(content, "type");
        if (!ParameterTypes.Contains(type))
            faults.Add(MetaDataSchema.WithLineNumber(element, $"{name} has the unknown type '{type}'"));
        // No two resources may have the same values for all parameters of one unique group.
        var group = GetAttribute(element, "unique-group");
        // The older attribute "unique" puts a parameter into a group of its own.
        if (group == "" && IsSet(element, "unique")) group = name;
        return new AgentParameter(
            name, ToSingleLine(GetLocalizedText(element, "shortdesc")),
            NormalizeParagraphs(GetLocalizedText(element, "longdesc")), type,
            [.. content?.Elements("option").Select(each => GetAttribute(each, "value")) ?? []],
            content?.Attribute("default")?.Value,
            IsSet(element, "required"),
            group,
            IsSet(element, "reloadable"),
            element.Element("deprecated") is not null)
        {
            ReplacedWith =
                [.. GetItems(element, "deprecated", "replaced-with").Select(each => GetAttribute(each, "name"))],
        };
    }

    private static AdvertisedAction ReadAction(XElement element, List<string> faults)
    {
        return new AdvertisedAction(
            GetAttribute(element, "name"), ReadDuration("timeout"), ReadDuration("interval"),
            int.TryParse(GetAttribute(element, "depth"), CultureInfo.InvariantCulture, out var depth) ? depth : 0,
            GetAttribute(element, "role"));

        TimeSpan? ReadDuration(string attribute)
        {
            var text = GetAttribute(element, attribute);
            if (text == "") return null;
            if (DurationPattern().Match(text.Trim()) is not { Success: true } match)
            {
                faults.Add(MetaDataSchema.WithLineNumber(element, $"{attribute}=\"{text}\" is no length of time"));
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

    private static IEnumerable<XElement> GetItems(XElement root, string list, string item) =>
        root.Elements(list).Elements(item);

    private static string GetAttribute(XElement element, string attribute) => element.Attribute(attribute)?.Value ?? "";

    private static bool IsSet(XElement element, string attribute) =>
        GetAttribute(element, attribute).ToLowerInvariant() is "1" or "true" or "yes";

    /// <summary>
    /// Returns the text of a child element. It may exist in several languages, of which English is preferred.
    /// </summary>
    private static string GetLocalizedText(XElement element, string name)
    {
        XElement[] translations = [.. element.Elements(name)];
        var english =
            translations.FirstOrDefault(each => GetAttribute(each, "lang").StartsWith("en", StringComparison.Ordinal));
        return (english ?? translations.FirstOrDefault())?.Value ?? "";
    }

    /// <summary>Replaces each run of white space with one space.</summary>
    private static string ToSingleLine(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static string NormalizeParagraphs(string text) =>
        string.Join("\n\n", EmptyLines().Split(text.Trim()).Select(ToSingleLine).Where(each => each != ""));

    [GeneratedRegex("^[A-Za-z_][A-Za-z0-9_]*$")]
    private static partial Regex ParameterNamePattern();

    [GeneratedRegex(@"^(\d+(?:\.\d+)?)\s*(|s|sec|ms|msec|m|min|h|hr)$")]
    private static partial Regex DurationPattern();

    [GeneratedRegex(@"\n\s*\n")]
    private static partial Regex EmptyLines();
}
