using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Asks what the cluster would do with another cluster file. The node plans from the reports that it gathered for its
/// last status, so a client sends <see cref="GetStatus"/> first.
/// </summary>
/// <param name="Reloadable">
/// The resources whose agents can apply the new parameters without a stop, as a dry run of that file reported them.
/// </param>
[Wire(40, 4), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PreviewChange(
    [Max(ChangeConfiguration.MaxFile)] Payload File,
    [Max(ChangeDecided.MaxReloadable, 255)] IReadOnlyList<string> Reloadable) : PreviewRequest
{
    /// <summary>The configuration that the node has parsed from <see cref="File"/>; null if it has errors.</summary>
    internal ClusterConfiguration? Next { get; init; }

    internal override IReadOnlyList<ClientAnswer> Answer(ClusterConfiguration cluster)
    {
        if (Next is not { } next) return Previewed.CreateRefusal("that is no cluster file");
        // Host.Stack.Of finds a component of the node that answers. Null steps mean that there is no plan.
        // No plan can be made if the file keeps none of the current members.
        var keepsAnyMember = Host.Stack.Of<IMembership>().View?.Nodes.Overlaps(next.MemberNodes) == true;
        if (!keepsAnyMember) return Previewed.CreateParts(steps: null);
        // The resources that the file deletes or redefines must stop, unless their agents can reload.
        var deletedOrRedefinedIds =
            from each in cluster.Resources
            let index = next.FindResource(each.Id, each.Index)
            where index < 0 || !each.HasSameDefinition(next.Resources[index])
            select each.Id;
        var attributes = Host.Stack.Of<IAttributes>().All;
        return BuildAnswer(
            Manager.Foresee(next, attributes, Host.Date, [.. deletedOrRedefinedIds.Except(Reloadable)]), cluster, next);
    }
}
