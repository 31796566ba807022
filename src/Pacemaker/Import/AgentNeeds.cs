using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>Settings that an agent needs under Ocf and not under Pacemaker.</summary>
internal static class AgentNeeds
{
    public const string DemoteReason =
        "below protocol level 5 a crashed primary is stopped without a demotion, which pgsqlms cannot do";

    /// <summary>
    /// Whether the resource needs <c>on-fail=demote</c> and lacks it. With the default <c>on-fail</c>, Pacemaker
    /// demotes a failed primary before it stops it. Ocf does so only from protocol level 5 on, and a file does not say
    /// at which level its cluster runs.
    /// </summary>
    public static bool LacksDemote(Resource resource) =>
        resource.OnFail.Monitor == OnFail.Restart && resource.Agent.EndsWith(":pgsqlms", StringComparison.Ordinal);
}
