using System.Xml.Linq;
using System.Xml.XPath;

namespace Ocf.StandIns;

/// <summary>The stand-in for <c>cibadmin</c>: it reads all of the CIB, and changes location constraints.</summary>
internal sealed class CibTool(ToolCall call, ICibStore store, Terminal terminal)
{
    private static readonly string[] Changes = ["create", "modify", "replace", "delete", "patch"];

    public async Task RunAsync()
    {
        if (call.Has("query"))
        {
            var found = Select(new XDocument(await store.ReadAsync()));
            if (found.Count == 0) store.RequireComplete();
            if (found.Count == 0) throw new CommandFailure(ExitCode.NoSuchObject, "nothing in the CIB matches");
            terminal.Output.WriteLine(CibXml.Format(found is [var only] ? only : new XElement("xpath-query", found)));
            return;
        }

        if (!Changes.Any(call.Has)) throw new CommandFailure(ExitCode.Usage, "give a command, such as --query");
        var input = call["xml-text"] is { } text ? CibXml.Parse(text)
            : call.Has("xml-pipe") ? CibXml.Load(terminal.Input)
            : CibXml.Load(call.Require("xml-file"));
        if (call.Has("patch")) await store.EditConstraintsAsync(cib => CibPatch.Apply(input, cib));
        else if (input.Name != "rsc_location" || input.Get("id") == "")
            throw new UnsupportedCall($"{call} on anything but an rsc_location with an id");
        else await store.EditConstraintsAsync(cib => Edit(cib.Section("constraints"), input));
    }

    private static void Merge(XElement target, XElement update)
    {
        foreach (var attribute in update.Attributes()) target.SetAttributeValue(attribute.Name, attribute.Value);
        foreach (var child in update.Elements())
            if (target.Elements(child.Name).WithId(child.Get("id")) is { } known) Merge(known, child);
            else target.Add(child);
    }

    private List<XElement> Select(XDocument cib)
    {
        var path = call["xpath"] ?? (call["scope"] is { } scope and not "all" ? $"(//{scope})[1]" : "/cib");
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

    private void Edit(XElement constraints, XElement input)
    {
        var id = input.Get("id");
        if (constraints.Elements().WithId(id) is not { } known)
        {
            if (call.Has("create") || call.Has("allow-create")) constraints.Add(input);
            else if (!call.Has("delete")) throw new CommandFailure(ExitCode.NoSuchObject, $"there is no '{id}'");
        }
        else if (call.Has("create")) throw new CommandFailure(ExitCode.Exists, $"'{id}' exists already");
        else if (call.Has("replace")) known.ReplaceWith(input);
        else if (call.Has("modify")) Merge(known, input);
        else if (input.Attributes().All(each => known.Attribute(each.Name)?.Value == each.Value)) known.Remove();
    }
}
