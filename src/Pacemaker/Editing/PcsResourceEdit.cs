using System.Xml.Linq;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>
/// Applies a <c>pcs resource</c> command to a cluster file. The resources that the command names are copied into a
/// draft in Pacemaker's XML form. The importer of pcs scripts runs the command on that draft, and the differences are
/// written back. Interactive commands and imported scripts therefore share one grammar, and the rest of the file keeps
/// its text.
/// </summary>
/// <param name="Words">The words after <c>pcs resource</c>, such as <c>group add web vip --before fs</c>.</param>
internal sealed record PcsResourceEdit(IReadOnlyList<string> Words) : FileEdit, IResourceCreation
{
    private readonly List<string> _notes = [];

    /// <summary>
    /// The timeouts that the agent recommends, by option name. Timeouts in the command override them.
    /// </summary>
    public IReadOnlyList<(string Option, TimeSpan Timeout)> AdvisedTimeouts { get; init; } = [];

    public string? CreatedId => Words is ["create", var id, ..] ? id : null;

    /// <summary>This edit without the agent's recommended timeouts; null if it has none.</summary>
    public FileEdit? WithoutAdvice => AdvisedTimeouts.Count == 0 ? null : this with { AdvisedTimeouts = [] };

    internal override IReadOnlyList<string> Notes => _notes;

    private OperationChange OperationChangeKind => Words switch
    {
        ["create", ..] => OperationChange.Create,
        ["op", "add", ..] => OperationChange.Add,
        ["op", ..] => OperationChange.Remove,
        _ => OperationChange.Update,
    };

    internal override EditFault? Change(ref YamlMapping file)
    {
        _notes.Clear();
        if (Words is ["create", var id, var agent, ..] && CreateResource.CheckIdIsFree(file, id, agent) is { } idInUse)
            return idInUse;
        var draft = new FileDraft(file, Words);
        var operationEdit = new OperationEdit(file, OperationChangeKind, AdvisedTimeouts, _notes);
        try
        {
            // A draft starts without operations, so a removal needs the existing ones to be copied in first.
            if (Words is ["op", "remove" or "delete", var name, ..] && draft.Find(name) is { } primitive)
                primitive.GetOrAddChild("operations").Add(operationEdit.GetExistingOperations(primitive));
            draft.Apply(
                "resource", (words, flags) => new PcsResourceCommands(words, flags, draft.Pcs).Apply(isDevice: false));
            file = new ResourceWriteBack(file, draft, EditOperations, _notes).BuildUpdatedFile();
            return null;
        }
        catch (CibFault fault)
        {
            return draft.ToEditFault(fault);
        }

        YamlMapping EditOperations(XElement primitive, YamlMapping resource) =>
            primitive.Element("operations") is null ? resource : operationEdit.Apply(primitive, resource);
    }
}
