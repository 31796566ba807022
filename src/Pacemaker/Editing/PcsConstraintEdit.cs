using System.Text;
using System.Xml;
using System.Xml.Linq;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>
/// Applies a <c>pcs constraint</c> command to a cluster file.
/// </summary>
/// <remarks>
/// The edit is tried in two ways. The direct edit writes the command's words to the file as they were entered, which
/// works for simple constraints. Any other command, such as one with sets or rules, is translated:
/// <list type="number">
/// <item>The file's resources are copied into a "draft", which is Pacemaker's XML configuration (CIB).</item>
/// <item>The command is applied to the draft, as pcs would apply it.</item>
/// <item>The draft is imported like any Pacemaker configuration. The import's "remarks" list what it changed.</item>
/// <item>The constraints of the imported cluster are added to the file.</item>
/// </list>
/// </remarks>
/// <param name="Kind">The word after <c>constraint</c>, such as <c>order</c> or <c>location</c>.</param>
/// <param name="Words">The words after the kind, such as <c>set fs vip setoptions kind=Optional</c>.</param>
/// <param name="MayExist">Whether it is no error if the same constraint exists already.</param>
internal sealed record PcsConstraintEdit(string Kind, IReadOnlyList<string> Words, bool MayExist) : FileEdit
{
    private const string ConstraintsKey = "constraints";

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
        // First try the direct edit, which writes the words to the file as they are.
        FileEdit directEdit = new PcsConstraint(Kind, Words);
        var changed = file;
        var fault = (MayExist ? new MayExist(directEdit) : directEdit).Change(ref changed);

        // A translation cannot do better for a removal, for a duplicate, or if the direct edit gave a valid file.
        var isRemoval = Words is ["remove" or "delete", ..];
        var isDuplicate = fault is { Kind: EditFaultKind.Exists };
        var isDirectResultFinal = isRemoval || isDuplicate || (fault is null && IsValid(changed));
        if (!isDirectResultFinal)
        {
            var translated = file;
            var translationFault = ApplyThroughImport(ref translated);
            if (translationFault is null) changed = translated;
            // The translation's outcome counts if it has succeeded, has found a duplicate, or is the only attempt that
            // could understand the syntax. Otherwise the direct edit's outcome stands.
            if (translationFault is null or { Kind: EditFaultKind.Exists } || UsesPcsOnlySyntax)
                fault = translationFault;
        }

