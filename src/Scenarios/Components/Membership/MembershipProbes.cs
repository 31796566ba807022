namespace Ocf.Scenarios;

/// <summary>
/// The coverage probes for the kinds of view that get installed. A probe counts how often test runs reach the event
/// that its text describes.
/// </summary>
public static class MembershipProbes
{
    public static Probe ViewOfAll { get; } = new("membership: a view of all nodes");

    public static Probe ViewOfMany { get; } = new("membership: a view of some nodes");

    public static Probe ViewOfOne { get; } = new("membership: a view of one node alone");

    public static Probe ViewOfSameMembers { get; } = new("membership: a new view of the same members");

    public static IReadOnlyList<Probe> All { get; } =
    [
        ViewOfAll, ViewOfMany, ViewOfOne, ViewOfSameMembers,
    ];
}
