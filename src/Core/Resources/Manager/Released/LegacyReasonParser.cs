namespace Ocf.Resources;

/// <summary>
/// Recovers flags from the reasons that nodes of releases before protocol level 5 send as text. The strings matched
/// here are the wording of those releases, so they must not change with the current wording.
/// </summary>
/// <remarks>
/// This folder keeps the resource manager compatible with earlier releases. <c>LegacyReasonParser</c> does all the text
/// matching, so that other code deals only with flags.
/// </remarks>
internal static class LegacyReasonParser
{
    /// <summary>
    /// Infers <see cref="ResourceStatus.IsUnmonitored"/> from the text that an earlier release sends.
    /// </summary>
    public static bool IndicatesUnmonitored(in ResourceStatus status) => status.IsDegraded
        && status.Reason.StartsWith("degraded: monitor could not be run by the node", StringComparison.Ordinal);

    /// <summary>Infers <see cref="OrderAnswered.IsWithdrawn"/> from the text that an earlier release sends.</summary>
    public static bool IndicatesWithdrawn(OrderAnswered answer) =>
        answer.Why.StartsWith("the move has failed, and is withdrawn", StringComparison.Ordinal);
}
