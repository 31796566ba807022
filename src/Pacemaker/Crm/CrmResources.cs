using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Parses the crm shell's resource statements into CIB elements.</summary>
/// <remarks>
/// A statement is consumed word by word. Each <c>Take…</c> method consumes the next word if it fits. Otherwise it
/// returns null or, if it was given a description of what is expected, throws. A "pair" has the form
/// <c>NAME=VALUE</c>. <c>word.Element(…)</c> creates an XML element that remembers the word, for error messages.
/// </remarks>
internal static class CrmResources
{
    /// <summary>
    /// The name of the placeholder element for a nested resource, which is replaced once all statements are read.
    /// </summary>
    public const string ReferenceElementName = "crmsh-ref";

    /// <summary>
    /// The options of an operation. Any other name-value pair is a parameter, such as <c>OCF_CHECK_LEVEL</c>.
    /// </summary>
    public static readonly string[] OperationOptions =
    [
        "$id", "id", "interval", "timeout", "role", "on-fail", "start-delay", "interval-origin", "enabled",
        "record-pending", "requires", "description",
    ];

    /// <summary>Parses a <c>primitive</c> or <c>rsc_template</c> statement.</summary>
    public static XElement ParsePrimitive(CibStatement words, string kind)
    {
        var primitive = words.BeginElement(kind);
        if (words.Next?.IsKeyword(CrmAttributes.Keywords) == true) throw words.CreateSyntaxFault("an agent");
        SetAgent(primitive, words.TakeName("an agent"));
        words.ParseOptions(primitive, "description");
        // The keyword 'params' may be omitted before the first list.
        if (words.Next is { IsPair: true } first)
            primitive.Add(words.ParseSetContent(first.CreateElement("instance_attributes")));
        while (true)
        {
            words.ParseLists(primitive, "params", "meta", "utilization");
            if (words.TakeKeyword("op", "operations") is not { } keyword) return primitive;
            if (keyword.IsKeyword("op")) GetOrAddOperations(primitive, keyword).Add(ParseOperation(keyword, words));
            else words.ParseOptions(GetOrAddOperations(primitive, keyword), "$id", "$id-ref");
        }
    }

    /// <summary>Parses a <c>group</c>, <c>clone</c> or <c>ms</c> statement.</summary>
    public static XElement ParseContainer(CibStatement words, string kind)
    {
        var container = words.BeginElement(kind);
        container.Add(ParseMemberReference(words));
        // Only a group has more than one member.
        while (kind == "group" && words.Next is { IsPair: false } next
            && !next.IsKeyword("meta", "params", "utilization"))
            container.Add(ParseMemberReference(words));
        return words.ParseLists(container, "meta", "params", "utilization");
    }

    /// <summary>Parses a <c>bundle</c> statement, whose clauses may come in any order.</summary>
    public static XElement ParseBundle(CibStatement words)
    {
        var bundle = words.BeginElement("bundle");
        while (true)
        {
            words.ParseLists(bundle, "meta");
            if (words.TakeKeyword("primitive") is not null) bundle.Add(ParseMemberReference(words));
            else if (words.TakeKeyword("docker", "podman", "rkt", "network", "storage") is { } keyword)
            {
                var settings = words.ParseOptions(keyword.CreateElement(keyword.Text));
                while (words.TakeKeyword(keyword.IsKeyword("network") ? "port-mapping" : "storage-mapping")
                    is { } mapping)
                    settings.Add(words.ParseOptions(mapping.CreateElement(mapping.Text)));
                bundle.Add(settings);
            }
            else return bundle;
        }
    }

    /// <summary>Adds a monitor to an earlier primitive: <c>monitor RESOURCE[:ROLE] INTERVAL[:TIMEOUT]</c>.</summary>
    public static void ApplyMonitor(CibStatement words, Func<string, XElement?> findResource)
    {
        var resourceWord = words.TakeName("a resource");
        var resourceAndRole = resourceWord.Text.Split(':', 2);
        var intervalAndTimeout = words.TakeName("an interval").Text.Split(':', 2);
        words.RequireEnd();
        if (findResource(resourceAndRole[0]) is not { Name.LocalName: "primitive" } primitive)
            throw resourceWord.CreateFault($"no primitive {resourceWord.DisplayText} is defined before this line");
        GetOrAddOperations(primitive, resourceWord).Add(resourceWord.CreateElement(
            "op", ("name", "monitor"), ("role", resourceAndRole.ElementAtOrDefault(1)),
            ("interval", intervalAndTimeout[0]),
            ("timeout", intervalAndTimeout.ElementAtOrDefault(1))));
    }

