using System.Xml.Linq;
using System.Xml.XPath;

namespace Ocf.StandIns;

/// <summary>The stand-in for <c>cibadmin</c>: it reads all of the CIB, and changes location constraints.</summary>
internal sealed class CibTool(ToolCall call, ICibStore store, Terminal terminal)
{
    private static readonly string[] ChangeCommands = ["create", "modify", "replace", "delete", "patch"];

    public async Task RunAsync()
    {
        if (call.Has("query"))
        {
            await QueryAsync();
            return;
        }

        if (!ChangeCommands.Any(call.Has)) throw new CommandFailure(ExitCode.Usage, "give a command, such as --query");
        var input = ReadInput();
        if (call.Has("patch"))
        {
            await store.EditConstraintsAsync(cib => CibPatch.Apply(input, cib));
            return;
        }

        if (input.Name != "rsc_location" || input.Get("id") == "")
            throw new UnsupportedCall($"{call} on anything but an rsc_location with an id");
        await store.EditConstraintsAsync(cib => EditConstraint(cib.Section("constraints"), input));
    }

    private async Task QueryAsync()
    {
        var found = SelectElements(new XDocument(await store.ReadAsync()));
        if (found.Count == 0)
        {
            // The CIB that was read may lack parts. Report that, if so, rather than a wrong "no match".
            store.RequireComplete();
            throw new CommandFailure(ExitCode.NoSuchObject, "nothing in the CIB matches");
        }

        var result = found is [var only] ? only : new XElement("xpath-query", found);
        terminal.Output.WriteLine(CibXml.Format(result));
    }

    private XElement ReadInput()
    {
        if (call["xml-text"] is { } text) return CibXml.Parse(text);
        if (call.Has("xml-pipe")) return CibXml.Load(terminal.Input);
        return CibXml.Load(call.Require("xml-file"));
    }

    private static void Merge(XElement target, XElement update)
    {
        foreach (var attribute in update.Attributes()) target.SetAttributeValue(attribute.Name, attribute.Value);
        foreach (var child in update.Elements())
            if (target.Elements(child.Name).FindById(child.Get("id")) is { } existing) Merge(existing, child);
            else target.Add(child);
    }

    /// <summary>
    /// Returns the elements that <c>--xpath</c> or <c>--scope</c> selects. A match that is an attribute or text stands
    /// for its element.
    /// </summary>
    private List<XElement> SelectElements(XDocument cib)
    {
        var scopePath = call["scope"] is { } scope and not "all" ? $"(//{scope})[1]" : "/cib";
        var path = call["xpath"] ?? scopePath;
        try
        {
            var matches = (cib.XPathEvaluate(path) as IEnumerable<object> ?? []).OfType<XObject>();
            return [.. matches.Select(each => each as XElement ?? each.Parent).OfType<XElement>()];
        }
        catch (XPathException fault)
        {
            throw new CommandFailure(ExitCode.NoSuchObject, fault.Message);
        }
    }

    /// <summary>
    /// Creates, replaces, modifies or deletes one constraint. A deletion does nothing unless the constraint exists and
    /// has all the attributes of the input.
    /// </summary>
    private void EditConstraint(XElement constraints, XElement input)
    {
        var id = input.Get("id");
        if (constraints.Elements().FindById(id) is not { } existing)
        {
            if (call.Has("create") || call.Has("allow-create")) constraints.Add(input);
            else if (!call.Has("delete")) throw new CommandFailure(ExitCode.NoSuchObject, $"there is no '{id}'");
            return;
        }

        if (call.Has("create")) throw new CommandFailure(ExitCode.Exists, $"'{id}' exists already");
        if (call.Has("replace")) existing.ReplaceWith(input);
        else if (call.Has("modify")) Merge(existing, input);
        else if (input.Attributes().All(each => existing.Attribute(each.Name)?.Value == each.Value)) existing.Remove();
    }
}
