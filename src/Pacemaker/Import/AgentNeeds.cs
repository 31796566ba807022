using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>Settings that an agent needs under Ocf and not under Pacemaker.</summary>
internal static class AgentNeeds
{
    public const string DemoteReason =
        "pgsqlms cannot stop a crashed primary that was not demoted, so its node would be fenced";

    /// <summary>
    /// Whether the resource needs <c>on-fail=demote</c> and lacks it. With the default <c>on-fail</c>, Pacemaker
    /// demotes a failed primary before it stops it, whereas Ocf only stops it.
    /// </summary>
    public static bool LacksDemote(Resource resource) =>
        resource.OnFail.Monitor == OnFail.Restart && resource.Agent.EndsWith(":pgsqlms", StringComparison.Ordinal);
}
