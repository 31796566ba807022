using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>Explains whether a group can run on a node (paper 4.4.5).</summary>
/// <param name="Text">Such as "could run it" or "is in standby".</param>
/// <param name="Score">The group's placement score on the node; null where that does not matter.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct PlaceVerdict(NodeId Node, string Text, int? Score);

/// <summary>Turns the reasons recorded in a schedule into text for operators.</summary>
/// <param name="table">Has the details of each failure.</param>
internal sealed class ScheduleExplainer(ClusterSchedule schedule, ResourceTable table)
{
    /// <summary>The opening words of the reason for every placement that no operator has asked for.</summary>
    public const string BestScoreText = "no free node has a better score";

    /// <summary>Limits the colocations that an explanation follows, since each group of a chain needs one.</summary>
    private const int MaxColocationChain = 32;

    public ClusterSchedule Schedule => schedule;

    private Configuration.ClusterConfiguration Cluster => schedule.Input.Model.Cluster;

    /// <summary>
    /// Computes a schedule only in order to explain it. It assumes quorum and complete reports, so it also works in a
    /// situation in which the coordinator would wait.
    /// </summary>
    public static ScheduleExplainer Explain(Situation situation)
    {
        var input = Planner.CreateInput(situation with { Quorate = true, Reported = situation.Members });
        return new(ClusterSchedule.Create(input), situation.Table);
    }

    /// <summary>
    /// Returns why the group may not run on the node, as a clause that follows the node's name; null if it may.
    /// </summary>
    public string? ExplainBan(ResourceGroup group, NodeId node) =>
        schedule.GetBanReason(group, node) is { Exists: true } ban ? FormatBan(ban, node) : null;

    /// <summary>Returns a clause, with the node's name, for each of the nodes that is banned for the group.</summary>
    public IEnumerable<string> ExplainBans(ResourceGroup group, NodeSet nodes) =>
        nodes.Select(node => ExplainBan(group, node) is { } ban ? $"{Cluster.NameOf(node)} {ban}" : null)
            .OfType<string>();

    /// <summary>Explains why no node may run the group: the bans, and any promotion score that matters.</summary>
    public string ExplainNoNode(ResourceGroup group)
    {
        // The nodes from which only a colocation bans the group. If the group must run beside a promoted instance, then
        // a low promotion score on these nodes is the real reason.
        var nodesBannedByColocation =
            Cluster.AllNodes.Where(node => schedule.GetBanReason(group, node).Kind == ReasonKind.Colocation);
        var scores =
            FindFollowedPromotedRoles(group)
                .SelectMany(primary => ExplainLowerPromotionScores(primary, nodesBannedByColocation));
        var clauses = ExplainBans(group, Cluster.AllNodes).Concat(scores);
        return $"no node may run it: {string.Join("; ", clauses)}".TrimEnd(':', ' ');
    }

    /// <summary>Explains why a group runs on one node although an operator moved it to another.</summary>
    public string ExplainFailedMove(ResourceGroup group, NodeId currentNode, NodeId requestedNode) =>
        string.Join(
            ": ", ExplainBans(group, NodeSet.Of(requestedNode)).Prepend($"it runs on {Cluster.NameOf(currentNode)}"));

    /// <summary>Returns a verdict for each node: whether it runs the group, could run it, or why it may not.</summary>
    public PlaceVerdict[] GetNodeVerdicts(ResourceGroup group) => Cluster.AllNodes.Select(node =>
        // A group's last member starts last, so its state stands for the whole group.
        table[node, group.Members[^1].Index].State switch
        {
            ResourceState.Promoted => new(node, "runs it, promoted", schedule.GetScore(group, node)),
            ResourceState.Started => new(node, "runs it", schedule.GetScore(group, node)),
            _ when ExplainBan(group, node) is { } ban => new(node, ban, Score: null),
            _ => schedule.GetScore(group, node) is >= 0 and var score
                ? new(node, "could run it", score)
                : new PlaceVerdict(node, "could run it", Score: null),
        });

    /// <summary>Returns a clause that says why the step is planned.</summary>
    public string Explain(in PlannedAction step)
    {
        var group = schedule.Input.Model.GroupOf(step.Resource);
        var node = step.Node;
        if (step.Action is AgentAction.Start or AgentAction.Promote or AgentAction.MigrateFrom)
            return schedule.HasPreference(ReasonKind.Move, group, node)
                ? "an operator moved it there"
                : string.Join("; ", ExplainBans(group, Cluster.AllNodes - node).Prepend(BestScoreText));
        var reason = schedule.GetStopReason(step.Resource, node);
        return reason.Kind switch
        {
            ReasonKind.Failed => $"{reason.Subject} failed there ({GetSubjectStatus(reason, node).Reason})",
            ReasonKind.Restart => $"{reason.Subject} is to be restarted",
            ReasonKind.Redefined => $"{reason.Subject} has a new definition",
            ReasonKind.Disabled => $"{reason.Subject} is disabled",
            ReasonKind.KeptDown => "it has failed, and its on-fail is stop",
            ReasonKind.RunsTwice => "it runs on several nodes",
            ReasonKind.Leftover => "it runs on another node now",
            ReasonKind.Move => $"an operator moved it to {reason.Subject}",
            ReasonKind.Unsteady => $"{reason.Subject} is degraded, has a full disk, or was fenced repeatedly",
            ReasonKind.BetterScore => $"{reason.Subject} has the better score",
            ReasonKind.Surplus => "its clone has enough instances on other nodes",
            ReasonKind.NotPromotable => "it no longer qualifies for the promoted role",
            ReasonKind.Dependency => $"it depends on {reason.Subject}, which changes state or does not run",
            ReasonKind.LostPrerequisite => $"{reason.Subject} is ordered after a resource that has been deleted",
            _ => $"{Cluster.NameOf(node)} {FormatBan(reason, node)}",
        };
    }

