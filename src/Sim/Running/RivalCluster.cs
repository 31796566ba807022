using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates a whole cluster at another site that competes for the arbitrated tickets. It is a second world, whose
/// nodes have the same numbers as those of the first. It therefore has its own event queue, which is advanced from
/// events of the first world and shares its time. Its key events are reported to the first world, and so count in the
/// run's hash.
/// </summary>
internal sealed class RivalCluster : IWorldPart, IOtherCluster
{
    private const int MaxAttempts = 30;

    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(2);

    private readonly World _home;
    private readonly WorldFacts _facts;
    private readonly Script _script;
    private readonly SimStage _stage;
    private readonly ComponentStory _story;
    private readonly SharedArbiters _arbiters;
    private Action<IStage>? _step;

    // The time of the scheduled wake-up; -1 if there is none.
    private long _wakesAt = -1;
    private bool _isEntered;

    // Whether this site's state concerned the checkers of the first world at the last check.
    private bool _hasMattered;

    /// <param name="actions">The run's log of actions.</param>
    public RivalCluster(
        World home, ClusterParts parts, Func<ClusterConfiguration, NodeId, Stack> build, ActionLog actions)
    {
        var arbiters = new SharedArbiters(home, this);
        _home = home;
        _arbiters = arbiters;
        var cluster = parts.Configuration;
        var testbed = home.Options.Testbed;
        var options = new WorldOptions
        {
            Devices = parts.Devices, Clocks = parts.Clocks, Agents = home.Options.Agents, Testbed = testbed,
            HasFaultyPeer = home.Options.HasFaultyPeer, Arbiters = _arbiters,
        };
        World = new World(
            cluster, build, new CodecFormat(Composition.CodecOf(cluster)), new OwnChoices(home.Choices), options);
        _facts = new WorldFacts(World, _ => false);
        _script = new Script(World.Simulation);
        _story = new ComponentStory(_facts, testbed.Story, World.Report);
        var own = new ActionLog
        {
            PassTo = action => actions.Add(action with { Verb = new AtOtherCluster(action.Verb, cluster) }),
        };

        // An exemption at the other site does not apply here, and no verb that can fail or stop a run acts there.
        _stage = new SimStage(World, _facts, _script, own, _ => { }, _ => { }, () => { });
        World.Chronicle.EventAdded += ForwardKeyEvent;
    }

    public World World { get; }

    public string Name => World.Configuration.Name;

    /// <summary>The actual state of the other site now.</summary>
    public IServiceTruth Truth
    {
        get
        {
            World.Simulation.MoveTo(_home.Simulation.Now);
            return _facts;
        }
    }

    public void Begin() => Enter(_ => World.Begin());

    /// <summary>
    /// Runs an action in the other world; all access goes through this method. It first advances that world's clock,
    /// and afterwards schedules a wake-up for its next event.
    /// </summary>
    public void Enter(Action<IStage> act)
    {
        if (_isEntered)
        {
            act(_stage);
            return;
        }

        _isEntered = true;
        World.Simulation.MoveTo(_home.Simulation.Now);
        act(_stage);
        if (World.Truth.Changed != Aspect.None) Check();
        _isEntered = false;
        if (World.Simulation.NextTime is not { } next || (_wakesAt >= 0 && _wakesAt <= next)) return;
        _wakesAt = next;
        _home.Simulation.ScheduleAt(next, new Occurrence(this, Code: 0, Number: next));
    }

    /// <summary>Runs a single event of the other world, so that the checkers see each state.</summary>
    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Number != _wakesAt) return;
        _wakesAt = -1;
        _step ??= _ => World.Simulation.Step(World.Simulation.Now);
        Enter(_step);
    }

    /// <summary>This cluster as a rival for one ticket.</summary>
    public IRival RivalFor(ArbitratedTicket ticket) => new Rival(this, ticket);

    private void Check()
    {
        var isOnlyRaised = World.Truth.Changed == Aspect.Raised;
        World.Truth.Changed = Aspect.None;
        _story.Check();
        World.Truth.Observed();
        _script.Check();

        // Only a use of a ticket and a slow clock concern the checkers. A renewal must not keep the run going.
        var matters = World.Sites?.IsAnyClockSlow == true
            || World.Configuration.ArbitratedTickets.Any(each => Uses(each.Id));
        if (matters != _hasMattered || (matters && !isOnlyRaised)) _home.Truth.Changed |= Aspect.Resources;
        _hasMattered = matters;
    }

    private bool Uses(string ticket) =>
        Truth.Tickets?.HoldersOf(ticket).IsEmpty == false || TicketUses.Users(Truth, ticket).Any();

    private void ForwardKeyEvent(KeyEvent change)
    {
        var subject = change.Node is { } node ? World.Configuration.NameOf(node) + " " : "";
        _home.Report(node: null, new Told("other-site", $"at {Name} {subject}{change.Text}"));
    }

    /// <summary>
    /// Cuts this site off from the arbiters, crashes it, or has it take the ticket by force. Returns the action that
    /// undoes that.
    /// </summary>
    private Action Do(RivalAct act, string ticket)
    {
        var nodes = World.Configuration.AllNodes;
        switch (act)
        {
            case RivalAct.Cut:
                return World.Witnesses.Break(new WitnessFault(WitnessFaultKind.Cut));
            case RivalAct.Crash:
                foreach (var node in nodes) _stage.Acts.CutPower(node, "loses its power");
                return () =>
                {
                    foreach (var node in nodes) _stage.Acts.GivePower(node);
                };
            default:
                RepeatUntilDone(new(ticket, IsGrant: false, IsForced: true), MaxAttempts, () =>
                    RepeatUntilDone(new(ticket, IsGrant: true, IsForced: true), MaxAttempts, () => { }));
                return () => { };
        }
    }

    /// <summary>Repeats a ticket command until it is done or the attempts are used up.</summary>
    private void RepeatUntilDone(ChangeTicket request, int attempts, Action then)
    {
        if (_stage.FindQuorate(World.Configuration.MemberNodes.Contains) is { } node)
            _stage.Acts.Ask(node, request, End);
        else End(answer: null);

        void End(ClientAnswer? answer)
        {
            if (answer is OrderAnswered { Outcome: OperatorOutcome.Done } || attempts == 1) then();
            else _stage.After(RetryPause, () => RepeatUntilDone(request, attempts - 1, then));
        }
    }

    private sealed class Rival(RivalCluster site, ArbitratedTicket ticket) : IRival
    {
        public string Name => site.Name;

        public string Ticket => ticket.Id;

        public IServiceTruth? Cluster => site.Truth;

        public bool IsActive => site.Uses(ticket.Id);

        public bool IsCandidate => VacantTickets.IsCandidate(ticket, site.Truth);

        public string? Awaited => site._arbiters.AwaitedFor(ticket);

        public Action Do(RivalAct act)
        {
            Action end = () => { };
            site.Enter(_ => end = site.Do(act, ticket.Id));
            return () => site.Enter(_ => end());
        }
    }

    /// <summary>
    /// Gives the other world its own random streams, because its nodes and links may have the same names as those of
    /// the first.
    /// </summary>
    private sealed class OwnChoices(IChoices choices) : IChoices
    {
        public int Open(string domain, string owner) => choices.Open($"other-{domain}", owner);

        public long Choose(int stream, long count) => choices.Choose(stream, count);
    }
}
