using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Applies the pcs commands for properties, defaults, node attributes, fencing levels, tags and alerts to a draft.
/// </summary>
internal sealed class PcsSettingCommands(CibStatement words, PcsFlags flags, PcsDraft draft)
{
    private const string Attributes = "instance_attributes";

    /// <returns>
    /// False if the command is not one that this class handles. No word has been consumed in that case.
    /// </returns>
    public bool Apply(string subject)
    {
        if (Is("property", "set")) Properties(words.TakePairs());
        else if (Is("property", "unset")) Properties(words.TakeAll(_ => true).ConvertAll(it => it.With($"{it.Name}=")));
        else if (Is("resource|stonith", "defaults")) Defaults("rsc_defaults");
        else if (Is("resource|stonith", "op defaults")) Defaults("op_defaults");
        else if (Is("stonith", "level add")) Level(words.Take("a level"), words.Take("a target").Text.Split('%', 2));
        else if (Is("node", "attribute")) draft.Node(words.TakeName("a node")).PutIn(Attributes, words.TakePairs());
        else if (Is("node", "utilization"))
            draft.Node(words.TakeName("a node")).PutIn("utilization", words.TakePairs());
        else if (Is("node|cluster", "standby")) SetOnNodes("standby=on");
        else if (Is("node|cluster", "unstandby")) SetOnNodes("standby=");
        else if (Is("node", "maintenance")) SetOnNodes("maintenance=on");
        else if (Is("node", "unmaintenance")) SetOnNodes("maintenance=");
        else if (Is("alert", "create")) Alert(draft.Section("alerts"), "alert");
        else if (Is("alert", "recipient add")) Alert(draft.Get(words.TakeName("an alert"), "alert"), "recipient");
        else if (Is("tag", "create")) CreateTag();
        else return false;

        return true;

        // Consumes the phrase if the command has one of the subjects and continues with that phrase.
        bool Is(string subjects, string phrase) => subjects.Split('|').Contains(subject) && words.TakePhrase(phrase);
    }

    private void CreateTag()
    {
        var tag = draft.Add(draft.Section("tags"), words.Begin("tag"));
        tag.Add(words.TakeAll(_ => true).Select(each => each.Element("obj_ref", ("id", each.Text))));
    }

    private void Properties(List<CibWord> pairs)
    {
        if (flags.Take("--node") is { } node) draft.Node(node).PutIn(Attributes, pairs);
        else draft.DefaultSet("crm_config", words.Keyword).Put(pairs);
    }

    private void Defaults(string section)
    {
        var isNew = words.TakePhrase("set create");
        XElement set;
        if (isNew) set = words.ParseOptions(words.Keyword.Element("meta_attributes"));
        else if (words.TakePhrase("set update")) set = draft.Get(words.TakeName("a set"), "meta_attributes");
        else set = draft.DefaultSet(section, words.Keyword);
        words.TakeKeyword("update", "meta");
        set.Put(words.TakePairs());
        if (!isNew) return;
        if (words.TakeKeyword("rule") is { } keyword)
            set.AddFirst(words.TakeRule(keyword).WithOptions([keyword.With("score=INFINITY")]));
        draft.Add(draft.Section(section), set, $"{section}-meta_attributes");
    }

    /// <summary>Adds a fencing level. <paramref name="target"/> is a node name, or a kind and a value.</summary>
    private void Level(CibWord index, string[] target)
    {
        CibWord[] devices = [words.TakeName("a fence device"), .. words.TakeAll(word => !word.IsPair)];
        var level = PcsElements.Level(index, target is [var kind, _] ? kind : "node", target[^1], devices);
        draft.Section("fencing-topology").Add(words.ParseOptions(level, "id"));
    }

    private void SetOnNodes(string setting)
    {
        var nodes = flags.Take("--all") is null
            ? words.TakeAll(_ => true).ConvertAll(draft.Node)
            : [.. draft.Section("nodes").Elements()];
        if (nodes is []) throw words.Keyword.Fault("the script does not tell which nodes are meant; name them");
        foreach (var node in nodes) node.PutIn(Attributes, words.Keyword.With(setting));
    }

    private void Alert(XElement parent, string kind)
    {
        var element = words.ParseOptions(words.Keyword.Element(kind));
        while (words.TakeKeyword("options", "meta") is { } list)
            element.PutIn(list.Is("meta") ? "meta_attributes" : Attributes, words.TakePairs());
        draft.Add(parent, element, $"{parent.Text("id")}-{kind}".TrimStart('-'));
    }
}
