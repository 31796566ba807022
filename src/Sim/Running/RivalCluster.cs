using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates a whole cluster at another site that competes for the arbitrated tickets. Its nodes have the same numbers
/// as the nodes of the scenario's own cluster, so it needs a simulated world of its own, <see cref="World"/>. The
/// scenario's own world is called the home world, and this one the other world.
/// <para>
/// The other world has its own event queue. To keep both worlds on the same time, this class schedules a wake-up in the
/// home world for each next event of the other world. The other world's timeline entries (key events) are reported to
/// the home world, and so count in the run's hash.
/// </para>
/// </summary>
internal sealed class RivalCluster : IWorldPart, IOtherCluster
{
    private const int MaxAttempts = 30;

    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(2);

    private readonly World _home;
    private readonly WorldFacts _facts;
    private readonly ActionScheduler _scheduler;
    private readonly SimStage _scenarioHost;
    private readonly ComponentStatusWatcher _statusWatcher;
    private readonly SharedArbiterConnection _arbiters;

    // Cached, so that a wake-up allocates no delegate.
    private Action<IScenarioHost>? _runNextEvent;

    // The time of the scheduled wake-up; -1 if there is none.
    private long _wakeUpTime = -1;

    // True during RunInWorld, so that a nested call only runs its action.
    private bool _isInsideRunInWorld;

    // Whether the home world's checkers had to watch this site at the last check. See ObserveChanges.
    private bool _wasRelevant;

    /// <summary>
    /// Creates the other world. The actions performed in it are added to the run's log <paramref name="actions"/>.
    /// </summary>
    public RivalCluster(
        World home, ClusterParts parts, Func<ClusterConfiguration, NodeId, Stack> build, ActionLog actions)
    {
        var arbiters = new SharedArbiterConnection(home, this);
        _home = home;
        _arbiters = arbiters;
        var cluster = parts.Configuration;
        var testbed = home.Options.Testbed;
        var options = new WorldOptions
        {
            Devices = parts.Devices, Clocks = parts.Clocks, Agents = home.Options.Agents, Testbed = testbed,
            HasFaultyPeer = home.Options.HasFaultyPeer, SharedArbiters = _arbiters,
        };
        World = new World(
            cluster, build, new CodecFormat(Composition.CodecOf(cluster)), new PrefixedChoices(home.Choices), options);
        // The other site has no steps of its own, so none is ever done.
        _facts = new WorldFacts(World, _ => false);
        _scheduler = new ActionScheduler(World.Simulation);
        _statusWatcher = new ComponentStatusWatcher(_facts, testbed.Story, World.Report);
        var forwardingLog = new ActionLog
        {
            ForwardTo = action => actions.Add(action with { Verb = new OtherClusterVerb(action.Verb, cluster) }),
        };

        // The three empty callbacks would grant an exemption, fail the run and stop the run. None is needed: an
        // exemption at the other site does not apply to the home world, and the verbs that fail or stop a run are never
        // performed at the other site.
        _scenarioHost = new SimStage(World, _facts, _scheduler, forwardingLog, _ => { }, _ => { }, () => { });
        World.Chronicle.EventAdded += ForwardKeyEvent;
    }

    public World World { get; }

    public string Name => World.Configuration.Name;

    /// <summary>The actual state of the other site now.</summary>
    public IServiceTruth Truth
    {
        get
        {
            World.Simulation.AdvanceTimeTo(_home.Simulation.Now);
            return _facts;
        }
    }

    public void Start() => RunInWorld(_ => World.Start());

    /// <summary>
    /// Runs an action in the other world; all access goes through this method. It first advances that world's clock,
    /// and afterwards schedules a wake-up for its next event.
    /// </summary>
    public void RunInWorld(Action<IScenarioHost> action)
    {
        if (_isInsideRunInWorld)
        {
            action(_scenarioHost);
            return;
        }

        _isInsideRunInWorld = true;
        World.Simulation.AdvanceTimeTo(_home.Simulation.Now);
        action(_scenarioHost);
        if (World.Truth.ChangedAspects != Aspect.None) ObserveChanges();
        _isInsideRunInWorld = false;
        ScheduleWakeUp();
    }

    /// <summary>Makes sure that the home world wakes this class no later than the other world's next event.</summary>
    private void ScheduleWakeUp()
    {
        if (World.Simulation.NextTime is not { } next) return;
        var isWakeUpEarlyEnough = _wakeUpTime >= 0 && _wakeUpTime <= next;
        if (isWakeUpEarlyEnough) return;
        _wakeUpTime = next;
        _home.Simulation.ScheduleAt(next, new ScheduledEvent(this, Code: 0, Number: next));
    }

