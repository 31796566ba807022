using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Tests;

/// <summary>
/// A generated cluster gets a history and comes to rest. Then one event is both supposed, as by
/// <c>ocf simulate -L</c>, and carried out on the simulated nodes.
/// </summary>
internal sealed class ForecastTrial
{
    private const int EventAt = 70;
    private const int End = 130;

    private static readonly Scenario Generator =
        Read("cluster: {drawn: {nodes: 2..5, all-objects: true}}", ["at: 1s, stop: {}"]);

    private readonly ulong _seed;
    private readonly Random _random;
    private readonly ClusterConfiguration _cluster;
    private readonly List<string> _steps = ["at: 15s, grant: {ticket: site, node: n1}"];
    private readonly Dictionary<NodeId, Stack> _stacks = [];

    public ForecastTrial(int seed)
    {
        (_seed, _random) = ((ulong)seed, new Random(seed));
        _cluster = Timeless(Generator.For(_seed).Cluster);
        if (_cluster.Tickets.Count == 0) _steps.Clear();
        _steps.Add($"at: 25s, {History()}");
        var facts = Run(EventAt - 1);
        var coordinator = _stacks.Where(each => facts.IsUp(each.Key)).Select(each => each.Value.Of<IManager>())
            .FirstOrDefault(each => each is { IsCoordinator: true, IsStable: true });
        if (coordinator?.Description is not { } input) return;
        var schedule = Suppose(ExportedSituation.Read(_cluster, input)).Run();
        facts = Run(End);
        foreach (var step in schedule.Actions.Where(each => each.Task is not ("monitor" or "do_shutdown")))
            Foreseen.Add(step.Task == "off" ? $"fence {step.Node}" : $"{step.Task} {step.Resource} {step.Node}");
        foreach (var node in _cluster.AllNodes)
            if (facts.IsUp(node))
                AddPlaces(node, schedule);
    }

    /// <summary>Empty if the history has left no stable coordinator.</summary>
    public string Kind { get; private set; } = "";

    /// <summary>Lines of <c>fence NODE</c>, <c>ACTION RESOURCE NODE</c> and <c>ends RESOURCE ROLE NODE</c>.</summary>
    public List<string> Foreseen { get; } = [];

    public List<string> Observed { get; } = [];

    public override string ToString() => $"seed {_seed}\n{SimulatedCluster.Write(_cluster)}{string.Join('\n', _steps)}"
        + $"\nforeseen: {string.Join(", ", Foreseen)}\nobserved: {string.Join(", ", Observed)}";

    /// <summary>No time passes in a forecast. The default token keeps the runs short.</summary>
    private static ClusterConfiguration Timeless(ClusterConfiguration cluster) => cluster with
    {
        Timing = TimingOptions.Default,
        Locations = [.. cluster.Locations.Where(each => !each.Rules.Any(DateChanges.DependsOnDate))],
        Groups =
        [
            .. cluster.Groups.Select(group => group with
            {
                Members = [.. group.Members.Select(each => each with { FailureTimeout = default })],
            }),
        ],
    };

    private static Scenario Read(string cluster, IEnumerable<string> steps)
    {
        var read = ScenarioReader.Read(
            $"ocf: 1\nname: forecast\nlimit: 1h\n{cluster}\nsteps: [{{{string.Join("}, {", steps)}}}]\n"
            + "expect: {sometimes: [{that: stable}]}\n",
            "");
        return read.Value ?? throw new InvalidOperationException(read.FirstError);
    }

    private T OneOf<T>(params IReadOnlyList<T> those) => those[_random.Next(those.Count)];

    private string History()
    {
        var (node, group) = (OneOf(_cluster.AllNodes.Select(_cluster.NameOf)), OneOf(_cluster.Groups));
        return OneOf(
            $"standby: {node}", $"power-off: {node}", $"maintenance: {node}", $"unmanage: {group.Id}",
            $"restart: {{node: {node}, down-for: 1d}}", $"ban: {{resource: {group.Id}, node: {node}}}",
            $"attribute: {{node: {node}, name: weak, value: 2}}",
            group.Members[0].IsWatched ? $"fail-resource: {{id: {group.Members[0].Id}, how: die}}" : "unstandby: n1");
    }

