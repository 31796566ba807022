namespace Ocf.Scenarios;

/// <summary>What all checkers of clients have in common.</summary>
internal static class ClientExemptions
{
    public static Exemption DegradedNode { get; } = new(
        "client-of-degraded-node",
        "A client may still wait when the run ends, if its node is degraded or lacks good links to a majority. A "
        + "reader of a topic or queue may also wait while its node lacks quorum, which L1 judges.");
}
