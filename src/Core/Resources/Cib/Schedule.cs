namespace Ocf.Resources.Scheduling;

/// <summary>
/// The scheduler's result: the actions that the cluster should take next, and the placement of resources after them.
/// </summary>
/// <param name="Scores">The placement score of each resource on each node.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Schedule(
    IReadOnlyList<PlacedResource> Resources,
    IReadOnlyList<PlannedAction> Actions,
    IReadOnlyList<PlacementScore> Scores)
{
    /// <summary>The plan, grouped by instance. The sequence is computed lazily.</summary>
    internal IEnumerable<InstanceChange> Changes { get; init; } = [];
}

/// <summary>What a plan does to a primitive, or to an instance of one.</summary>
internal sealed record InstanceChange(
    PlacedResource Before, PlacedResource After, bool HasFailed, IReadOnlyList<PlannedAction> Steps);

/// <summary>A primitive, or an instance of one in a clone, after the plan was carried out.</summary>
/// <param name="Definition">The id of the configured primitive, without an instance number.</param>
/// <param name="CloneId">The clone or bundle around it; null if it stands alone.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PlacedResource(
    string Id, string Definition, string? CloneId, Role Role, IReadOnlyList<string> Nodes);

/// <summary>One step of the plan.</summary>
/// <param name="Resource">Null for a step that concerns a node as a whole.</param>
/// <param name="IsPseudo">True for a step that only marks a point in the plan, and that no node carries out.</param>
/// <param name="After">The indexes of the steps that must come first.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PlannedAction(
    string Task,
    string? Resource,
    string? Node,
    long IntervalMs,
    bool IsPseudo,
    string Reason,
    IReadOnlyList<int> After);

/// <summary>How strongly a resource prefers a node. Minus infinity means that it must not run there.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PlacementScore(string Resource, string Node, int Score);
