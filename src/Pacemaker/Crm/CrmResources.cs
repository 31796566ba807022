using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Parses the crm shell's resource statements into CIB elements.</summary>
internal static class CrmResources
{
    /// <summary>
    /// The name of the placeholder element for a nested resource, which is replaced once all statements are read.
    /// </summary>
    public const string Reference = "crmsh-ref";

    /// <summary>
    /// The options of an operation. Any other name-value pair is a parameter, such as <c>OCF_CHECK_LEVEL</c>.
    /// </summary>
    public static readonly string[] OperationOptions =
    [
        "$id", "id", "interval", "timeout", "role", "on-fail", "start-delay", "interval-origin", "enabled",
        "record-pending", "requires", "description",
    ];

    /// <summary>Parses a <c>primitive</c> or <c>rsc_template</c> statement.</summary>
    public static XElement Primitive(CibStatement words, string kind)
    {
        var primitive = words.Begin(kind);
        if (words.Next?.Is(CrmAttributes.Keywords) == true) throw words.Expected("an agent");
        SetAgent(primitive, words.TakeName("an agent"));
        words.ParseOptions(primitive, "description");
        // The keyword 'params' may be omitted before the first list.
        if (words.Next is { IsPair: true } first) primitive.Add(words.Fill(first.Element("instance_attributes")));
        while (true)
        {
            words.ParseLists(primitive, "params", "meta", "utilization");
            if (words.TakeKeyword("op", "operations") is not { } keyword) return primitive;
            if (keyword.Is("op")) OperationsOf(primitive, keyword).Add(Operation(keyword, words));
            else words.ParseOptions(OperationsOf(primitive, keyword), "$id", "$id-ref");
        }
    }

    /// <summary>Parses a <c>group</c>, <c>clone</c> or <c>ms</c> statement.</summary>
    public static XElement Container(CibStatement words, string kind)
    {
        var container = words.Begin(kind);
        container.Add(Member(words));
        // Only a group has more than one member.
        while (kind == "group" && words.Next is { IsPair: false } next && !next.Is("meta", "params", "utilization"))
            container.Add(Member(words));
        return words.ParseLists(container, "meta", "params", "utilization");
    }

    public static XElement Bundle(CibStatement words)
    {
        var bundle = words.Begin("bundle");
        while (true)
        {
            words.ParseLists(bundle, "meta");
            if (words.TakeKeyword("primitive") is not null) bundle.Add(Member(words));
            else if (words.TakeKeyword("docker", "podman", "rkt", "network", "storage") is { } keyword)
            {
                var part = words.ParseOptions(keyword.Element(keyword.Text));
                while (words.TakeKeyword(keyword.Is("network") ? "port-mapping" : "storage-mapping") is { } mapping)
                    part.Add(words.ParseOptions(mapping.Element(mapping.Text)));
                bundle.Add(part);
            }
            else return bundle;
        }
    }

    /// <summary>Adds a monitor to an earlier primitive: <c>monitor RESOURCE[:ROLE] INTERVAL[:TIMEOUT]</c>.</summary>
    public static void Monitor(CibStatement words, Func<string, XElement?> find)
    {
        var word = words.TakeName("a resource");
        var named = word.Text.Split(':', 2);
        var times = words.TakeName("an interval").Text.Split(':', 2);
        words.RequireEnd();
        if (find(named[0]) is not { Name.LocalName: "primitive" } primitive)
            throw word.Fault($"no primitive {word.Shown} is defined before this line");
        OperationsOf(primitive, word).Add(word.Element(
            "op", ("name", "monitor"), ("role", named.ElementAtOrDefault(1)), ("interval", times[0]),
            ("timeout", times.ElementAtOrDefault(1))));
    }

    /// <summary>
    /// Changes the members of an earlier group: <c>modgroup GROUP add ID [after ID|before ID]</c> or
    /// <c>modgroup GROUP remove ID</c>.
    /// </summary>
    public static void ModifyGroup(CibStatement words, Func<string, XElement?> find)
    {
        var name = words.TakeName("a group");
        var isAddition = words.Require("add", "remove").Is("add");
        var member = words.TakeName("a resource");
        var side = isAddition ? words.TakeKeyword("after", "before") : null;
        var neighbour = side is null ? null : words.TakeName("a member of the group");
        words.RequireEnd();
        if (find(name.Text) is not { Name.LocalName: "group" } group)
            throw name.Fault($"no group {name.Shown} is defined before this line");

        var members = group.Elements().Where(each => each.Name.LocalName is Reference or "primitive").ToList();
        var added = member.Element(Reference, ("id", member.Text));
        if (!isAddition) Existing(member).Remove();
        else if (neighbour is null) group.Add(added);
        else if (side is { Text: "after" }) Existing(neighbour).AddAfterSelf(added);
        else Existing(neighbour).AddBeforeSelf(added);

        XElement Existing(CibWord id) => members.Find(each => each.Text("id") == id.Text)
            ?? throw id.Fault($"{id.Shown} is not a member of {name.Shown}");
    }

    private static XElement Member(CibStatement words)
    {
        var word = words.TakeName("a resource");
        return word.Element(Reference, ("id", word.Text));
    }

    /// <summary>
    /// Sets the class, provider and type of a primitive, or its template. A type alone means <c>ocf:heartbeat</c>,
    /// because the crm shell prints those agents that way.
    /// </summary>
    public static void SetAgent(XElement primitive, CibWord agent)
    {
        (string, string?)[] attributes = agent.Text.Split(':', StringSplitOptions.RemoveEmptyEntries) switch
        {
            [['@', .. var template]] => [("template", template)],
            ([_] or ["ocf", _]) and var parts => [("class", "ocf"), ("provider", "heartbeat"), ("type", parts[^1])],
            ["ocf", var provider, var type] => [("class", "ocf"), ("provider", provider), ("type", type)],
            [not "ocf" and var standard, .. var type] => [("class", standard), ("type", string.Join(':', type))],
            _ => throw agent.Fault($"{agent.Shown} is not an agent; write CLASS:TYPE or ocf:PROVIDER:TYPE"),
        };
        foreach (var (name, value) in attributes) primitive.SetAttributeValue(name, value);
    }

    private static XElement OperationsOf(XElement primitive, CibWord word)
    {
        if (primitive.Element("operations") is { } existing) return existing;
        var operations = word.Element("operations");
        primitive.Add(operations);
        return operations;
    }

    private static XElement Operation(CibWord keyword, CibStatement words)
    {
        var operation = keyword.Element("op", ("name", words.TakeName("an action, such as monitor").Text));
        var parameters = keyword.Element("instance_attributes");
        while (words.TakePair() is { } pair)
            if (OperationOptions.Contains(pair.Name)) pair.SetOn(operation);
            else parameters.Add(CrmAttributes.Pair(pair));
        if (operation.Attribute("interval") is null) operation.SetAttributeValue("interval", "0");
        if (parameters.HasElements) operation.Add(parameters);
        return words.ParseLists(operation, "op_params", "op_meta");
    }
}
