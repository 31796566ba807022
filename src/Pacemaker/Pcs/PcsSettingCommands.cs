using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// Applies one pcs command for properties, defaults, node attributes, fencing levels, tags or alerts to a draft of
/// Pacemaker's XML configuration (the CIB).
/// </summary>
/// <remarks>
/// In <c>pcs node standby n1</c>, the "subject" is <c>node</c>, and <c>words</c> holds <c>standby n1</c>. A "pair" is a
/// word of the form <c>NAME=VALUE</c>. As in pcs, a pair with an empty value removes the setting. New words and XML
/// elements are made from an existing word, such as <c>words.Keyword</c>, so that errors can point at its position.
/// </remarks>
internal sealed class PcsSettingCommands(CibStatement words, PcsFlags flags, PcsDraft draft)
{
    private const string InstanceAttributes = "instance_attributes";

    /// <returns>
    /// False if the command is not one that this class handles. No word has been consumed in that case.
    /// </returns>
    public bool Apply(string subject)
    {
        if (MatchCommand("property", "set")) SetProperties(words.TakePairs());
        else if (MatchCommand("property", "unset"))
            SetProperties(words.TakeAll(_ => true).ConvertAll(word => word.WithText($"{word.Name}=")));
        else if (MatchCommand("resource|stonith", "defaults")) SetDefaults("rsc_defaults");
        else if (MatchCommand("resource|stonith", "op defaults")) SetDefaults("op_defaults");
        else if (MatchCommand("stonith", "level add"))
            AddFencingLevel(words.Take("a level"), words.Take("a target").Text.Split('%', 2));
        else if (MatchCommand("node", "attribute"))
            draft.GetOrAddNode(words.TakeName("a node")).SetPairsIn(InstanceAttributes, words.TakePairs());
        else if (MatchCommand("node", "utilization"))
            draft.GetOrAddNode(words.TakeName("a node")).SetPairsIn("utilization", words.TakePairs());
        else if (MatchCommand("node|cluster", "standby")) SetAttributeOnNodes("standby=on");
        else if (MatchCommand("node|cluster", "unstandby")) SetAttributeOnNodes("standby=");
        else if (MatchCommand("node", "maintenance")) SetAttributeOnNodes("maintenance=on");
        else if (MatchCommand("node", "unmaintenance")) SetAttributeOnNodes("maintenance=");
        else if (MatchCommand("alert", "create")) AddAlertOrRecipient(draft.Section("alerts"), "alert");
        else if (MatchCommand("alert", "recipient add"))
            AddAlertOrRecipient(draft.Get(words.TakeName("an alert"), "alert"), "recipient");
        else if (MatchCommand("tag", "create")) CreateTag();
        else return false;

        return true;

        // Consumes the phrase if the command has one of the subjects, separated by '|', and continues with that phrase.
        bool MatchCommand(string subjects, string phrase) =>
            subjects.Split('|').Contains(subject) && words.TakePhrase(phrase);
    }

    private void CreateTag()
    {
        var tag = draft.Add(draft.Section("tags"), words.BeginElement("tag"));
        tag.Add(words.TakeAll(_ => true).Select(each => each.CreateElement("obj_ref", ("id", each.Text))));
    }

    private void SetProperties(List<CibWord> pairs)
    {
        if (flags.Consume("--node") is { } node) draft.GetOrAddNode(node).SetPairsIn(InstanceAttributes, pairs);
        else draft.GetOrAddDefaultSet("crm_config", words.Keyword).SetPairs(pairs);
    }

    /// <summary>
    /// Applies one of three forms: <c>set create</c> adds a set of defaults, <c>set update</c> changes a named set, and
    /// the plain form changes the section's default set.
    /// </summary>
    private void SetDefaults(string section)
    {
        var isNew = words.TakePhrase("set create");
        XElement set;
        if (isNew) set = words.ParseOptions(words.Keyword.CreateElement("meta_attributes"));
        else if (words.TakePhrase("set update")) set = draft.Get(words.TakeName("a set"), "meta_attributes");
        else set = draft.GetOrAddDefaultSet(section, words.Keyword);
        // Skip the optional keyword before the pairs.
        words.TakeKeyword("update", "meta");
        set.SetPairs(words.TakePairs());
        if (!isNew) return;

        // A new set may end with a rule that limits where it applies, and has yet to be added to the draft.
        if (words.TakeKeyword("rule") is { } keyword)
            set.AddFirst(words.TakeRule(keyword).WithOptions([keyword.WithText("score=INFINITY")]));
        draft.Add(draft.Section(section), set, $"{section}-meta_attributes");
    }

    /// <summary>
    /// Adds a fencing level. <paramref name="target"/> is the target word split at '%': either a node name alone, or a
    /// kind and a value, as in <c>regexp%web.*</c>.
    /// </summary>
    private void AddFencingLevel(CibWord levelNumber, string[] target)
    {
        CibWord[] devices = [words.TakeName("a fence device"), .. words.TakeAll(word => !word.IsPair)];
        var targetKind = target is [var kind, _] ? kind : "node";
        var level = PcsElements.CreateFencingLevel(levelNumber, targetKind, target[^1], devices);
        draft.Section("fencing-topology").Add(words.ParseOptions(level, "id"));
    }

    private void SetAttributeOnNodes(string setting)
    {
        var nodes = flags.Consume("--all") is null
            ? words.TakeAll(_ => true).ConvertAll(draft.GetOrAddNode)
            : [.. draft.Section("nodes").Elements()];
        if (nodes is []) throw words.Keyword.CreateFault("the script does not tell which nodes are meant; name them");
        foreach (var node in nodes) node.SetPairsIn(InstanceAttributes, words.Keyword.WithText(setting));
    }

    private void AddAlertOrRecipient(XElement parent, string kind)
    {
        var element = words.ParseOptions(words.Keyword.CreateElement(kind));
        while (words.TakeKeyword("options", "meta") is { } listKeyword)
            element.SetPairsIn(
                listKeyword.IsKeyword("meta") ? "meta_attributes" : InstanceAttributes, words.TakePairs());
        // The section of alerts has no id, so this gives "alert" for an alert, and "ID-recipient" for a recipient.
        var idPrefix = $"{parent.AttributeText("id")}-{kind}".TrimStart('-');
        draft.Add(parent, element, idPrefix);
    }
}
