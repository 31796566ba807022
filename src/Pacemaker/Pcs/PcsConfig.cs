using System.Text.RegularExpressions;
using System.Xml.Linq;
using static Ocf.Pacemaker.ImportImpact;

namespace Ocf.Pacemaker;

/// <summary>
/// Parses the output of <c>pcs config</c> into a CIB, for the importer. It reads the layouts of pcs 0.9 to 0.12, and
/// also a text that has only some of the sections.
/// </summary>
/// <remarks>
/// The text is a tree of indented lines of the form <c>LABEL: REST</c>. Of a line, <c>Label</c> and <c>Rest</c> are
/// these two parts, and <c>Whole</c> is all its text. <c>Consume</c> returns the child lines with the given labels, and
/// marks them as read. The lines that remain unread are reported to the user in remarks, each with an
/// <see cref="ImportImpact"/> (such as <c>Placement</c>, <c>Quorum</c> or <c>Setup</c>) that says what it may affect.
/// <para>
/// The readers add XML to a draft of the CIB. <c>word.WithText(text)</c> makes a word with other text at the same
/// position, so that error messages point to the right line.
/// </para>
/// </remarks>
internal sealed partial class PcsConfig
{
    private readonly PcsDraft _draft = new();
    private CibWord? _clusterName;

    /// <summary>Whether the text is the complete output, which is recognized by its list of nodes.</summary>
    public static bool IsCompleteOutput(string text) => NodesHeadingPattern().IsMatch(text);

    /// <summary>Whether the text has resources or location constraints in the layout of <c>pcs config</c>.</summary>
    public static bool IsPartialOutput(string text) => PartialOutputPattern().IsMatch(text);

    /// <summary>Parses the text, and returns the CIB that it describes.</summary>
    /// <exception cref="CibFault">A line is of a known kind, and has a mistake.</exception>
    public static CibText Read(string text, CorosyncFile? corosync)
    {
        CibText.Validate(text);
        var reader = new PcsConfig();
        var sections = PcsLine.Parse(
            text,
            line => reader.FindSectionReader(line) is not null,
            (place, message) => reader._draft.AddAssumption(place, Setup, message));
        foreach (var section in sections)
            if (reader.FindSectionReader(section) is var (impact, read))
            {
                read(section);
                reader.ReportUnread(section, impact);
            }

        var draft = reader._draft;
        if (reader._clusterName is { Text: not "" } name)
            draft.GetOrAddDefaultSet("crm_config", name).SetPairs(name.WithText($"cluster-name={name.Text}"));
        // The text may also contain pasted pcs commands. They are not applied, so warn about each.
        var commandLines =
            PastedText.SplitLines(text).Index().Where(line => PcsScript.Recognizes(line.Item, includeCommented: true));
        foreach (var (index, _) in commandLines)
            draft.AddRemark(
                new CibWord(Text: "", index + 1, Column: 1, UnquotedLength: 0),
                Placement,
                "this command is left out: only the output is read");
        reader.ReportMissingNodeAttributes();
        return draft.Finish(corosync);
    }

    /// <summary>
    /// Returns the reader of the section that this line heads, and the impact of an unread line in it. Returns null if
    /// the line is not a heading.
    /// </summary>
    private (ImportImpact Impact, Action<PcsLine> Read)? FindSectionReader(PcsLine line) => line.Label switch
    {
        "Cluster Name" => (Placement, each => _clusterName = each.Rest),
        "Corosync Nodes" or "Pacemaker Nodes" => (Quorum, ReadNodes),
        "Resources" when line.Rest.Text == "" => (Placement, ReadResources),
        "Stonith Devices" => (Fencing, ReadResources),
        "Fencing Levels" => (Fencing, ReadFencingLevels),
        "Alerts" => (Operation, ReadAlerts),
        "Resources Defaults" or "Resource Defaults" => (Placement, each => ReadDefaults(each, "rsc_defaults")),
        "Operations Defaults" or "Operation Defaults" => (Operation, each => ReadDefaults(each, "op_defaults")),
        "Cluster Properties" => (Placement, ReadProperties),
        "Node Attributes" => (Placement, each => ReadNodeAttributes(each, "instance_attributes")),
        "Node Utilization" => (Placement, each => ReadNodeAttributes(each, "utilization")),
        "Tags" => (Placement, ReadTags),
        "Quorum" => (Quorum, ReadQuorum),
        _ => PcsConfigConstraints.GetElementName(line) is { } kind
            ? (Placement, new PcsConfigConstraints(_draft, kind).Read)
            : null,
    };

