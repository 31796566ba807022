using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Maintains the cluster file that the simulated operators want, in the simulator or the lab. That file is built in
/// three layers: the scenario's original file, then the edits (<c>ocf</c> command lines) that are in force, and then
/// the last <see cref="ClusterChange"/>. A method that returns a string returns null on success, or else the reason
/// for refusal.
/// </summary>
/// <param name="original">The scenario's cluster, without any edit.</param>
/// <param name="applyToEnvironment">Makes the test environment apply a change on top of the edited cluster.</param>
/// <param name="killClient">Kills the client that is applying a file. Returns false if no client runs.</param>
internal sealed class EditedCluster(
    ClusterConfiguration original, Action<ClusterConfiguration, ClusterChange> applyToEnvironment,
    Func<bool> killClient)
    : IClusterEditor
{
    // The edits in force, oldest first. Each is a command line, such as "resource update db version=2".
    private List<string> _edits = [];
    private ClusterChange _change = new();

    private ClusterEdits EditApplier => field ??= new ClusterEdits(original, ClusterWriter.BuildTree(original));

    public string? Apply(ClusterChange change) => ApplyOrRefuse(_edits, change);

    public string? AddEdit(string edit) => ApplyOrRefuse([.. _edits, edit], _change);

    /// <summary>Removes the last occurrence of the edit.</summary>
    public string? RemoveEdit(string edit)
    {
        var removedIndex = _edits.LastIndexOf(edit);
        return ApplyOrRefuse([.. _edits.Where((_, i) => i != removedIndex)], _change);
    }

    public bool KillClient() => killClient();

    /// <summary>Applies the edits and the change. Returns null on success, or else the reason for refusal.</summary>
    private string? ApplyOrRefuse(List<string> edits, ClusterChange change)
    {
        string? error = null;
        var edited = edits.Count == 0 ? original : EditApplier.Apply(edits, out error);
        if (edited is null) return error;

        // A change cannot remove a group, or nodes (Absent), if the file has constraints that might name them.
        var isGroupRemovalBlocked = change.Removed is { } group && !ClusterChange.CanRemove(edited, group);
        var removesNodesDespiteLocations = !change.Absent.IsEmpty && edited.Locations.Count > 0;
        if (isGroupRemovalBlocked || removesNodesDespiteLocations)
            return "a scenario cannot have an added constraint while a resource or node is removed";
        _edits = edits;
        _change = change;
        applyToEnvironment(SimulatedCluster.WithActualFenceScopes(edited), change);
        return null;
    }
}
