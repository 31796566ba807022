using System.Text.RegularExpressions;
using System.Xml.Linq;
using static Ocf.Pacemaker.ImportImpact;

namespace Ocf.Pacemaker;

/// <summary>
/// Parses the output of <c>pcs config</c> into a CIB, for the importer. It reads the layouts of pcs 0.9 to 0.12, and
/// also a text that has only some of the sections.
/// </summary>
internal sealed partial class PcsConfig
{
    private readonly PcsDraft _draft = new();
    private CibWord? _name;

    /// <summary>Whether the text is the complete output, which is recognized by its list of nodes.</summary>
    public static bool IsWhole(string text) => Heading().IsMatch(text);

    /// <summary>Whether the text has resources or location constraints in the layout of <c>pcs config</c>.</summary>
    public static bool IsPart(string text) => Sign().IsMatch(text);

    /// <exception cref="CibFault">A line is of a known kind, and has a mistake.</exception>
    public static CibText Read(string text, CorosyncFile? corosync)
    {
        CibText.Check(text);
        var reader = new PcsConfig();
        var sections = PcsLine.Parse(
            text,
            line => reader.SectionOf(line) is not null,
            (place, what) => reader._draft.Assume(place, Setup, what));
        foreach (var section in sections)
            if (reader.SectionOf(section) is var (impact, read))
            {
                read(section);
                reader.ReportUnread(section, impact);
            }

        var draft = reader._draft;
        if (reader._name is { Text: not "" } name)
            draft.DefaultSet("crm_config", name).Put(name.With($"cluster-name={name.Text}"));
        var commandLines = Paste.Lines(text).Index().Where(it => PcsScript.Recognizes(it.Item, orCommented: true));
        foreach (var (index, _) in commandLines)
            draft.Remark(
                new CibWord(Text: "", index + 1, Column: 1, Unquoted: 0),
                Placement,
                "this command is left out: only the output is read");
        reader.ReportUnprinted();
        return draft.Finish(corosync);
    }

    /// <summary>
    /// Returns the reader of the section that this line heads, and the impact of an unread line in it. Returns null if
    /// the line is not a heading.
    /// </summary>
    private (ImportImpact Impact, Action<PcsLine> Read)? SectionOf(PcsLine line) => line.Label switch
    {
        "Cluster Name" => (Placement, each => _name = each.Rest),
        "Corosync Nodes" or "Pacemaker Nodes" => (Quorum, Nodes),
        "Resources" when line.Rest.Text == "" => (Placement, Resources),
        "Stonith Devices" => (Fencing, Resources),
        "Fencing Levels" => (Fencing, Levels),
        "Alerts" => (Operation, Alerts),
        "Resources Defaults" or "Resource Defaults" => (Placement, each => Defaults(each, "rsc_defaults")),
        "Operations Defaults" or "Operation Defaults" => (Operation, each => Defaults(each, "op_defaults")),
        "Cluster Properties" => (Placement, Properties),
        "Node Attributes" => (Placement, each => ReadNodeAttributes(each, "instance_attributes")),
        "Node Utilization" => (Placement, each => ReadNodeAttributes(each, "utilization")),
        "Tags" => (Placement, Tags),
        "Quorum" => (Quorum, Votes),
        _ => PcsConfigConstraints.KindOf(line) is { } kind
            ? (Placement, new PcsConfigConstraints(_draft, kind).Read)
            : null,
    };

    private void ReportUnread(PcsLine parent, ImportImpact impact)
    {
        foreach (var line in parent.Children)
            if (line.IsRead) ReportUnread(line, impact);
            else
                _draft.Remark(
                    line.Whole, impact,
                    $"this line{(line.Children is [] ? "" : ", with those below it,")} is left out: it is not "
                    + "understood here; restore its indentation, or use the output of 'pcs cluster cib'");
    }

    /// <summary>
    /// Warns if rules or utilization need node attributes that the text lacks. Since pcs 0.10 the output omits them, so
    /// a rule that tests one would never hold.
    /// </summary>
    private void ReportUnprinted()
    {
        if (_draft.Section("nodes").Elements().Any(node => node.HasElements)) return;
        // Attributes whose names begin with '#' are built in, so they need no definition.
        var needing = _draft.Section("constraints").Descendants()
            .Where(each => each.Text("attribute") + each.Text("node-attribute") is [not '#', ..])
            .Concat(_draft.Section("resources").Descendants("utilization"));
        foreach (var each in needing.Take(1))
            _draft.Remark(
                CibWord.Of(each), Setup,
                "'pcs config' prints no attributes or capacities of nodes; if they have permanent ones, append the "
                + "output of 'pcs node attribute' and 'pcs node utilization'");
    }

    private void Nodes(PcsLine section)
    {
        var lines = section.Consume("").Prepend(section);
        foreach (var name in lines.SelectMany(line => line.Words().TakeAll(_ => true)))
        {
            // Corosync may know the same nodes by other names. Pacemaker's names come later, and replace them.
            if (section.Label == "Pacemaker Nodes" && !section.IsRead) _draft.Section("nodes").RemoveNodes();
            section.IsRead = true;
            _draft.Setup.Nodes[name.Text] = [];
            _draft.Node(name);
        }
    }

