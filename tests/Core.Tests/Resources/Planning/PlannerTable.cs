using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>
/// A situation drawn as text, one row for each node and one letter for each resource: <c>.</c> stopped, <c>R</c>
/// running, <c>s</c> starting, <c>t</c> stopping, <c>F</c> failed, <c>X</c> stop failed, <c>?</c> not probed,
/// <c>P</c> promoted, <c>p</c> promoting, <c>d</c> demoting, <c>e</c> expected, <c>l</c> departing, <c>L</c> departed.
/// A row of <c>-</c> is a node outside the view. The plan comes back as text too: <c>start r0 n1</c>.
/// </summary>
internal sealed class PlannerTable
{
    private const string Letters = "?.sRtFXpPdelL";

    private readonly ClusterConfiguration _configuration;
    private readonly string[] _rows;
    private readonly ResourceTable _table;
    private readonly int?[,] _scores;

    public PlannerTable(ClusterConfiguration configuration, params string[] rows)
    {
        Assert.Equal(configuration.Nodes.Count, rows.Length);
        _configuration = configuration;
        _rows = rows;
        _table = new ResourceTable(configuration);
        _scores = new int?[configuration.Resources.Count, configuration.Nodes.Count];
        var members = NodeSet.Empty;
        for (var node = 0; node < rows.Length; node++)
        {
            if (rows[node] == "-") continue;
            Assert.Equal(configuration.Resources.Count, rows[node].Length);
            members += new NodeId((byte)node);
            for (var resource = 0; resource < rows[node].Length; resource++) Draw(node, resource);
        }

        Situation = new Situation(configuration, _table)
        {
            Members = members,
            Quorate = true,
            Reported = members,
            KnownOff = configuration.AllNodes - members,
            Seen = members,
            Missed = configuration.AllNodes - members,
            DeadtimeOver = true,
            Condemned = NodeSet.Empty,
            Standby = NodeSet.Empty,
            Maintenance = NodeSet.Empty,
            IsManaged = [.. configuration.Groups.Select(group => group.IsManaged)],
            Leaving = NodeSet.Empty,
            IsWanted = [.. configuration.Groups.Select(group => group.Started)],
            Preferred = new NodeId?[configuration.Groups.Count],
            Banned = new NodeSet[configuration.Groups.Count],
            Pending = new PendingAction?[configuration.Resources.Count * configuration.Nodes.Count],
            LastTargets = new NodeId?[configuration.Groups.Count],
            PromotionScores = _scores,
        };
    }

    public Situation Situation { get; set; }

    public PlannerTable Failed(int node, int resource, int count = 0, ResourceBan ban = ResourceBan.None)
    {
        Draw(node, resource, count, ban);
        return this;
    }

    public PlannerTable Demands(int node, int resource, OnFail demand)
    {
        Draw(node, resource, 1, demand: demand);
        return this;
    }

    public PlannerTable LastOn(params int[] nodes)
    {
        Situation = Situation with { LastTargets = [.. nodes.Select(node => (NodeId?)new NodeId((byte)node))] };
        return this;
    }

    public PlannerTable Lost(params int[] nodes)
    {
        Situation = Situation with { KnownOff = Situation.KnownOff - Set(nodes), Seen = Situation.Seen | Set(nodes) };
        return this;
    }

    public PlannerTable Unseen(params int[] nodes)
    {
        Situation = Situation with
        {
            KnownOff = Situation.KnownOff - Set(nodes),
            Seen = Situation.Seen - Set(nodes),
            DeadtimeOver = false,
        };
        return this;
    }

    public string Text() => string.Join(' ', _rows);

    /// <summary>The action has ended well.</summary>
    public void Do(PlannedAction action)
    {
        var state = action.Action switch
        {
            AgentAction.Start or AgentAction.Demote or AgentAction.MigrateFrom => ResourceState.Started,
            AgentAction.Expect => ResourceState.Expected,
            AgentAction.MigrateTo => ResourceState.Departed,
            AgentAction.Promote => ResourceState.Promoted,
            _ => ResourceState.Stopped,
        };
        var row = _rows[action.Node.Index].ToCharArray();
        row[action.Resource] = Letters[(int)state];
        _rows[action.Node.Index] = new string(row);
        Draw(action.Node.Index, action.Resource);
    }

    public Plan Plan() => Planner.Make(Situation);

    public string[] Actions() => [.. Plan().Actions.Select(Text)];

    public string Why(int group = 0) => Plan().Obstacles[group].Describe(Situation.Configuration);

    private static string Text(PlannedAction action) =>
        $"{action.Action.ToString().ToLowerInvariant()} r{action.Resource} n{action.Node.Index}";

    private void Draw(
        int node, int resource, int count = 0, ResourceBan ban = ResourceBan.None, OnFail demand = OnFail.Ignore)
    {
        var state = (ResourceState)Letters.IndexOf(_rows[node][resource]);
        var reason = count > 0 || ban != ResourceBan.None ? "it broke" : "";
        int? score = _configuration.Resources[resource].IsPromotable && state.IsRunning()
            ? state == ResourceState.Promoted ? 10 : 5
            : null;
        _scores[resource, node] = score;
        _table.Set(new NodeId((byte)node), resource, new ResourceStatus(state, count, ban, 0, reason, demand));
    }
}
