using Ocf.Kernel;
using Ocf.Pacemaker;
using Ocf.Resources.Scheduling;

namespace Ocf.Cli;

/// <summary>Plans the CIB itself by Pacemaker's rules, so that no translation has a part in the answer.</summary>
internal sealed class PacemakerPlacement(PacemakerOrigin origin, RehearsedCluster cluster)
{
    private readonly Dictionary<NodeSet, Schedule> _plans = [];

    /// <summary>Whether the service starts on these nodes, if nothing runs yet and the others are in standby.</summary>
    public bool Starts(RehearsedService service, NodeSet nodes)
    {
        if (!_plans.TryGetValue(nodes, out var plan)) _plans[nodes] = plan = Scheduler.Plan(InputFor(nodes));
        var last = origin.PrimitiveOf(service.Lasts.First().Id) ?? origin.PartsOf(service.Id).LastOrDefault();
        var id = last is null ? service.Id : ClusterFiles.IdOf(last);
        return plan.Resources.Any(each => (each.Definition == id || each.CloneId == id) && each.Nodes.Count > 0
            && (!service.NeedsPrimary || each.Role == Role.Promoted));
    }

    private SchedulerInput InputFor(NodeSet nodes)
    {
        var (input, rules, names) = (origin.Input, new RuleAttributes(cluster.Given), nodes.Select(origin.NameOf));
        KeyValuePair<string, string>[] attributes =
        [
            .. cluster.Assumed,
            .. cluster.Given.Resources.SelectMany(rules.SetBy)
                .Select(each => KeyValuePair.Create(each.Name, each.Promoted ?? each.Started)),
            .. origin.Files.Primitives.Where(origin.IsPromotable)
                .Select(each => KeyValuePair.Create($"master-{ClusterFiles.IdOf(each)}", "10")),
        ];
        return input with
        {
            HasQuorum = true,
            Tickets = [.. input.TicketConstraints.Select(each => new TicketState(each.Ticket, true, false)).Distinct()],
            Nodes = [.. input.Nodes.Select(node => node with { Attributes = [StateOf(node), .. node.Attributes] })],
            Status =
            [
                .. input.Nodes.Where(node => node.Kind != NodeKind.Remote).Select(node =>
                    new NodeRecord(node.Id, node.Name, true, true, "member", "member", false, false, false, [], [])),
            ],
        };

        AttributeBlock StateOf(NodeDefinition node) => new(
            "", Resources.Score.Infinity, null,
            [new("standby", names.Contains(node.Name) ? "off" : "on"), .. attributes.DistinctBy(each => each.Key)]);
    }
}
