using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Checks invariant L9: in a quiet cluster, a command does what its dry run predicted. The dry run is read from the
/// coordinator between two events, so it does not affect the run. Any other disturbance before the verdict cancels the
/// comparison.
/// </summary>
internal sealed class DryRunChecker(World world) : IChecker
{
    /// <summary>How long the cluster must have been undisturbed before a command.</summary>
    private static readonly long Calm = TimeSpan.FromSeconds(3).Ticks;

    /// <summary>
    /// How long a difference must persist to count, because no answer says when all effects of a leave are over.
    /// </summary>
    private static readonly long Lasting = TimeSpan.FromSeconds(45).Ticks;

    // The comparison in progress; null if there is none.
    private Comparison? _open;
    private NodeSet _askingClients;

    // The last two instants with a disturbance, and the number of disturbances at the last one.
    private long _disturbedAt;
    private long _disturbedBefore;
    private int _disturbancesNow;
    private string? _offence;

    public Aspect Judges => Aspect.All & ~Aspect.Raised;

    public bool IsExercised { get; private set; }

    private long Now => world.Simulation.Now;

    private SimNode? Coordinator => world.Nodes.FirstOrDefault(node => ManagerOf(node) is { IsCoordinator: true });

    /// <summary>
    /// Whether the cluster is quiet enough for a comparison. The step that gives the command has already counted as one
    /// disturbance, which is ignored.
    /// </summary>
    public bool IsCalm()
    {
        var since = _disturbedAt == Now && _disturbancesNow == 1 ? _disturbedBefore : _disturbedAt;
        if (Now - since < Calm || Coordinator is not { } head) return false;
        if (ManagerOf(head) is not { IsStable: true, Decisions.Lifetimes: [], Overview.Now: { } now }) return false;
        var isAnyNodeLeaving = !(now.Leaving | _askingClients).IsEmpty;
        if (isAnyNodeLeaving || HasTimers(now)) return false;
        // A member gets no resources while a request to fence it is open, and no dry run knows when that ends.
        return Enumerable.Range(0, world.Power.Count).All(i => world.Power[i] is { IsHealthy: true, IsBusy: false })
            && world.Nodes.All(node => node.IsRunning
                ? now.Members.Contains(node.Id) && IsHealthy(node) && IsKnown(node, now)
                : !now.Members.Contains(node.Id) && !node.IsBooting);
    }

    /// <summary>
    /// Makes the dry run of a command, and starts a comparison if the cluster is quiet. The dry run is made in every
    /// state, to check that it never throws.
    /// </summary>
    public void OnGiven(GivenCommand given, bool isCalm)
    {
        if (Coordinator is not { Stack: { } stack } head) return;
        var command = given.Command;
        var node = world.Configuration.NameOf(given.Command.Node);
        var request = new PreviewCommand(command.Action, node, command.Subject ?? "")
        {
            Host = new HostFacts(stack, head.Date, MachineFacts.Simulated),
        };
        var answer = request.Answer(stack.Context.Configuration).Cast<Previewed>().ToArray();
        if (command is { Action: OperatorAction.Move, IsMove: false }) answer[0] = answer[0] with { Objection = "" };
        if (!isCalm || answer[0].Outcome != OperatorOutcome.Done) return;
        var foreseen = new ForeseenState(world, answer);
        _open = new Comparison(given, foreseen, Inputs(foreseen)) { ChangedAt = Now };
    }

    public void OnAnswered(GivenCommand given)
    {
        if (_open is not { } open || !ReferenceEquals(open.Given, given)) return;
        var wasRefused = given.Outcome == OperatorOutcome.Refused;
        if (given.Outcome == OperatorOutcome.Unknown) _open = null;
        else if (wasRefused != open.Foreseen.IsRefused)
            Conclude(open, open.Foreseen.IsRefused ? "it is accepted" : "it is refused");
        else if (open.Foreseen.Ending.IsEmpty) Conclude(open, open.Foreseen.Difference());
    }

    public void OnStop(int resource, NodeId node)
    {
        ConcludeLasting();
        if (_open is { } open && open.Foreseen.IsUntouched(resource, node))
            Conclude(open, $"{world.Configuration.Resources[resource].Id} stops on {world.Configuration.NameOf(node)}");
    }

    /// <summary>
    /// Tracks the nodes that wait for their clients before leaving. Such a leave is a command in progress, although the
    /// coordinator does not know of it yet (a-leave-that-waits-for-clients-outlasts-a-later-command).
    /// </summary>
    public void OnLeave(NodeId node, bool asksClients) =>
        _askingClients = asksClients ? _askingClients + node : _askingClients - node;

    public void OnDaemonChanged(NodeId node, bool isRunning)
    {
        _askingClients -= node;
        if (_open is null || (isRunning && !_open.Foreseen.Restarting.Contains(node))) OnDisturbed();
    }

    public void OnDisturbed()
    {
        ConcludeLasting();
        if (_disturbedAt != Now)
        {
            _disturbedBefore = _disturbedAt;
            _disturbedAt = Now;
            _disturbancesNow = 0;
        }
        _open = null;
        _disturbancesNow++;
    }

