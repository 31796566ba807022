namespace Ocf.Resources;

/// <summary>
/// A clone whose instances differ from each other (<c>globally-unique</c>), or a bundle with its replicas. The
/// configuration has each instance as a group of its own, such as <c>ip-0</c>, so whatever keeps a resource from
/// running twice holds for an instance too.
/// </summary>
/// <param name="Pattern">The resource or group from the cluster file, of which each instance is a copy.</param>
/// <param name="Max">The number of instances (<c>clone-max</c>, <c>replicas</c>).</param>
/// <param name="NodeMax">The most instances on one node (<c>clone-node-max</c>, <c>replicas-per-host</c>).</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record UniqueClone(ResourceGroup Pattern, int Max, int NodeMax)
{
    /// <summary>
    /// The maximum number of instances. It is bounded because each instance gets a copy of all the clone's constraints.
    /// </summary>
    public const int MostInstances = 64;

    public string Id => Pattern.Id;

    /// <summary>Instances that start together do so in the order of their numbers.</summary>
    public bool IsOrdered { get; init; }

    /// <summary>How many instances are promoted (<c>promoted-max</c>); zero if the clone has no roles.</summary>
    public int PromotedMax { get; init; }

    /// <summary>The maximum number of promoted instances on one node (<c>promoted-node-max</c>).</summary>
    public int PromotedNodeMax { get; init; } = 1;

    public bool IsBundle { get; init; }

    /// <summary>The <c>network</c> of a bundle as the file has it; empty if replicas have no address.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Network { get; init; } = [];
}

/// <summary>Which instance of which clone a resource is part of.</summary>
/// <param name="Number">The zero-based number of the instance within its clone.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record CloneInstance(UniqueClone Owner, int Number);