    private void ReadNodeAttributes(PcsLine section, string kind)
    {
        foreach (var line in section.Consume(each => each.Label != "" && each.Rest.IsPair))
            _draft.Node(line.Whole.With(line.Label)).PutIn(kind, line.Values().Pairs);
    }

    private void Resources(PcsLine section) =>
        new PcsConfigResources(_draft).ReadMembers(section, _draft.Section("resources"));

    private void Levels(PcsLine section)
    {
        foreach (var target in section.Consume(
            "Node", "Target", "Target (node)", "Target (regexp)", "Target (attribute)"))
        foreach (var level in target.Consume(each => Level().IsMatch(each.Whole.Text)))
        {
            var parts = Level().Match(level.Whole.Text).Groups;
            var index = level.Whole.With(parts[1].Value);
            var devices = parts[2].Value.Split(' ').Select(level.Whole.With);
            _draft.Section("fencing-topology").Add(
                PcsElements.Level(index, GetTargetKind(target), target.Rest.Text, devices));
        }
    }

    private static string GetTargetKind(PcsLine target)
    {
        if (target.Label == "Target (regexp)") return "regexp";
        if (target.Rest.IsPair) return "attrib";
        // Before pcs 0.11, only its characters distinguish a pattern from a node name.
        return target.Rest.Text.AsSpan().ContainsAny("*+?[(|^$\\") ? "regexp" : "node";
    }

    private void Alerts(PcsLine section)
    {
        foreach (var line in section.Consume("Alert"))
        {
            var alert = Add(line, "alert", _draft.Section("alerts"));
            foreach (var each in line.Consume("Recipients").SelectMany(list => list.Consume("Recipient")))
                Add(each, "recipient", alert);
        }

        XElement Add(PcsLine line, string kind, XElement parent)
        {
            // The text is "ID" or "ID (NAME=VALUE)".
            var parts = line.Rest.Text.Split(" (", 2);
            var element = line.Rest.Element(kind, ("id", parts[0]));
            if (parts is [_, [.. var option, ')']]) line.Rest.With(option).SetOn(element);
            foreach (var each in line.Consume("Path", "Value"))
                element.SetAttributeValue(each.Label.ToLowerInvariant(), each.Rest.Text);
            PcsConfigResources.ReadSets(line, element);
            return _draft.Add(parent, element);
        }
    }

    private void Defaults(PcsLine section, string name)
    {
        foreach (var line in section.Consume("Meta Attrs", "Meta Attributes"))
            _draft.Section(name).Add(PcsConfigResources.Set(line, "meta_attributes"));
        if (section.ConsumeSettings() is [_, ..] pairs) _draft.DefaultSet(name, section.Whole).Put(pairs);
    }

    private void Properties(PcsLine section)
    {
        if (section.Rest.Text == "") _draft.DefaultSet("crm_config", section.Whole).Put(section.ConsumeSettings());
        else _draft.Section("crm_config").Add(PcsConfigResources.Set(section, "cluster_property_set"));
    }

    private void Tags(PcsLine section)
    {
        foreach (var line in section.Consume(each => each is { Label: "", Children: [_, ..] }))
        {
            var tag = _draft.Add(_draft.Section("tags"), line.Whole.Element("tag", ("id", line.Whole.Text)));
            tag.Add(line.Consume("").Select(each => each.Whole.Element("obj_ref", ("id", each.Whole.Text))));
        }
    }

    private void Votes(PcsLine section)
    {
        var setup = _draft.Setup;
        foreach (var line in section.Consume("Options")) setup.Set("quorum", line.ConsumeSettings());
        foreach (var device in section.Consume("Device"))
        {
            setup.Set("device", device.ConsumeSettings());
            foreach (var line in device.Consume("Heuristics")) setup.Set("heuristics", line.ConsumeSettings());
            foreach (var model in device.Consume("Model"))
            {
                setup.Set("device", model.Rest.With($"model={model.Rest.Text}"));
                setup.Set(model.Rest.Text, model.ConsumeSettings());
            }
        }

        if (section.Children.Exists(line => line.Children.Count > 0))
            _draft.Remark(section.Whole, Cosmetic, "the token is Corosync's default, unless corosync.conf is given");
    }

    [GeneratedRegex(@"^[ \t]*(Corosync|Pacemaker) Nodes:", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex(@"^[ \t]*(Resource: \S+\s+\(class=|Location Constraints:)", RegexOptions.Multiline)]
    private static partial Regex Sign();

    /// <summary>Matches a line such as <c>Level 1 - ipmi pdu</c>, and captures the index and the devices.</summary>
    [GeneratedRegex(@"^Level (\d+)(?: -|:) ([^()]+?)(?: \(id:.*\))?$")]
    private static partial Regex Level();
}
