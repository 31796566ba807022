namespace Ocf.Scenarios;

/// <summary>
/// Helpers for checkers in a test environment that lacks some facts, such as a cluster of real nodes. A checker checks
/// what it can, and the report lists the rest as not judged.
/// </summary>
internal static class PartialTruthExtensions
{
    /// <summary>
    /// Returns the facts that only the simulator has. In any other environment, records the check as not judged and
    /// returns null.
    /// </summary>
    /// <param name="checkName">What cannot be judged without them.</param>
    /// <param name="isNeeded">False if the check does not apply to this run, so that nothing is recorded.</param>
    public static IServiceTruth? GetSimulatorTruthOrSkip(this ITruth truth, string checkName, bool isNeeded = true)
    {
        if (truth is IServiceTruth simulatorTruth) return simulatorTruth;
        if (isNeeded) truth.RecordUnjudged(checkName);
        return null;
    }

    public static void RecordUnjudged(this ITruth truth, string checkName) =>
        truth.Exemptions.RecordUncheckedPart(checkName);
}