    /// <summary>The promoted roles with which the group must share a node, directly or through others.</summary>
    private IEnumerable<ResourceRole> FindFollowedPromotedRoles(ResourceGroup group)
    {
        var rules = schedule.Input.Model.PlacementRules;
        var chain = group.Members.Select(member => new ResourceRole(member.Index)).ToList();
        var visited = new SortedSet<int>(chain.Select(role => role.Index));
        for (var i = 0; i < Math.Min(chain.Count, MaxColocationChain); i++)
        {
            var colocations =
                rules.GetRulesForDependent(chain[i]).Where(rule => rule is { IsAntiColocation: false, IsOrder: false });
            foreach (var primary in colocations.SelectMany(rule => rule.Primaries))
                if (visited.Add(primary.Index))
                    chain.Add(primary);
        }

        return chain.Where(role => role.IsPromoted);
    }

    /// <summary>
    /// Returns a clause for each replica that is not promoted because of its lower promotion score. Placement never
    /// overrules an agent's scores, so a lower one may be what keeps a service down.
    /// </summary>
    private IEnumerable<string> ExplainLowerPromotionScores(ResourceRole primary, NodeSet nodes)
    {
        var promoted = schedule.GetFinalNodes(primary);
        if (promoted.IsEmpty) return [];
        var id = Cluster.Resources[primary.Resource].Id;
        var promotedNode = promoted.Lowest;
        var replicas = (schedule.GetFinalActiveNodes(primary.Resource) & nodes) - promoted;
        var weaker = replicas.Where(node => GetPromotionScore(node) < GetPromotionScore(promotedNode));
        return weaker.Select(
            node => $"{id} has a lower promotion score on {Cluster.NameOf(node)} ({GetPromotionScore(node)}) "
                + $"than on {Cluster.NameOf(promotedNode)} ({GetPromotionScore(promotedNode)}), so it is not "
                + $"promoted there");

        int? GetPromotionScore(NodeId node) => schedule.Input[primary.Resource, node].PromotionScore;
    }

    /// <summary>Returns the text of a ban, as a clause that follows the node's name.</summary>
    private string FormatBan(Reason ban, NodeId node) => ban.Kind switch
    {
        ReasonKind.Absent => "is offline",
        ReasonKind.Locked => "is locked",
        ReasonKind.Standby => "is in standby",
        ReasonKind.Leaving => "is leaving",
        ReasonKind.StandbyByFailure => "is in standby after a failure",
        ReasonKind.NegativeScore => "has a negative score for it",
        ReasonKind.Zone => $"is outside the zone {ban.Subject}",
        ReasonKind.Discovery => "is ruled out by resource-discovery",
        ReasonKind.Location or ReasonKind.Rule or ReasonKind.Colocation => $"is ruled out by '{ban.Subject}'",
        ReasonKind.NotAdmitted => "has no location constraint that allows it, and symmetric-cluster is false",
        ReasonKind.ZoneQuorum => $"lacks the quorum of the zone {ban.Subject}",
        ReasonKind.OperatorBan => "is banned by an operator (until 'ocf resource unmove')",
        ReasonKind.Setting => $"is ruled out by {ban.Subject}",
        ReasonKind.InstanceLimit => $"has as many instances of {ban.Subject} as one node may",
        ReasonKind.Ticket => $"may run it only with the ticket {ban.Subject}",
        ReasonKind.Failures => GetSubjectStatus(ban, node) switch
        {
            { FailCount: 0, Ban: ResourceBan.None } => $"is banned after failures of {ban.Subject} before its restart",
            { FailCount: 0 } status => $"cannot run {ban.Subject} ({status.Reason})",
            { FailCount: 1 } status => $"is banned after a failure of {ban.Subject} ({status.Reason})",
            var status => $"is banned after {status.FailCount} failures of {ban.Subject} ({status.Reason})",
        },
        ReasonKind.RepeatedFailures =>
            $"is avoided, because {ban.Subject} keeps failing there ({GetSubjectStatus(ban, node).Reason})",
        ReasonKind.Invalid => $"is ruled out, because the parameters of {ban.Subject} are invalid",
        ReasonKind.Health => $"has {ban.Subject}",
        ReasonKind.StaleState => "waits for the replicated state",
        ReasonKind.ToFence => "is to be fenced",
        ReasonKind.Maintenance => "is in maintenance",
        ReasonKind.Rival => $"has a blocked or unmanaged resource that {ban.Subject} must avoid",
        ReasonKind.Migration => "is ruled out until the migration of its group has ended",
        ReasonKind.LeftToRival => $"is kept for another resource, which '{ban.Subject}' would otherwise displace",
        ReasonKind.Capacity => "has too little capacity left",
        ReasonKind.Prerequisite => $"cannot start it, because it waits for {ban.Subject}",
        ReasonKind.Cycle => "cannot start it, because its order constraints form a cycle",
        ReasonKind.Sibling => "is ruled out by the rest of its group or clone",
        ReasonKind.Reconsidered => $"is ruled out, so that {ban.Subject} can run",
        _ => throw new InvariantViolation($"{ban.Kind} is no ban"),
    };

    private ResourceStatus GetSubjectStatus(Reason reason, NodeId node) =>
        table[node, Cluster.FindResource(reason.Subject ?? "")];
}
