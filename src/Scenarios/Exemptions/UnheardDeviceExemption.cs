using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a node's wrong status from invariant L10 (true-conditions), if the status is wrong only because no member
/// has received the answer of a fence device.
/// </summary>
internal static class UnheardDeviceExemption
{
    public static Exemption Definition { get; } = new(
        "unheard-device",
        "A fence device works on a call that its node has given up, or a node is off by a device or watchdog whose "
        + "answer no member has.");

    /// <summary>
    /// Returns whether the exemption applies to a fact on which a node's status differs from the truth.
    /// </summary>
    public static bool Covers(ITruth truth, StatusAnswer mismatch) => mismatch switch
    {
        // The nodes cannot know that a device is still working on a call that they have given up.
        { Fact: "stable" } => mismatch.HasAbandonedFenceCall,
        // The node really is fenced and out of the view, but the status does not list it as fenced yet.
        { Fact: "fenced", Node: { } node } =>
            truth.Fenced(node) && mismatch.Absent.Contains(node) && !mismatch.Snapshot.Facts.Fenced.Contains(node),
        _ => false,
    };
}
