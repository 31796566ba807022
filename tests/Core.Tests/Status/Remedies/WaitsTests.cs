using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests.Resources;

/// <summary>Each test makes a cluster wait, carries out a command that the status names, and sees all run.</summary>
public sealed class WaitsTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);
    private static readonly ClusterProperties Usual = ClusterProperties.Default;

    private ResourceCluster _cluster = new(Three());

    [Theory]
    [InlineData("node standby", "ocf node unstandby n1")]
    [InlineData("node maintenance", "ocf node unmaintenance n1")]
    [InlineData("resource ban g0", "ocf resource unmove g0")]
    [InlineData("resource unmanage g0", "ocf resource manage g0")]
    public void A_command_of_an_operator_is_taken_back(string command, string advice)
    {
        Start(Three());
        Run("ocf resource disable g0", $"ocf {command} n0", $"ocf {command} n1", $"ocf {command} n2");
        Run("ocf resource enable g0");
        Follow(advice);
    }

    [Fact]
    public void A_forced_move_in_vain_is_cancelled()
    {
        Start(Three());
        Run("ocf node standby n2", "ocf resource move g0 n2");
        Follow("ocf resource unmove g0");
    }

    [Theory]
    [InlineData("maintenance-mode")]
    [InlineData("stop-all-resources")]
    public void A_property_is_reset(string name)
    {
        var stops = name == "stop-all-resources";
        Start(Three() with { Properties = Usual with { StopAllResources = stops, MaintenanceMode = !stops } });
        Follow($"ocf property set {name}=false");
    }

    [Theory]
    [InlineData(OnFail.Restart, 1)]
    [InlineData(OnFail.Restart, 6)]
    [InlineData(OnFail.Stop, 1)]
    [InlineData(OnFail.Block, 1)]
    [InlineData(OnFail.Standby, 1)]
    public void A_failed_start_is_cleaned_up(OnFail onFail, int exitCode)
    {
        Start(Three(each => each with { OnFail = new(Start: onFail) }));
        Break(AgentAction.Start, exitCode);
        Run("ocf resource disable g0", "ocf resource enable g0");
        Follow("ocf resource cleanup r0");
    }

    [Fact]
    public void A_failed_stop_without_fencing_is_cleaned_up()
    {
        Start(Three() with { Properties = Usual with { FencingEnabled = false } });
        Break(AgentAction.Stop, 1);
        var home = _cluster.Where(0);
        Run($"ocf node standby n{home.Index}");
        Follow("ocf resource cleanup r0", () => _cluster.Agents.Kill(home, 0));
    }

    [Fact]
    public void A_probe_that_cannot_run_is_repeated()
    {
        Break(AgentAction.Monitor, 0, AgentOutcome.CouldNotRun);
        _cluster.World.BootAll();
        Follow("ocf resource refresh r0");
    }

    [Theory]
    [InlineData(MultipleActivePolicy.Block, "ocf resource refresh g0")]
    [InlineData(MultipleActivePolicy.StopOnly, "ocf resource cleanup r0")]
    public void A_second_copy_is_removed(MultipleActivePolicy policy, string advice)
    {
        Start(Three(group: each => each with { MultipleActive = policy, Scores = [9, 0, 0] }));
        var agents = _cluster.Agents;
        agents.Begin(_cluster[2].Id, agents.Calls.First(each => each.Call.Action == AgentAction.Start).Call);
        agents.Doubled.Clear();
        Run("ocf resource refresh r0");
        Follow(advice, () => agents.Kill(_cluster[2].Id, 0));
    }

    [Theory]
    [InlineData("ocf fence confirm n2")]
    [InlineData("on n2: systemctl start ocf")]
    public void A_node_that_cannot_be_fenced_is_confirmed_or_returns(string advice)
    {
        Start(Three(group: each => each with { Scores = [0, 0, 9] }));
        foreach (var node in _cluster.World.Nodes) node.Switch = _ => PowerOutcome.Failed;
        _cluster[2].PowerOff();
        Follow(advice);
    }

    [Theory]
    [InlineData("ocf fence confirm n2")]
    [InlineData("on n2: systemctl start ocf")]
    public void A_detached_node_is_confirmed_or_returns(string advice)
    {
        Start(Three(group: each => each with { Scores = [0, 0, 9] }));
        foreach (var node in _cluster.World.Nodes) node.Switch = _ => PowerOutcome.Failed;
        Run("ocf node maintenance n2");
        _cluster.Command(2, OperatorAction.Leave, 2);
        _cluster.Run(5)[2].PowerOff();
        Run("ocf node unmaintenance n2");
        Follow(advice);
    }

    [Fact]
    public void The_maintenance_of_a_resource_is_ended()
    {
        Start(Three(group: each => each with { IsUnderMaintenance = true }));
        Follow("ocf resource update g0 meta maintenance=false");
    }

    [Fact]
    public void A_minority_gets_another_node()
    {
        Start(Three());
        _cluster[1].PowerOff();
        _cluster[2].PowerOff();
        Follow("on n1: systemctl start ocf");
    }

    [Theory]
    [InlineData("on n1: systemctl start ocf")]
    [InlineData("ocf fence confirm n1")]
    public void One_of_a_pair_returns_from_a_blackout(string advice)
    {
        Start(TestResources.Cluster(2, 1) with { Quorum = new(TwoNode: true, WaitForAll: true) });
        foreach (var node in _cluster.World.Nodes) node.PowerOff();
        _cluster[0].Boot();
        Follow(advice);
    }

    [Theory]
    [InlineData("ocf resource refresh r0")]
    [InlineData("on n2: systemctl start ocf")]
    public void A_shutdown_lock_is_released(string advice)
    {
        var cluster = Three(group: each => each with { Scores = [0, 0, 9] });
        Start(cluster with { Properties = Usual with { ShutdownLock = true } });
        _cluster.Command(2, OperatorAction.Leave, 2);
        _cluster.Run(3)[2].PowerOff();
        Follow(advice);
    }

    [Fact]
    public void The_only_allowed_node_is_unlocked_and_started()
    {
        Start(Three(group: each => each with { Scores = [-1, -1, 0] }));
        Run("ocf node lock n2");
        _cluster.Run(3)[2].PowerOff();
        Run(Advised("ocf node unlock n2"));
        Follow("on n2: systemctl start ocf");
    }

    [Theory]
    [InlineData(Role.Unknown)]
    [InlineData(Role.Promoted)]
    public void A_ticket_is_granted(Role role)
    {
        var cluster = role == Role.Promoted ? Three(Promotable) : Three();
        Start(cluster with { Tickets = [new TicketConstraint("t", "site", "g0", role, "demote", [])] });
        Run("ocf node attribute master-r0 100 --until-boot --node NODE");
        Follow("ocf ticket grant site");
    }

    [Fact]
    public void An_instance_gets_a_promotion_score()
    {
        Start(Three(Promotable));
        foreach (var node in _cluster.World.Configuration.Names)
            _cluster[0].Raise(new SetAttribute(AttributeName.PromotionScore(node, "r0"), "-INFINITY", default));
        Follow("ocf node attribute master-r0 100 --until-boot --node NODE");
    }

    [Fact]
    public void The_resource_that_another_needs_is_enabled()
    {
        var together = new ColocationConstraint(
            "c", "g1", Role.Unknown, "g0", Role.Unknown, Score.Infinity, null, null, []);
        Start(TestResources.Cluster(3, 1, 1) with { Colocations = [together] });
        Run("ocf resource disable g0");
        Follow("ocf resource enable g0");
    }

    [Fact]
    public void A_configuration_that_allows_no_node_is_changed()
    {
        Start(Three(group: each => each with { Scores = [-1, -1, -1] }));
        Follow("ocf config apply FILE");
    }

    private static Resource Promotable(Resource resource) => resource with { CloneOptions = new(3, 1, false, false) };

    private static ClusterConfiguration Three(
        Func<Resource, Resource>? resource = null, Func<ResourceGroup, ResourceGroup>? group = null) =>
        TestResources.Cluster(3, Usual, resource ?? (each => each), group ?? (each => each), 1);

    private void Start(ClusterConfiguration configuration) =>
        (_cluster = new ResourceCluster(configuration)).World.BootAll().RunSeconds(4);

    private void Break(AgentAction action, int code, AgentOutcome outcome = AgentOutcome.Exited) =>
        _cluster.Agents.Fault = (_, call) => call.Action == action ? new AgentReply(0, outcome, code, "broken") : null;

    /// <param name="prepare">What the condition of the advice asks for.</param>
    private void Follow(string advice, Action? prepare = null)
    {
        var command = Advised(advice);
        _cluster.Agents.Fault = (_, _) => null;
        prepare?.Invoke();
        Run(command);
        _cluster.Run(30);
        Assert.Empty(WaitsOn(_cluster[0]));
        _cluster.AssertAllRun();
    }

    /// <summary>The wait lasts, and every node gives that advice.</summary>
    private string Advised(string advice)
    {
        foreach (var node in _cluster.Run(30).World.Nodes.Where(each => each.IsOn))
            Assert.Contains(
                advice,
                from wait in WaitsOn(node)
                from each in wait.Remedies
                select each.Command.StartsWith("ocf ") ? each.Command : $"{each.Condition}: {each.Command}");
        return advice;
    }

    private IReadOnlyList<WaitSummary> WaitsOn(MiniNode node)
    {
        var parts = Ask<StatusTold>(node, new GetStatus(true, GetStatus.InteractiveTimeout));
        return Assert.IsType<StatusDetails>(StatusTold.Join(parts).Details).Waits;
    }

    private List<T> Ask<T>(MiniNode node, ClientRequest request)
    {
        node.Answers.Clear();
        node.Raise(request);
        _cluster.Run(2);
        return [.. node.Answers.Select(each => each.Answer).OfType<T>()];
    }

    private void Run(params string[] commands)
    {
        foreach (var words in commands.Select(each => each.Split(' ')))
        {
            if (words is ["on", var name, "systemctl", "start", "ocf"]) _cluster[name[1] - '0'].Boot();
            else if (words is ["ocf", "property" or "config", ..] or ["ocf", "resource", "update", ..])
                foreach (var node in _cluster.World.Nodes)
                    node.Raise(new Reconfigured(Three(), 0));
            else _cluster[0].Raise(RequestOf(words[1..]));
            _cluster.Run(2);
        }
    }

    private ClientRequest RequestOf(string[] words) => words switch
    {
        ["ticket", "grant", var id] => new SetAttribute(AttributeName.Ticket(id), AttributeName.Granted, default),
        ["node", "attribute", var name, var value, "--until-boot", "--node", "NODE"] =>
            new SetAttribute(new(AttributeName.Transient, "n0", name), value, default),
        ["fence", "confirm", var node] when new FenceNode(node, "root", true, Timeout) is var request =>
            request with { Life = Ask<NodeFenced>(_cluster[0], request)[0].Life },
        ["node", var verb, var node] => Command(verb, node, ""),
        ["resource", var verb, var id, .. var node] => Command(verb, string.Concat(node), id),
        _ => throw new ArgumentException($"no command: {string.Join(' ', words)}"),
    };

    private static OrderGiven Command(string verb, string node, string id) =>
        new(OperatorActionKind.All.Single(each => each.Word == verb).Action, node, id, Timeout, false,
            IsForced: verb == "move");
}