    /// <summary>Adds a remark for each line below the parent that no reader has consumed.</summary>
    private void ReportUnread(PcsLine parent, ImportImpact impact)
    {
        foreach (var line in parent.Children)
        {
            if (line.IsRead) ReportUnread(line, impact);
            else
                _draft.AddRemark(
                    line.Whole, impact,
                    $"this line{(line.Children is [] ? "" : ", with those below it,")} is left out: it is not "
                    + "understood here; restore its indentation, or use the output of 'pcs cluster cib'");
        }
    }

    /// <summary>
    /// Warns if rules or utilization need node attributes that the text lacks. Since pcs 0.10 the output omits them, so
    /// a rule that tests one would never hold.
    /// </summary>
    private void ReportMissingNodeAttributes()
    {
        if (_draft.Section("nodes").Elements().Any(node => node.HasElements)) return;
        var attributeUsers = _draft.Section("constraints").Descendants().Where(UsesCustomAttribute)
            .Concat(_draft.Section("resources").Descendants("utilization"));
        if (attributeUsers.FirstOrDefault() is { } firstUser)
            _draft.AddRemark(
                CibWord.FindSourceWord(firstUser), Setup,
                "'pcs config' prints no attributes or capacities of nodes; if they have permanent ones, append the "
                + "output of 'pcs node attribute' and 'pcs node utilization'");
    }

    /// <summary>
    /// Whether the element names a node attribute that is not built in. Built-in ones begin with '#'. A rule's
    /// expression has the name in <c>attribute</c>, and a colocation has it in <c>node-attribute</c>.
    /// </summary>
    private static bool UsesCustomAttribute(XElement element)
    {
        var attributeName = element.AttributeText("attribute") + element.AttributeText("node-attribute");
        return attributeName is [not '#', ..];
    }

    private void ReadNodes(PcsLine section)
    {
        // The node names follow the heading on its own line, or stand on the lines below it, which have no label.
        var lines = section.Consume("").Prepend(section);
        foreach (var name in lines.SelectMany(line => line.SplitWords().TakeAll(_ => true)))
        {
            // Corosync may know the same nodes by other names. Pacemaker's list comes later, and replaces Corosync's.
            var isFirstName = !section.IsRead;
            if (section.Label == "Pacemaker Nodes" && isFirstName) _draft.Section("nodes").RemoveNodes();
            section.IsRead = true;
            // Setup holds what would be in corosync.conf. The output has no addresses, so the node's entry is empty.
            _draft.Setup.Nodes[name.Text] = [];
            _draft.GetOrAddNode(name);
        }
    }

    private void ReadNodeAttributes(PcsLine section, string kind)
    {
        foreach (var line in section.Consume(each => each.Label != "" && each.Rest.IsPair))
            _draft.GetOrAddNode(line.Whole.WithText(line.Label)).SetPairsIn(kind, line.ParseNameAndPairs().Pairs);
    }

    private void ReadResources(PcsLine section) =>
        new PcsConfigResources(_draft).ReadMembers(section, _draft.Section("resources"));

    private void ReadFencingLevels(PcsLine section)
    {
        foreach (var target in section.Consume(
            "Node", "Target", "Target (node)", "Target (regexp)", "Target (attribute)"))
        foreach (var level in target.Consume(each => FencingLevelPattern().IsMatch(each.Whole.Text)))
        {
            var parts = FencingLevelPattern().Match(level.Whole.Text).Groups;
            var index = level.Whole.WithText(parts[1].Value);
            var devices = parts[2].Value.Split(' ').Select(level.Whole.WithText);
            _draft.Section("fencing-topology").Add(
                PcsElements.CreateFencingLevel(index, GetTargetKind(target), target.Rest.Text, devices));
        }
    }

