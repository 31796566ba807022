using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Parses the resources and fence devices in the output of <c>pcs config</c> into a draft of a CIB.</summary>
/// <remarks>
/// A line has the form <c>LABEL: REST</c>, and its children are the lines indented below it. <c>Consume</c> returns the
/// matching children and marks them as read; unread lines are reported later. A "pair" is a word <c>NAME=VALUE</c>.
/// Older releases of pcs print most things on one line (the old layout), and newer ones in blocks (the new layout).
/// </remarks>
internal sealed class PcsConfigResources(PcsDraft draft)
{
    /// <summary>
    /// Adds the resources that are indented below a line to <paramref name="container"/>, recursively.
    /// </summary>
    public void ReadMembers(PcsLine parent, XElement container)
    {
        // A device in a group or clone is printed there, and again among the devices. Consume the repetition and drop
        // its children, so that it is neither added twice nor reported as unread.
        if (parent.Label == "Stonith Devices")
            foreach (var duplicate in parent.Consume(line => IsDeviceDefinedElsewhere(line, container)))
                duplicate.Children.Clear();
        foreach (var line in parent.Consume("Resource", "Group", "Clone", "Master", "Bundle"))
        {
            var words = line.SplitWords();
            var kind = line.Label == "Resource" ? "primitive" : line.Label.ToLowerInvariant();
            var resource = words.ParseOptions(words.BeginElement(kind));
            draft.Add(container, resource);
            if (words.Next is not null) throw words.CreateSyntaxFault("the end of the line");
            ReadAttributeSets(line, resource);
            foreach (var list in line.Consume("Operations")) ReadOperations(list, resource.GetOrAddChild("operations"));

            // A group, clone or bundle has members. Only a bundle may be empty.
            if (kind == "primitive") continue;
            if (kind == "bundle") ReadBundleSettings(line, resource);
            else if (!line.Children.Exists(child => child.Label is "Resource" or "Group"))
                throw line.Whole.CreateFault(
                    $"no resource is indented below this {kind}; restore the indentation, or use 'pcs cluster cib'");
            ReadMembers(line, resource);
        }
    }

    private bool IsDeviceDefinedElsewhere(PcsLine line, XElement container)
    {
        if (line.Label != "Resource") return false;
        var id = line.Rest.Text.Split(' ')[0];
        return draft.Find(id) is { } existing && existing.AttributeText("class") == "stonith"
            && existing.Parent != container;
    }

    /// <summary>Reads the description and attribute sets below a line into <paramref name="owner"/>.</summary>
    public static void ReadAttributeSets(PcsLine parent, XElement owner)
    {
        foreach (var line in parent.Consume("Description")) owner.SetAttributeValue("description", line.Rest.Text);
        owner.Add(
            parent.Consume("Attributes", "Options").Select(line => ReadAttributeSet(line, "instance_attributes")));
        owner.Add(
            parent.Consume("Meta Attrs", "Meta Attributes", "Meta options")
                .Select(line => ReadAttributeSet(line, "meta_attributes")));
        owner.Add(parent.Consume("Utilization").Select(line => ReadAttributeSet(line, "utilization")));
    }

    /// <summary>
    /// Reads an attribute set. After the label, the old layout has the pairs, and the new one has the id and the score.
    /// </summary>
    public static XElement ReadAttributeSet(PcsLine line, string kind)
    {
        var (id, pairs) = line.ParseNameAndPairs();
        var set = line.Whole.CreateElement(kind, ("id", id?.Text));
        set.Add(line.Consume("Rule").Select(PcsConfigConstraints.ParseRule));

        // Without an id, this is the old layout, whose pairs are the attributes. After an id, they are set options.
        if (id is null) set.SetPairs(pairs);
        else set.WithOptions(pairs);
        set.SetPairs(line.ConsumePairs());
        return set;
    }

    /// <summary>
    /// Reads a resource's operations. The old layout has one per line, starting on the label's line. The new one has a
    /// block for each.
    /// </summary>
    private static void ReadOperations(PcsLine operationsLine, XElement operations)
    {
        var childLines = operationsLine.Consume(_ => true);
        var hasOperationAfterLabel = operationsLine.Rest.Text != "";
        var operationLines = hasOperationAfterLabel ? childLines.Prepend(operationsLine) : childLines;
        foreach (var line in operationLines)
        {
            var (name, pairs) = line.ParseNameAndPairs(hasId: true);

            // A block begins with "ACTION: ID", so its label is the action and its name is the id. In the old layout a
            // line reads "ACTION PAIR... (ID)", so its name is the action.
            var isBlock = line != operationsLine && line.Label != "";
            if (isBlock && name is not null) pairs.Add(name.WithText($"id={name.Text}"));
            var action = isBlock ? line.Whole.WithText(line.Label) : name;
            if (action is null) throw line.Rest.CreateFault("expected an action");
            var operation = PcsElements.CreateOperation(action, [.. pairs, .. line.ConsumePairs()]);
            ReadAttributeSets(line, operation);
            operations.Add(operation);
        }
    }

    /// <summary>Reads a bundle's container engine, network, and port and storage mappings.</summary>
    private static void ReadBundleSettings(PcsLine parent, XElement bundle)
    {
        foreach (var line in parent.Consume("Docker", "Podman", "Rkt", "Network"))
            bundle.Add(ReadElement(line, line.Label.ToLowerInvariant()));

        // Each mapping is a child line without a label, which Consume("") selects.
        foreach (var list in parent.Consume("Port Mapping"))
            bundle.GetOrAddChild("network").Add(list.Consume("").Select(line => ReadElement(line, "port-mapping")));
        foreach (var list in parent.Consume("Storage Mapping"))
            bundle.GetOrAddChild("storage").Add(list.Consume("").Select(line => ReadElement(line, "storage-mapping")));

        static XElement ReadElement(PcsLine line, string kind)
        {
            var (name, pairs) = line.ParseNameAndPairs(hasId: true);
            if (name is not null) throw line.Rest.CreateFault("expected NAME=VALUE");
            return line.Whole.CreateElement(kind).WithOptions([.. pairs, .. line.ConsumePairs()]);
        }
    }
}