    public string? Look()
    {
        ConcludeLasting();
        if (_open is not { Given.IsOver: true } open) return _offence;
        var isBusy = world.Nodes.Any(node => node.Agents.IsMoving);
        var difference = isBusy ? null : open.Foreseen.Difference();
        if (isBusy || difference != open.Difference)
        {
            open.Difference = difference;
            open.ChangedAt = Now;
        }
        IsExercised |= !isBusy && difference is null;
        return _offence;
    }

    public string? Missing()
    {
        ConcludeLasting();
        return _open is { Difference: { } difference } ? Describe(_open, difference) : _offence;
    }

    private static IPlanningManager? ManagerOf(SimNode node) =>
        node.HasManager ? node.Stack?.Of<IManager>() as ResourceManager : null;

    /// <summary>
    /// Whether resources may move by themselves: at a date, or when a failure or the avoidance of a node expires.
    /// </summary>
    private static bool HasTimers(Situation now) => now.Date != 0 || !now.Unsteady.IsEmpty
        || now.Configuration.Resources.Any(
            each => each.FailureTimeout > TimeSpan.Zero && !now.Table.FailedOn(each.Index).IsEmpty);

    private bool IsHealthy(SimNode node) => node is { IsHealthy: true, IsHampered: false, Agents.IsMoving: false }
        && world.Truth.Machines[node.Id.Index] is { IsDiskHealthy: true, LinksHealthySince: not null }
        && world.Truth.Beliefs.IsQuorate(node.Id) && world.Power.HasStorage(node.Id);

    /// <summary>
    /// Whether the coordinator knows the node's actual state: no agent is broken there, and no failure awaits a
    /// monitor.
    /// </summary>
    private bool IsKnown(SimNode node, Situation now) => world.Configuration.Resources.All(each =>
        !IsBroken(node, each.Index) && world.Truth.Promotion(each.Index).Unnoticed.IsEmpty
        && !IsHealing(each.Index)
        && world.Truth.IsActive(each.Index, node.Id) == IsBelievedRunning(now, each.Id, node.Id));

    private static bool IsBelievedRunning(Situation situation, string resourceId, NodeId node)
    {
        var index = situation.Configuration.FindResource(Aliases.In(situation.Configuration, resourceId));
        return index >= 0 && situation.Table[node, index].State.IsRunning();
    }

    private bool IsBroken(SimNode node, int resource) => node.Agents.Faults.IsBroken(resource)
        || world.Truth.Replication(resource)?.Servers[node.Id.Index] is { IsBroken: true } or { HasChangedData: true };

    /// <summary>
    /// Whether a copy of the database is catching up, and so may become eligible for promotion by itself.
    /// </summary>
    private bool IsHealing(int resource) => world.Truth.Replication(resource) is { } copies
        && world.Truth.Promotion(resource).ActiveOn is { IsEmpty: false } primary
        && !(copies.Streaming | primary).Contains(world.Truth.Resource(resource).ActiveOn);

    /// <summary>
    /// Returns a fingerprint of the inputs that agents, clients and timers change by themselves, read from a node that
    /// keeps running.
    /// </summary>
    private string Inputs(ForeseenState foreseen)
    {
        if (world.Nodes.FirstOrDefault(node => node.IsRunning && !foreseen.Ending.Contains(node.Id))?.Stack
            is not { } stack) return "";
        var ending = foreseen.Ending.Select(world.Configuration.NameOf);
        var attributes = stack.Of<IAttributes>().All.Changes
            .Where(each => !ending.Contains(each.Name.Owner) && each.Name.Scope != AttributeName.Database);
        var tickets = string.Join(' ', stack.StatusOf("tickets")?.Values ?? []);
        return $"{stack.Context.Configuration.Agreed.Number} {string.Join(' ', attributes)} {tickets}";
    }

    private void ConcludeLasting()
    {
        if (_open is { Given.IsOver: true } open && Now - open.ChangedAt >= Lasting) Conclude(open, open.Difference);
    }

    /// <summary>
    /// Ends the comparison. A difference is a violation, unless the command has expired or the inputs have changed.
    /// </summary>
    private void Conclude(Comparison open, string? difference)
    {
        _open = null;
        var hasExpired = world.Truth.Lifetimes.MayBeOver(open.Given.Command.Resource, open.Given.Command.Until);
        if (difference is not null && (hasExpired || Inputs(open.Foreseen) != open.Inputs)) return;
        IsExercised = true;
        if (difference is null) return;
        _offence ??= Describe(open, difference);
        world.Truth.Changed |= Aspect.Operators;
    }

    private string Describe(Comparison open, string difference) =>
        $"'{CommandStory.TextOf(open.Given.Command, world.Configuration)}' differs from its dry run: {difference}";

    private sealed record Comparison(GivenCommand Given, ForeseenState Foreseen, string Inputs)
    {
        public string? Difference { get; set; }

        public long ChangedAt { get; set; }
    }
}