    private static string GetTargetKind(PcsLine target)
    {
        if (target.Label == "Target (regexp)") return "regexp";
        if (target.Rest.IsPair) return "attrib";
        // Before pcs 0.11, only its characters distinguish a pattern from a node name.
        return target.Rest.Text.AsSpan().ContainsAny("*+?[(|^$\\") ? "regexp" : "node";
    }

    private void ReadAlerts(PcsLine section)
    {
        foreach (var line in section.Consume("Alert"))
        {
            var alert = AddElement(line, "alert", _draft.Section("alerts"));
            foreach (var each in line.Consume("Recipients").SelectMany(list => list.Consume("Recipient")))
                AddElement(each, "recipient", alert);
        }

        XElement AddElement(PcsLine line, string kind, XElement parent)
        {
            // The text is "ID" or "ID (NAME=VALUE)".
            var parts = line.Rest.Text.Split(" (", 2);
            var element = line.Rest.CreateElement(kind, ("id", parts[0]));
            // Set NAME=VALUE, without its closing parenthesis, as an attribute of the element.
            if (parts is [_, [.. var option, ')']]) line.Rest.WithText(option).SetAsAttributeOn(element);
            foreach (var each in line.Consume("Path", "Value"))
                element.SetAttributeValue(each.Label.ToLowerInvariant(), each.Rest.Text);
            PcsConfigResources.ReadAttributeSets(line, element);
            return _draft.Add(parent, element);
        }
    }

    private void ReadDefaults(PcsLine section, string name)
    {
        foreach (var line in section.Consume("Meta Attrs", "Meta Attributes"))
            _draft.Section(name).Add(PcsConfigResources.ReadAttributeSet(line, "meta_attributes"));
        if (section.ConsumeSettings() is [_, ..] pairs) _draft.GetOrAddDefaultSet(name, section.Whole).SetPairs(pairs);
    }

    private void ReadProperties(PcsLine section)
    {
        // A heading with text after it names a set of properties. A bare heading stands for the default set.
        if (section.Rest.Text == "")
            _draft.GetOrAddDefaultSet("crm_config", section.Whole).SetPairs(section.ConsumeSettings());
        else _draft.Section("crm_config").Add(PcsConfigResources.ReadAttributeSet(section, "cluster_property_set"));
    }

    private void ReadTags(PcsLine section)
    {
        // A tag is a line with only its id, and each line below it is the id of a tagged resource.
        foreach (var line in section.Consume(each => each is { Label: "", Children: [_, ..] }))
        {
            var tag = _draft.Add(_draft.Section("tags"), line.Whole.CreateElement("tag", ("id", line.Whole.Text)));
            tag.Add(line.Consume("").Select(each => each.Whole.CreateElement("obj_ref", ("id", each.Whole.Text))));
        }
    }

    private void ReadQuorum(PcsLine section)
    {
        var setup = _draft.Setup;
        foreach (var line in section.Consume("Options")) setup.Set("quorum", line.ConsumeSettings());
        foreach (var device in section.Consume("Device"))
        {
            setup.Set("device", device.ConsumeSettings());
            foreach (var line in device.Consume("Heuristics")) setup.Set("heuristics", line.ConsumeSettings());
            foreach (var model in device.Consume("Model"))
            {
                setup.Set("device", model.Rest.WithText($"model={model.Rest.Text}"));
                setup.Set(model.Rest.Text, model.ConsumeSettings());
            }
        }

        var hasQuorumSettings = section.Children.Exists(line => line.Children.Count > 0);
        if (hasQuorumSettings)
            _draft.AddRemark(section.Whole, Cosmetic, "the token is Corosync's default, unless corosync.conf is given");
    }

    [GeneratedRegex(@"^[ \t]*(Corosync|Pacemaker) Nodes:", RegexOptions.Multiline)]
    private static partial Regex NodesHeadingPattern();

    [GeneratedRegex(@"^[ \t]*(Resource: \S+\s+\(class=|Location Constraints:)", RegexOptions.Multiline)]
    private static partial Regex PartialOutputPattern();

    /// <summary>Matches a line such as <c>Level 1 - ipmi pdu</c>, and captures the index and the devices.</summary>
    [GeneratedRegex(@"^Level (\d+)(?: -|:) ([^()]+?)(?: \(id:.*\))?$")]
    private static partial Regex FencingLevelPattern();
}