    /// <summary>Runs a single event of the other world, so that the checkers see each state.</summary>
    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        // A wake-up carries its time in Number. Ignore one that an earlier wake-up has replaced.
        if (scheduledEvent.Number != _wakeUpTime) return;
        _wakeUpTime = -1;
        _runNextEvent ??= _ => World.Simulation.Step(World.Simulation.Now);
        RunInWorld(_runNextEvent);
    }

    /// <summary>This cluster as a rival for one ticket.</summary>
    public IControllableRivalSite RivalFor(ArbitratedTicket ticket) => new Rival(this, ticket);

    /// <summary>
    /// Processes the changes in the other world, and wakes the home world's checkers if they are concerned.
    /// </summary>
    private void ObserveChanges()
    {
        // ChangedAspects flags the kinds of state that have changed. Raised means that a component raised an event.
        var hasOnlyRaisedEvents = World.Truth.ChangedAspects == Aspect.Raised;
        World.Truth.ChangedAspects = Aspect.None;
        _statusWatcher.Check();
        World.Truth.ClearNewEvents();
        _scheduler.RunReadyActions();

        // The home world's checkers care about this site only while it uses a ticket or has a slow clock. Wake them
        // when that begins or ends, and for each change in between. Skip a change in which a component only raised an
        // event, such as a lease renewal: it would count as activity, and keep the run going until its limit.
        var isRelevant = World.Sites?.IsAnyClockSlow == true
            || World.Configuration.ArbitratedTickets.Any(each => UsesTicket(each.Id));
        var shouldWakeCheckers = isRelevant != _wasRelevant || (isRelevant && !hasOnlyRaisedEvents);
        if (shouldWakeCheckers) _home.Truth.ChangedAspects |= Aspect.Resources;
        _wasRelevant = isRelevant;
    }

    /// <summary>Whether a node of this site holds the ticket, or runs a resource that depends on it.</summary>
    private bool UsesTicket(string ticket) =>
        Truth.Tickets?.GetHolders(ticket).IsEmpty == false
            || TicketUsageTracker.FindRunningInstances(Truth, ticket).Any();

    private void ForwardKeyEvent(KeyEvent keyEvent)
    {
        var subject = keyEvent.Node is { } node ? World.Configuration.NameOf(node) + " " : "";
        _home.Report(node: null, new Told("other-site", $"at {Name} {subject}{keyEvent.Text}"));
    }

    /// <summary>
    /// Cuts this site off from the arbiters, crashes it, or has it take the ticket by force. Returns the action that
    /// undoes that.
    /// </summary>
    private Action PerformAction(OtherSiteAction act, string ticket)
    {
        var nodes = World.Configuration.AllNodes;
        switch (act)
        {
            case OtherSiteAction.Cut:
                return World.Witnesses.InjectFault(new WitnessFault(WitnessFaultKind.Cut));
            case OtherSiteAction.Crash:
                foreach (var node in nodes) _scenarioHost.Injector.CutPower(node, "loses its power");
                return () =>
                {
                    foreach (var node in nodes) _scenarioHost.Injector.PowerOn(node);
                };
            default:
                // Take the ticket by force: first revoke it from its holder, then grant it to this site.
                RepeatUntilDone(new(ticket, IsGrant: false, IsForced: true), MaxAttempts, () =>
                    RepeatUntilDone(new(ticket, IsGrant: true, IsForced: true), MaxAttempts, () => { }));
                return () => { };
        }
    }

    /// <summary>Repeats a ticket command until it is done or the attempts are used up.</summary>
    private void RepeatUntilDone(ChangeTicket request, int attemptsLeft, Action onDone)
    {
        if (_scenarioHost.FindQuorateNode(World.Configuration.MemberNodes.Contains) is { } node)
            _scenarioHost.Injector.SendRequest(node, request, OnAnswer);
        else OnAnswer(answer: null);

        void OnAnswer(ClientAnswer? answer)
        {
            if (answer is OrderAnswered { Outcome: OperatorOutcome.Done } || attemptsLeft == 1) onDone();
            else _scenarioHost.Schedule(RetryPause, () => RepeatUntilDone(request, attemptsLeft - 1, onDone));
        }
    }

    private sealed class Rival(RivalCluster site, ArbitratedTicket ticket) : IControllableRivalSite
    {
        public string Name => site.Name;

        public string Ticket => ticket.Id;

        public IServiceTruth? Cluster => site.Truth;

        public bool IsActive => site.UsesTicket(ticket.Id);

        public bool IsCandidate => VacantTicketChecker.IsCandidate(ticket, site.Truth);

        public string? AwaitedSite => site._arbiters.FindAwaitedSite(ticket);

        public Action Perform(OtherSiteAction action)
        {
            Action undo = () => { };
            site.RunInWorld(_ => undo = site.PerformAction(action, ticket.Id));
            return () => site.RunInWorld(_ => undo());
        }
    }

    /// <summary>
    /// Gives the other world its own random streams, because its nodes and links may have the same names as those of
    /// the first.
    /// </summary>
    private sealed class PrefixedChoices(IChoices choices) : IChoices
    {
        public int Open(string domain, string owner) => choices.Open($"other-{domain}", owner);

        public long Choose(int stream, long count) => choices.Choose(stream, count);
    }
}
