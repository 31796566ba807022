namespace Ocf.Scenarios;

/// <summary>Where no cluster can keep what its file demands.</summary>
internal static class ConstraintExemptions
{
    public static Exemption ByHand { get; } = new(
        "by-hand",
        "The scenario itself has started or promoted the one instance that is too many.");

    public static Exemption UnseenChange { get; } = new(
        "unseen-change",
        "The other resource of a constraint has died, was handled by hand or was stopped by its own node, or its agent "
        + "has lied, and the coordinator could not know that when it ordered the action. Or a node stops alone, and "
        + "cannot know that a live migration has arrived.");

    public static Exemption LeftAlone { get; } = new(
        "left-alone",
        "The other resource of a constraint is unmanaged, under maintenance, blocked, or frozen by a ticket that is "
        + "missing, so it cannot be stopped first. A failed stop excuses only what a lease ends, or what is on "
        + "another node.");

    public static Exemption OutOfReach { get; } = new(
        "out-of-reach",
        "A resource stops before a dependent on another node, which its coordinator has lost, or because its own node "
        + "has no coordinator to wait for.");
}
