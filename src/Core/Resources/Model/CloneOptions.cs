namespace Ocf.Resources;

/// <summary>
/// The options of a clone: a resource or group that runs on several nodes at once, with at most one instance on each
/// (paper 4.4; Pacemaker's anonymous clone).
/// </summary>
/// <param name="Max">The maximum number of instances in the cluster (<c>clone-max</c>).</param>
/// <param name="PromotedMax">
/// How many of them are promoted (<c>promoted-max</c>): the databases that accept writes, for instance. Zero if the
/// agent knows no promoted role.
/// </param>
/// <param name="IsInterleaved">
/// Whether another clone that is ordered after this one waits only for the instance on its own node.
/// </param>
/// <param name="IsOrdered">The instances start one after the other.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record CloneOptions(int Max, int PromotedMax, bool IsInterleaved, bool IsOrdered)
{
    public bool IsPromotable => PromotedMax > 0;

    /// <summary>Whether the agents are notified before and after instances change (<c>notify</c>).</summary>
    public bool Notifies { get; init; }

    /// <summary>
    /// The number of instances that must run before anything ordered after the clone starts (<c>clone-min</c>).
    /// </summary>
    public int Min { get; init; }
}
