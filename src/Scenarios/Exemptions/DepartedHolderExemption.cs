using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Exempts a ticket lease whose holder has left the cluster.</summary>
internal static class DepartedHolderExemption
{
    public static Exemption Definition { get; } = new(
        "departed-holder",
        "A leaving node has stopped everything and was let go, but its daemon has not ended. It starts nothing again, "
        + "so a move does not wait for its lease. Covers only that lease, and no resource.");

    /// <summary>
    /// For invariant S16 (one-site): returns whether the holder of the lease has left, or was allowed to leave.
    /// </summary>
    public static bool Covers(IServiceTruth site, NodeId holder) => site.IsLetGo(holder);
}
