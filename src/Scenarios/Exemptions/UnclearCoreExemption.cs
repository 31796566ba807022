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
    /// </summary>
    public static bool Excuses(ITruth truth, WorkingCoreFinder coreFinder) =>
        !coreFinder.LacksExpectedMajorityView() && truth.Exempts(Definition);
}