    /// <summary>Chooses the event, and adds its step to the scenario.</summary>
    private Forecast Suppose(Situation now)
    {
        var (forecast, node) = (new Forecast(now), OneOf(now.Members.Select(each => each)));
        var watched = _cluster.Resources.Where(each => each.Monitor > TimeSpan.Zero && !now.Maintenance.Contains(node)
            && now.Table[node, each.Index].State.IsRunning()).ToList();
        var (name, away) = (_cluster.NameOf(node), _cluster.AllNodes - now.Members);
        switch (_random.Next(6))
        {
            case 0 or 1 when !away.IsEmpty:
                forecast.SimulateJoin(NodeSet.Of(away.Lowest));
                return With("node-up", $"restart: {_cluster.NameOf(away.Lowest)}");
            case 0 when _cluster.Tickets.Count > 0:
                (Kind, _steps[0]) = ("ticket-revoke", $"for: {EventAt - 15}s, {_steps[0]}");
                return new Forecast(now with { Tickets = [] });
            case 1 or 2 or 3 when watched.Count > 0:
                var (resource, code) = (OneOf<Resource>(watched), OneOf(1, 7, 7, 5, 6));
                forecast.InjectResult(resource.Index, node, AgentAction.Monitor, isProbe: false, code);
                return With(
                    "op-inject",
                    $"fail-resource: {{id: {resource.Id}, node: {name}, action: monitor, rc: {code}, count: 1}}");
            case 4:
                forecast.SimulateLeave(NodeSet.Of(node));
                return With("node-down", $"restart: {{node: {name}, down-for: 1d}}");
            default:
                forecast.SimulateLoss(NodeSet.Of(node));
                return With("node-fail", $"power-off: {name}");
        }

        Forecast With(string kind, string step)
        {
            Kind = kind;
            _steps.Add($"at: {EventAt}s, {step}");
            return forecast;
        }
    }

    private IFacts Run(int seconds)
    {
        var (last, hasBegun) = (default(IFacts), false);
        var options = new RunOptions
        {
            StopAtFailure = false,
            BuildStack = (configuration, self) => _stacks[self] = Composition.Build(
                configuration, self,
                (_, part) => part is Executor ? new Observer(part, call => OnCall(self, call)) : part),
            OnKeyEvent = (happened, facts) =>
            {
                (last, hasBegun) = (facts, happened.Time >= TimeSpan.FromSeconds(EventAt).Ticks);
                if (hasBegun && happened.What is FenceAsked asked)
                    Observed.Add($"fence {_cluster.NameOf(asked.Target)}");
            },
        };
        var scenario = Read(SimulatedCluster.Write(_cluster), [.. _steps, $"at: {seconds}s, stop: {{}}"]);
        var run = ScenarioRunner.Run(scenario, _seed, options);
        return run.Bug == "" && last is not null ? last : throw new InvalidOperationException(run.Bug);

        void OnCall(NodeId node, AgentCall call)
        {
            if (hasBegun && call.Action != AgentAction.Monitor)
                Observed.Add($"{call.Action.Word()} {call.Definition.Id} {_cluster.NameOf(node)}");
        }
    }

    private void AddPlaces(NodeId node, Schedule schedule)
    {
        var name = _cluster.NameOf(node);
        foreach (var placed in schedule.Resources.Where(each => each.Nodes.Contains(name)))
            Foreseen.Add(Line(placed.Definition, placed.Role == Role.Promoted));
        foreach (var resource in _cluster.Resources)
            if (_stacks[node].Of<IInstantiation>().StateOf(resource.Index) is not ResourceState.Stopped and var state)
                Observed.Add(Line(resource.Id, state == ResourceState.Promoted));

        string Line(string id, bool isPromoted) => $"ends {id} {(isPromoted ? "promoted" : "active")} {name}";
    }

    private sealed class Observer(IComponent executor, Action<AgentCall> onCall) : IComponent
    {
        public void Step(in Input input, Effects effects)
        {
            var first = effects.Count;
            executor.Step(input, effects);
            for (var i = first; i < effects.Count; i++)
                if (effects[i].Event is AgentCall call)
                    onCall(call);
        }
    }
}
