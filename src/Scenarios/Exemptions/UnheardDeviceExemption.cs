using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>Exempts a wrong status if no member has received the answer of a fence device.</summary>
internal static class UnheardDeviceExemption
{
    public static Exemption Definition { get; } = new(
        "unheard-device",
        "A fence device works on a call that its node has given up, or a node is off by a device or watchdog whose "
        + "answer no member has.");

    /// <summary>
    /// For invariant L10 (true-conditions): returns whether the answer is wrong only because a fence device's result is
    /// unknown.
    /// </summary>
    public static bool Covers(ITruth truth, StatusAnswer answer) => answer switch
    {
        { Fact: "stable" } => answer.HasAbandonedFenceCall,
        { Fact: "fenced", Node: { } node } =>
            truth.Fenced(node) && answer.Absent.Contains(node) && !answer.Snapshot.Facts.Fenced.Contains(node),
        _ => false,
    };
}
