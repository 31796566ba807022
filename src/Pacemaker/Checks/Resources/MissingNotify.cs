using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Reports promotable resources that lack notify=true although their agent needs it. Some agents learn from
/// notifications which instance is the primary. Without them they refuse to start, or their replicas do not follow a
/// new primary. These agents are listed here, because meta-data also advertises the notify action for agents that do
/// not need it.
/// </summary>
internal static class MissingNotify
{
    private static readonly string[] AgentsThatNeedNotify =
        ["redis", "drbd", "mysql", "mariadb", "pgsql", "pgsqlms", "rabbitmq-server-ha", "conntrackd"];

    public static Check Check { get; } = new("missing-notify", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model) =>
        from resource in model.Primitives
        where AgentsThatNeedNotify.Contains(resource.Type) && resource.IsPromotable
        let owner = resource.IsCloned ? resource.Outermost : resource
        where !owner.IsMetaTrue("notify") && !Written.IsTrue(resource.Parameter("ignore_missing_notifications") ?? "")
        select Mistake.Error(
                new(owner),
                $"'{resource.Id}' is promotable without notify, which the agent {resource.Type} needs to follow a "
                + "change of the primary",
                $"set the meta attribute notify=true on '{owner.Id}'")
            .WithClusterFileRemedy("write 'notify: true' under 'clone'");
}
