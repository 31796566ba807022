namespace Ocf.Scenarios;

/// <summary>
/// Changes the cluster file during a scenario run. The methods that return a string return the reason why nothing was
/// applied, or null on success.
/// </summary>
internal interface IClusterEditor
{
    /// <summary>Applies a change in place of the previous one. Edits that were added stay in effect.</summary>
    string? Apply(ClusterChange change);

    /// <param name="edit">Arguments of <c>ocf</c>, such as <c>property set batch-limit=1</c>.</param>
    string? AddEdit(string edit);

    string? RemoveEdit(string edit);

    /// <returns>False if no client is at work.</returns>
    bool KillClient();
}
