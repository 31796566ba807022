using System.Xml.Linq;

namespace Ocf.StandIns;

/// <summary>
/// Implements <c>crm_diff</c> and <c>cibadmin --patch</c> for constraints. DRBD 9 uses the two as a compare-and-swap: a
/// patch applies only if the CIB's epoch has not changed since the diff.
/// </summary>
internal static class CibPatch
{
    private const string ConstraintsPath = "/cib/configuration/constraints";

    // Pacemaker's exit codes for "the inputs differ" and "the update is older than the configuration".
    private const int DiffersExitCode = 1;
    private const int OutdatedExitCode = 103;

    /// <summary>Returns the constraints of the first CIB that are missing or different in the other.</summary>
    public static IEnumerable<XElement> ConstraintsOnlyIn(XElement cib, XElement other) =>
        cib.Section("constraints").Elements()
            .ExceptBy(other.Section("constraints").Elements().Select(CibXml.Format), CibXml.Format);

    public static int Diff(ToolCall call, TextWriter output)
    {
        var before = CibXml.Load(call.Require("original"));
        var after = CibXml.Load(call.Require("new"));
        if (!FormatOtherSections(before).SequenceEqual(FormatOtherSections(after)))
            throw new UnsupportedCall("crm_diff of anything but constraints");
        var patch = CibXml.Create("diff", "format", 2);
        patch.GetOrAdd("version").Add(CreateVersionElement("source", before), CreateVersionElement("target", after));
        foreach (var removed in ConstraintsOnlyIn(before, after))
            patch.Add(CibXml.Create("change", "operation", "delete", "path", PathOf(removed)));
        foreach (var added in ConstraintsOnlyIn(after, before))
        {
            var position = added.ElementsBeforeSelf().Count();
            var change = CibXml.Create("change", "operation", "create", "path", ConstraintsPath, "position", position);
            patch.AddChild(change).Add(added);
        }

        if (patch.Element("change") is null) return ExitCode.Success;
        output.WriteLine(CibXml.Format(patch));
        return DiffersExitCode;
    }

    public static void Apply(XElement patch, XElement cib)
    {
        if (patch.Get("format") != "2") throw new UnsupportedCall("cibadmin --patch in another format than 2");
        if (patch.Element("version")?.Element("source") is { } source && source.Get("epoch") != cib.Get("epoch"))
            throw new CommandFailure(OutdatedExitCode, "the constraints have changed since the patch was made");
        var constraints = cib.Section("constraints");
        foreach (var change in patch.Elements("change"))
        {
            var operation = change.Get("operation");
            var path = change.Get("path");
            var existing = constraints.Elements().FirstOrDefault(each => PathOf(each) == path);
            if (operation == "create" && path == ConstraintsPath) constraints.Add(change.Elements());
            else if (operation == "delete" && existing is not null) existing.Remove();
            else throw new UnsupportedCall("cibadmin --patch of anything but whole constraints");
        }
    }

    private static string PathOf(XElement constraint) =>
        $"{ConstraintsPath}/{constraint.Name}[@id='{constraint.Get("id")}']";

    private static XElement CreateVersionElement(string name, XElement cib) =>
        new(name, cib.Attribute("admin_epoch"), cib.Attribute("epoch"), cib.Attribute("num_updates"));

    private static IEnumerable<string> FormatOtherSections(XElement cib) =>
        cib.Elements().Elements().Where(each => each.Name != "constraints").Select(CibXml.Format);
}
