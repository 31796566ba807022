using Ocf.Kernel;
using Ocf.Pacemaker;
using Ocf.Resources.Scheduling;

namespace Ocf.TestbedCli;

/// <summary>
/// Computes placements from the original CIB (Pacemaker's configuration) by Pacemaker's rules, so that the import
/// cannot influence the answer.
/// </summary>
internal sealed class PacemakerPlacement(PacemakerOrigin origin, RehearsedCluster cluster)
{
    /// <summary>The plans so far, by the nodes that are not in standby and those that have a promotion score.</summary>
    private readonly Dictionary<(NodeSet Nodes, NodeSet Scored), Schedule> _plans = [];

    /// <summary>Whether the service starts on these nodes, if nothing runs yet and the others are in standby.</summary>
    public bool StartsOn(RehearsedService service, NodeSet activeNodes) =>
        StartsOn(service, activeNodes, scoredNodes: activeNodes);

    /// <summary>
    /// Whether the service starts for at least one choice of the promoted instances. In a real cluster the agents set
    /// the promotion scores, so a plan in which all nodes have the same score is no evidence that the service stays
    /// down. Each node is therefore also tried as the only one with a score.
    /// </summary>
    public bool MayStart(RehearsedService service, NodeSet activeNodes)
    {
        if (StartsOn(service, activeNodes)) return true;
        if (!origin.Files.Primitives.Any(origin.IsPromotable)) return false;
        var workingChoices = activeNodes.Where(node => StartsOn(service, activeNodes, scoredNodes: NodeSet.Of(node)));
        return !workingChoices.IsEmpty;
    }

    /// <param name="scoredNodes">The nodes on which the instances have a promotion score.</param>
    private bool StartsOn(RehearsedService service, NodeSet activeNodes, NodeSet scoredNodes)
    {
        if (!_plans.TryGetValue((activeNodes, scoredNodes), out var plan))
        {
            plan = Scheduler.Plan(BuildSchedulerInput(activeNodes, scoredNodes));
            _plans[(activeNodes, scoredNodes)] = plan;
        }

        // The service counts as started if its last member is placed, and is promoted where that is needed. Find that
        // member's id in the CIB. If the member has no primitive there, use the last primitive of the whole service.
        var lastPrimitive =
            origin.PrimitiveOf(service.LastMembers.First().Id) ?? origin.PartsOf(service.Id).LastOrDefault();
        var id = lastPrimitive is null ? service.Id : ClusterFiles.IdOf(lastPrimitive);
        return plan.Resources.Any(each => (each.Definition == id || each.CloneId == id) && each.Nodes.Count > 0
            && (!service.NeedsPrimary || each.Role == Role.Promoted));
    }

    /// <summary>
    /// Builds the scheduler's input for an idle, quorate cluster that holds all tickets. Every node is online, and all
    /// but <paramref name="activeNodes"/> are in standby.
    /// </summary>
    private SchedulerInput BuildSchedulerInput(NodeSet activeNodes, NodeSet scoredNodes)
    {
        var input = origin.Input;
        var ruleAttributes = new RuleAttributes(cluster.Original);
        var activeNodeNames = activeNodes.Select(origin.NameOf);
        // The node attributes once all agents run: those that the rehearsal assumes, those that the agents set (with
        // the value for the promoted role, if there is one), and an arbitrary positive promotion score, which Pacemaker
        // reads from "master-ID", for each promotable primitive.
        KeyValuePair<string, string>[] attributes =
        [
            .. cluster.AssumedAttributes,
            .. cluster.Original.Resources.SelectMany(ruleAttributes.GetAttributesSetBy)
                .Select(each => KeyValuePair.Create(each.Name, each.Promoted ?? each.Started)),
            .. origin.Files.Primitives.Where(origin.IsPromotable)
                .Select(each => KeyValuePair.Create($"master-{ClusterFiles.IdOf(each)}", "10")),
        ];
        return input with
        {
            HasQuorum = true,
            Tickets = [.. input.TicketConstraints.Select(
                each => new TicketState(each.Ticket, Granted: true, Standby: false)).Distinct()],
            Nodes = [.. input.Nodes
                .Select(node => node with { Attributes = [CreateAttributeOverrides(node), .. node.Attributes] })],
            Status =
            [
                .. input.Nodes.Where(node => node.Kind != NodeKind.Remote).Select(node =>
                    new NodeRecord(
                        node.Id,
                        node.Name,
                        InCluster: true,
                        ProcessOnline: true,
                        "member",
                        "member",
                        IsRemote: false,
                        Fenced: false,
                        UnderMaintenance: false,
                        Attributes: [],
                        Resources: [])),
            ],
        };

        // An attribute set with the highest priority, so that it overrides the node's own attributes.
        AttributeBlock CreateAttributeOverrides(NodeDefinition node) => new(
            Id: "", Resources.Score.Infinity, Rule: null,
            [new("standby", activeNodeNames.Contains(node.Name) ? "off" : "on"), .. GetAttributes(node)]);

        // All nodes get the same attributes, but only the scored nodes get the promotion scores.
        IEnumerable<KeyValuePair<string, string>> GetAttributes(NodeDefinition node) => attributes
            .DistinctBy(each => each.Key)
            .Where(each => !each.Key.StartsWith("master-", StringComparison.Ordinal)
                || scoredNodes.Select(origin.NameOf).Contains(node.Name));
    }
}