    /// <summary>
    /// Changes the members of an earlier group: <c>modgroup GROUP add ID [after ID|before ID]</c> or
    /// <c>modgroup GROUP remove ID</c>.
    /// </summary>
    public static void ApplyModgroup(CibStatement words, Func<string, XElement?> findResource)
    {
        var groupName = words.TakeName("a group");
        var isAddition = words.Require("add", "remove").IsKeyword("add");
        var member = words.TakeName("a resource");
        var position = isAddition ? words.TakeKeyword("after", "before") : null;
        var neighbour = position is null ? null : words.TakeName("a member of the group");
        words.RequireEnd();
        if (findResource(groupName.Text) is not { Name.LocalName: "group" } group)
            throw groupName.CreateFault($"no group {groupName.DisplayText} is defined before this line");

        var members =
            group.Elements().Where(each => each.Name.LocalName is ReferenceElementName or "primitive").ToList();
        var added = member.CreateElement(ReferenceElementName, ("id", member.Text));
        if (!isAddition) RequireMember(member).Remove();
        else if (neighbour is null) group.Add(added);
        else if (position is { Text: "after" }) RequireMember(neighbour).AddAfterSelf(added);
        else RequireMember(neighbour).AddBeforeSelf(added);

        XElement RequireMember(CibWord id) => members.Find(each => each.AttributeText("id") == id.Text)
            ?? throw id.CreateFault($"{id.DisplayText} is not a member of {groupName.DisplayText}");
    }

    private static XElement ParseMemberReference(CibStatement words)
    {
        var word = words.TakeName("a resource");
        return word.CreateElement(ReferenceElementName, ("id", word.Text));
    }

    /// <summary>
    /// Sets the class, provider and type of a primitive, or its template. A type alone means <c>ocf:heartbeat</c>,
    /// because the crm shell prints those agents that way.
    /// </summary>
    public static void SetAgent(XElement primitive, CibWord agent)
    {
        (string, string?)[] attributes = agent.Text.Split(':', StringSplitOptions.RemoveEmptyEntries) switch
        {
            // @TEMPLATE
            [['@', .. var template]] => [("template", template)],
            // TYPE or ocf:TYPE
            ([_] or ["ocf", _]) and var parts => [("class", "ocf"), ("provider", "heartbeat"), ("type", parts[^1])],
            ["ocf", var provider, var type] => [("class", "ocf"), ("provider", provider), ("type", type)],
            // CLASS:TYPE, where the type may itself contain colons
            [not "ocf" and var standard, .. var type] => [("class", standard), ("type", string.Join(':', type))],
            _ => throw agent.CreateFault($"{agent.DisplayText} is not an agent; write CLASS:TYPE or ocf:PROVIDER:TYPE"),
        };
        foreach (var (name, value) in attributes) primitive.SetAttributeValue(name, value);
    }

    private static XElement GetOrAddOperations(XElement primitive, CibWord word)
    {
        if (primitive.Element("operations") is { } existing) return existing;
        var operations = word.CreateElement("operations");
        primitive.Add(operations);
        return operations;
    }

    private static XElement ParseOperation(CibWord keyword, CibStatement words)
    {
        var operation = keyword.CreateElement("op", ("name", words.TakeName("an action, such as monitor").Text));
        var parameters = keyword.CreateElement("instance_attributes");
        while (words.TakePair() is { } pair)
            if (OperationOptions.Contains(pair.Name)) pair.SetAsAttributeOn(operation);
            else parameters.Add(CrmAttributes.ToNvpair(pair));
        if (operation.Attribute("interval") is null) operation.SetAttributeValue("interval", "0");
        if (parameters.HasElements) operation.Add(parameters);
        return words.ParseLists(operation, "op_params", "op_meta");
    }
}