        if (fault is null) file = changed;
        return fault;
    }

    private static bool IsValid(YamlMapping file) =>
        ClusterFileReader.Read(Encoding.UTF8.GetBytes(YamlWriter.Write(file)), fileName: "").Value is not null;

    /// <summary>
    /// Completes the draft, which is a copy of the file's resources as CIB elements, so that it can be imported. Adds
    /// the nodes, and a dummy resource for each tag. Returns the draft's <c>configuration</c> element.
    /// </summary>
    private static XElement PrepareForImport(PcsDraft draft, YamlMapping file)
    {
        // Each element of a draft needs a position in a source text, for error messages. Any one will do here.
        var position = CibWord.FindSourceWord(draft.Section("nodes"));
        // The file's nodes are either a mapping by name, or a list of names.
        var nodes = (file.Find("nodes") as YamlMapping)?.Entries.Select(each => each.Key)
            ?? file.ItemsOf("nodes").OfType<YamlScalar>();
        foreach (var node in nodes) draft.GetOrAddNode(position.WithText(node.Value));
        foreach (var (tag, _) in (file.Find("tags") as YamlMapping)?.Entries ?? [])
            draft.Add(draft.Section("resources"), position.CreateElement("primitive", ("id", tag.Value)));
        // Constraints do not depend on agents or parameters, so every primitive becomes a Dummy.
        var resources = draft.Section("resources");
        resources.Descendants(FileDraft.ParameterSetName).Remove();
        foreach (var primitive in resources.Descendants("primitive"))
            CrmResources.SetAgent(primitive, position.WithText("Dummy"));
        // Without this the import would drop a score of zero, which matters in an opt-in cluster.
        draft.GetOrAddDefaultSet("crm_config", position).SetPairs(position.WithText("symmetric-cluster=false"));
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
    private EditFault? ApplyThroughImport(ref YamlMapping file)
    {
        var draft = new FileDraft(file, [Kind, .. Words], includeAllResources: true);
        try
        {
            var configuration = PrepareForImport(draft.Pcs, file);

            // Import once before the command has run, so that the remarks which the command causes can be told apart.
            var earlierRemarks = Import(configuration).Remarks.Select(each => each.What).ToHashSet();
            draft.Apply("constraint", (words, _) => new PcsConstraintCommands(words, draft.Pcs).Apply());

            // Refuse a constraint that names an unknown resource.
            var references =
                configuration.GetOrAddChild(ConstraintsKey).Elements().SelectMany(ClusterFiles.GetResourceReferences);
            if (references.FirstOrDefault(each => draft.Find(each.Value) is null) is { } unknown)
                return ResourceTree.CreateUnknownResourceFault(file, unknown.Value);

            var imported = Import(configuration);
            foreach (var remark in imported.Remarks.Where(each => !earlierRemarks.Contains(each.What)))
            {
                // A remark that is more than cosmetic means that Ocf cannot express the constraint.
                if (remark.Impact != ImportImpact.Cosmetic)
                    return EditFault.Misread(remark.What.Replace("is left out", "cannot be added"));
                _notes.Add(remark.What);
            }

            // pcs lets the user give a constraint an id, which the cluster file cannot store.
            var hasId = (Words is ["add", ..] && Kind == "location") || Words.Any(word => word.Split('=') is ["id", _]);
            if (hasId) _notes.Add("a constraint has no id; 'ocf constraint list' shows the words that name it");
            return AddImportedConstraints(ref file, ClusterWriter.BuildTree(imported.Cluster));
        }
        catch (CibFault fault)
        {
            return draft.ToEditFault(fault);
        }
        catch (Exception fault) when (fault is XmlException or ArgumentException)
        {
            return EditFault.Misread(fault.Message);
        }
    }

    /// <summary>Adds the imported constraints to the file. Returns null on success.</summary>
    /// <param name="file">The file to change.</param>
    /// <param name="imported">A cluster file whose constraints are those of the command.</param>
    private EditFault? AddImportedConstraints(ref YamlMapping file, YamlMapping imported)
    {
        // The import stores plain node scores with the resources, and not under 'constraints'. Describe the imported
        // file without that section to get only those scores, each as the words of a constraint, and add them.
        var scores = ConstraintTree.Describe(imported.Put(ConstraintsKey, null)).ToList();
        foreach (var score in scores)
            if (ConstraintTree.Add(ref file, score.Split(' ')) is { } fault)
                return fault;

        var requestedConstraints = imported.ItemsOf(ConstraintsKey).OfType<YamlMapping>().ToList();
        if (requestedConstraints is [] && scores is [])
            return EditFault.Misread("this constrains nothing; check the sets");
        if (requestedConstraints is []) return null;

        var existingByName = file.ItemsOf(ConstraintsKey).OfType<YamlMapping>().ToLookup(ConstraintTree.FormatName);
        // Skip the constraints that the file already has with the same settings.
        var newConstraints = requestedConstraints.FindAll(
            each => !existingByName[ConstraintTree.FormatName(each)].Any(each.ContentEquals));
        // If a remaining constraint has the name of an existing one, their settings differ, which is an error.
        var conflict = newConstraints.Find(each => existingByName.Contains(ConstraintTree.FormatName(each)));
        // It is also an error if all requested constraints exist already, unless MayExist tolerates that.
        if (newConstraints is [] && !MayExist) conflict = requestedConstraints[0];
        if (conflict is not null)
            return new(EditFaultKind.Exists, $"there is a constraint '{ConstraintTree.FormatName(conflict)}' already");
        file = file.PutItems(ConstraintsKey, [.. file.ItemsOf(ConstraintsKey), .. newConstraints]);
        return null;
    }
}
