namespace Ocf.Scenarios;

/// <summary>Exempts runs whose lasting faults do not determine which nodes should form the view.</summary>
internal static class UnclearCoreExemption
{
    public static Exemption Definition { get; } = new(
        "unclear-core",
        "Lasting faults leave several views that could be right: broken links within each majority, two degraded "
        + "nodes, or one that reaches only a part of the others.");

    /// <summary>
    /// Excuses a run in which no single core, the set of healthy nodes that should form the view, could be identified.
    /// The caller, <see cref="ConvergenceChecker"/>, has already found no clear core, and has found that the cluster
    /// has not converged. This method only decides whether that is excused.
    /// </summary>
    /// <remarks>
    /// One case is never excused: the running nodes are healthy, each link is either good or cut, and some fully
    /// connected nodes have a majority, but no node has a view with a majority. Several views may be right then, but
    /// the cluster must form one of them. <c>LacksExpectedMajorityView</c> is true in that case. So its negation means
    /// that a view with a majority either exists or cannot be expected.
    /// </remarks>
    public static bool Excuses(ITruth truth, WorkingCoreFinder coreFinder) =>
        !coreFinder.LacksExpectedMajorityView() && truth.Exempts(Definition);
}
