using System.Xml.Linq;

namespace Ocf.Tests;

/// <summary>A CIB that is being mutated. It reads the XML itself, so no mutant depends on our planner.</summary>
internal sealed class EditedCib
{
    /// <summary>Later than every record of the suite.</summary>
    private const long DefaultDate = 1_700_000_000;

    private int _ids;

    public EditedCib(string text)
    {
        Root = XElement.Parse(text);
        Now = (long?)Root.Attribute("execution-date") ?? DefaultDate;
        Root.SetAttributeValue("execution-date", Now);
        // A mutation may use what is newer than the schema of its case. Older schemas are upgraded when they are read.
        if (Of(Root, "validate-with").StartsWith("pacemaker-3")) Root.SetAttributeValue("validate-with", "none");
        // crm_simulate stamps what it has simulated with the wall clock.
        Root.SetAttributeValue("cib-last-written", null);
        foreach (var time in Root.Descendants("lrm_rsc_op").Attributes())
            if (time.Name.LocalName is "last-rc-change" or "last-run" && (long)time > DefaultDate)
                time.SetValue(Now);
        // It also records a cancellation, where a node would delete the record of the monitor.
        foreach (var cancel in Root.Descendants("lrm_rsc_op").Where(each => Of(each, "operation") == "cancel").ToList())
            cancel.Parent?.Elements().Where(each => Of(each, "interval") == Of(cancel, "interval")).Remove();
    }

    public XElement Root { get; }

    public long Now { get; }

    public IEnumerable<XElement> Resources => Section("resources").Descendants()
        .Where(each => each.Name.LocalName is "primitive" or "group" or "clone" or "master" or "bundle");

    public IEnumerable<XElement> Devices => Resources.Where(each => Of(each, "class") == "stonith");

    /// <summary>The <c>node_state</c> of the online members.</summary>
    public IEnumerable<XElement> Members => Root.Descendants("node_state")
        .Where(node => Of(node, "crmd") == "online" && Of(node, "in_ccm") == "true" && !IsRemote(node));

    public IEnumerable<XElement> Nodes => Members.Concat(Root.Descendants("node_state").Where(IsRemote));

    /// <summary>The <c>lrm_resource</c> of what runs.</summary>
    public IEnumerable<XElement> Active => Nodes.Descendants("lrm_resource").Where(
        record => Last(record) is { } last && Of(last, "operation") != "stop" && Of(last, "rc-code") is "0" or "8");

    public static string Of(XElement? element, string name) => element?.Attribute(name)?.Value ?? "";

    public static XElement NodeOf(XElement record) => record.Ancestors("node_state").First();

    public static string ResourceOf(XElement record) => Of(record, "id").Split(':')[0];

    public static XElement? Last(XElement record) =>
        record.Elements().Where(each => Of(each, "interval") == "0").MaxBy(each => (int?)each.Attribute("call-id"));

    public static bool IsPromoted(XElement record) =>
        Of(Last(record), "operation") == "promote" || Of(Last(record), "rc-code") == "8";

    /// <param name="attributes">As in <c>crmd=offline join=down</c>.</param>
    public static XElement With(XElement element, string attributes)
    {
        foreach (var pair in attributes.Split(' ').Select(each => each.Split('=')))
            element.SetAttributeValue(pair[0], pair[1] == "" ? null : pair[1]);
        return element;
    }

    public XElement Section(string name) => Root.Elements("configuration").Elements(name).First();

    public XElement? DefinitionOf(XElement record) =>
        Resources.FirstOrDefault(each => each.Name == "primitive" && Of(each, "id") == ResourceOf(record));

    public bool IsPromotable(XElement record) => DefinitionOf(record)?.Ancestors().Any(outer => outer.Name == "master"
        || outer.Elements("meta_attributes").Elements().Any(pair => Of(pair, "name") == "promotable")
        || outer.Elements().Any(engine => Of(engine, "masters") + Of(engine, "promoted-max") != "")) == true;

    public XElement Add(XElement parent, string name)
    {
        var child = new XElement(name, new XAttribute("id", $"mutant-{++_ids}"));
        parent.Add(child);
        return child;
    }

    public XElement Child(XElement parent, string name) => parent.Element(name) ?? Add(parent, name);

    /// <param name="pair">As in <c>standby=on</c>.</param>
    /// <returns>The change in words.</returns>
    public string Set(XElement owner, string block, string pair)
    {
        var (name, value) = (pair.Split('=')[0], pair.Split('=')[1]);
        owner.Elements(block).Elements().Where(each => Of(each, "name") == name).Remove();
        With(Add(Child(owner, block), "nvpair"), $"name={name} value={value}");
        return $"{pair} {Of(owner, "id")}";
    }

    public string SetOption(string pair) => Set(Section("crm_config"), "cluster_property_set", pair);

    public string SetAttribute(XElement node, string pair)
    {
        Set(With(Child(node, "transient_attributes"), $"id={Of(node, "id")}"), "instance_attributes", pair);
        return $"{pair} on {Of(node, "uname")}";
    }

    public override string ToString() => Root.ToString();

    private static bool IsRemote(XElement node) => Of(node, "remote_node") == "true";
}
