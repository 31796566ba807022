namespace Ocf.Scenarios;

/// <summary>Exempts the fencings of a node that tries again after a <c>fence-loop-window</c>.</summary>
internal static class FenceLoopAllowedExemption
{
    public static Exemption Definition { get; } = new(
        "fence-loop-allowed",
        "A node with a lasting fault tries again after a `fence-loop-window` without a fencing, and may then be fenced "
        + "twice more. A window of 0s turns the protection from fence loops off.");

    /// <param name="countSinceWindow">The node's fencings since it last went a whole window without one.</param>
    public static bool Excuses(ITruth truth, int countSinceWindow, int maxFencings) =>
        countSinceWindow <= maxFencings && truth.Exempts(Definition);
}
