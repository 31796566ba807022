using System.Text;
using System.Xml;
using System.Xml.Linq;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>
/// Applies a <c>pcs constraint</c> command to a cluster file. A command that is already a valid constraint of the file
/// is written as it was entered. Any other, such as one with sets or rules, is translated by the reader of pcs scripts
/// and the import.
/// </summary>
/// <param name="Words">The words after the kind, such as <c>set fs vip setoptions kind=Optional</c>.</param>
internal sealed record PcsConstraintEdit(string Kind, IReadOnlyList<string> Words, bool MayExist) : FileEdit
{
    private const string Constraints = "constraints";

    private readonly List<string> _notes = [];

    internal override IReadOnlyList<string> Notes => _notes;

    /// <summary>
    /// Whether the command uses syntax that only pcs has. If so, the pcs reader's error is the one to report.
    /// </summary>
    private bool UsesPcsOnlySyntax => Words is ["set", ..] or [_, "rule", ..]
        || (Kind == "location" && Words is ["add", ..])
        || Words.Any(word => word.Split('=') is ["id" or "rsc-role" or "with-rsc-role", _]);

    internal override EditFault? Change(ref YamlMapping file)
    {
        _notes.Clear();
        FileEdit sentence = new PcsConstraint(Kind, Words);
        var changed = file;
        var fault = (MayExist ? new MayExist(sentence) : sentence).Change(ref changed);
        var isDecided = Words is ["remove" or "delete", ..] || fault?.Kind == EditFaultKind.Exists
            || (fault is null && IsValid(changed));
        if (!isDecided)
        {
            var translated = file;
            var refusal = Translate(ref translated);
            if (refusal is null) changed = translated;
            // If both attempts fail, the direct edit's error is reported, unless the translation's is more relevant.
            if (refusal is null or { Kind: EditFaultKind.Exists } || UsesPcsOnlySyntax) fault = refusal;
        }

        if (fault is null) file = changed;
        return fault;
    }

    private static bool IsValid(YamlMapping file) =>
        ClusterFileReader.Read(Encoding.UTF8.GetBytes(YamlWriter.Write(file)), fileName: "").Value is not null;

    /// <summary>
    /// Adds to the draft what the import needs besides the resources, and returns the configuration. A tag is
    /// represented by a resource of the same name.
    /// </summary>
    private static XElement Complete(PcsDraft draft, YamlMapping file)
    {
        var start = CibWord.Of(draft.Section("nodes"));
        var nodes = (file.Find("nodes") as YamlMapping)?.Entries.Select(each => each.Key)
            ?? file.ItemsOf("nodes").OfType<YamlScalar>();
        foreach (var node in nodes) draft.Node(start.With(node.Value));
        foreach (var (tag, _) in (file.Find("tags") as YamlMapping)?.Entries ?? [])
            draft.Add(draft.Section("resources"), start.Element("primitive", ("id", tag.Value)));
        // Constraints do not depend on agents or parameters, so every primitive becomes a Dummy.
        var resources = draft.Section("resources");
        resources.Descendants(FileDraft.Parameters).Remove();
        foreach (var primitive in resources.Descendants("primitive"))
            CrmResources.SetAgent(primitive, start.With("Dummy"));
        // Without this the import would drop a score of zero, which matters in an opt-in cluster.
        draft.DefaultSet("crm_config", start).Put(start.With("symmetric-cluster=false"));
        return resources.Parent ?? resources;
    }

    private static ImportedCluster Import(XElement configuration)
    {
        CrmLinker.AddIds(configuration);
        return ImportedCluster.Read(("", new XElement("cib", configuration).ToString()), corosync: null);
    }

    /// <summary>
    /// Runs the command on a draft, imports the draft, and adds the resulting constraints to the file. Returns null on
    /// success.
    /// </summary>
    private EditFault? Translate(ref YamlMapping file)
    {
        var draft = new FileDraft(file, [Kind, .. Words], hasAll: true);
        try
        {
            var configuration = Complete(draft.Pcs, file);
            // Remarks that the import makes even before the command has run are not about the command.
            var known = Import(configuration).Remarks.Select(each => each.What).ToHashSet();
            draft.Apply("constraint", (words, _) => new PcsConstraintCommands(words, draft.Pcs).Apply());
            var named = configuration.Part(Constraints).Elements().SelectMany(ClusterFiles.References);
            if (named.FirstOrDefault(each => draft.Find(each.Value) is null) is { } unknown)
                return ResourceTree.Unknown(file, unknown.Value);
            var imported = Import(configuration);
            foreach (var remark in imported.Remarks.Where(each => !known.Contains(each.What)))
            {
                if (remark.Impact != ImportImpact.Cosmetic)
                    return EditFault.Misread(remark.What.Replace("is left out", "cannot be added"));
                _notes.Add(remark.What);
            }

            var hasId = (Words is ["add", ..] && Kind == "location") || Words.Any(word => word.Split('=') is ["id", _]);
            if (hasId) _notes.Add("a constraint has no id; 'ocf constraint list' shows the words that name it");
            return AddAll(ref file, ClusterWriter.Tree(imported.Cluster));
        }
        catch (CibFault fault)
        {
            return draft.Explain(fault);
        }
        catch (Exception fault) when (fault is XmlException or ArgumentException)
        {
            return EditFault.Misread(fault.Message);
        }
    }

    /// <summary>Adds the imported constraints to the file. Returns null on success.</summary>
    /// <param name="imported">A cluster file whose constraints are those of the command.</param>
    private EditFault? AddAll(ref YamlMapping file, YamlMapping imported)
    {
        // The import stores plain node scores with the resources, and not under 'constraints'.
        var scores = ConstraintTree.Describe(imported.Put(Constraints, null)).ToList();
        foreach (var score in scores)
            if (ConstraintTree.Add(ref file, score.Split(' ')) is { } fault)
                return fault;
        var wanted = imported.ItemsOf(Constraints).OfType<YamlMapping>().ToList();
        if (wanted is []) return scores is [] ? EditFault.Misread("this constrains nothing; check the sets") : null;
        var present = file.ItemsOf(Constraints).OfType<YamlMapping>().ToLookup(ConstraintTree.Name);
        var added = wanted.FindAll(each => !present[ConstraintTree.Name(each)].Any(each.ContentEquals));
        // It is an error if a constraint exists with other settings, or if nothing is new and that is not tolerated.
        var existing = added.Find(each => present.Contains(ConstraintTree.Name(each)))
            ?? (added is [] && !MayExist ? wanted[0] : null);
        if (existing is not null)
            return new(EditFaultKind.Exists, $"there is a constraint '{ConstraintTree.Name(existing)}' already");
        file = file.PutItems(Constraints, [.. file.ItemsOf(Constraints), .. added]);
        return null;
    }
}
