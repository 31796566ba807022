using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the clients through which operators send commands to daemons, and checks that each command is answered
/// exactly once and in time. A command goes to one incarnation of one node. Its client waits until the answer comes or
/// that incarnation ends.
/// </summary>
internal sealed class OperatorClients(World world) : IWorldPart
{
    /// <summary>The time within which a daemon is asked to answer.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <summary>How much later an answer may come, after whatever hampered the node is over.</summary>
    private static readonly long Grace = TimeSpan.FromSeconds(2).Ticks;

    private readonly Dictionary<OperatorCommand, GivenCommand> _open = new(ReferenceEqualityComparer.Instance);

    public ConfirmedDecisions Confirmed { get; } = new(world);

    public bool AnyGiven { get; set; }

    /// <summary>Describes the first answer that was missing or unrequested; null if there was none.</summary>
    public string? Offence { get; private set; }

    /// <summary>The nodes whose removal an operator has asked for, unless it was refused.</summary>
    public NodeSet ToRemove { get; set; }

    /// <summary>
    /// Records that nodes are being drained. A drain justifies a stop only if an operator asked for the node's removal.
    /// </summary>
    public void OnDraining(NodeSet nodes)
    {
        world.Truth.DryRuns.OnDisturbed();
        world.Exemptions.Commands.OnDraining(nodes & ToRemove);
    }

    public void OnRemovalLeave(NodeId node)
    {
        if (ToRemove.Contains(node)) world.Truth.Orders.Add(OperatorAction.Leave, node, subject: 0);
        else world.ReportWrongAnswer($"{world.Configuration.NameOf(node)} is to leave for a removal that was refused");
    }

    public GivenCommand Give(SimNode listener, OperatorAction action, NodeId node, int subject) =>
        Give(listener, new OperatorCommand(action, node, subject));

    public GivenCommand Give(SimNode listener, OperatorCommand wanted)
    {
        var (action, node, subject) = wanted;
        var isCalm = _open.Values.All(each => each.IsLost) && world.Truth.DryRuns.IsCalm();
        var file = listener.Program.File;
        var id = OperatorActionKind.Of(action).Subject switch
        {
            OperatorSubject.Node => null,
            OperatorSubject.Resource => Aliases.In(file, world.Configuration.Resources[subject].Id),
            _ when action is OperatorAction.Disable or OperatorAction.Enable =>
                Aliases.In(file, world.Configuration.Groups[subject].Id),
            _ => Aliases.GroupIn(file, world.Configuration.Groups[subject].Id),
        };
        // A node leaves as if its service manager had stopped it.
        var command = wanted with
        {
            Subject = id,
            Patience = Timeout,
            IsMove = wanted.IsMove && isCalm,
            IsForced = action == OperatorAction.Leave,
        };
        var given = new GivenCommand(command, listener, listener.IncarnationCount);
        AnyGiven = true;
        _open.Add(command, given);
        Confirmed.OnGiven(given);
        world.Truth.Orders.Add(action, node, subject, command.Until);
        world.Truth.Lifetimes.OnGiven(given);
        world.Truth.DryRuns.OnGiven(given, isCalm);
        listener.Schedule(delay: 0, NodeInput.Command, number: 0, command);
        StartDeadline(given);
        return given;
    }

    public void Answered(NodeId node, OperatorAnswer answer)
    {
        if (!_open.Remove(answer.Command, out var given) || given.Listener.Id != node)
        {
            Blame(node, answer.Command, "answers a second time to the command");
            return;
        }

        given.Outcome = answer.Outcome;
        Confirmed.OnAnswered(given);
        world.Truth.DryRuns.OnAnswered(given);
        Report(given, answer);
        if (answer.Outcome != OperatorOutcome.Done || given.IsAwaited) world.Truth.Changed |= Aspect.Operators;
    }

    /// <summary>Checks whether an answer is overdue, by the clock of the node that must answer.</summary>
    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Content is not GivenCommand given || !_open.ContainsKey(given.Command)) return;
        var listener = given.Listener;
        if (given.IsLost)
        {
            _open.Remove(given.Command);
        }
        else if (given.Due is not { } due)
        {
            StartDeadline(given);
        }
        else if (!listener.IsHealthy || listener.Now.Ticks < due)
        {
            given.WasHampered = true;
            Watch(given, Grace);
        }
        else if (given.WasHampered
            || world.Simulation.Now - world.Truth.Machines[listener.Id.Index].SoundChangedAt < Grace)
        {
            // The node has only just recovered, so it gets one more grace period.
            given.WasHampered = false;
            Watch(given, Grace);
        }
        else
        {
            _open.Remove(given.Command);
            Blame(listener.Id, given.Command, "has not answered in time to the command");
        }
    }

    /// <summary>
    /// Reports the answer as a key event. Of a command's retries, only the successful one is reported.
    /// </summary>
    private void Report(GivenCommand given, OperatorAnswer answer)
    {
        var (command, outcome, why, wasSoAlready) = answer;
        var text = CommandStory.TextOf(command, world.Configuration);
        Told? response = null;
        if (!given.IsRetry) response = CommandStory.Of(text, outcome, why, wasSoAlready, Shortfall(command));
        else if (outcome == OperatorOutcome.Done) response = new Told("command", $"'{text}' is done after a retry");
        if (response is not null) world.Report(node: null, response);
    }

    /// <summary>Describes how the command's intended effect is still missing; null if it is not.</summary>
    private string? Shortfall(OperatorCommand command)
    {
        var about = OperatorActionKind.Of(command.Action).Subject;
        if (about == OperatorSubject.Node) return null;
        var resource = about == OperatorSubject.Resource
            ? world.Configuration.Resources[command.Resource]
            : world.Configuration.Groups[command.Resource].Members[0];
        var active = world.Truth.Resource(resource.Index).ActiveOn;
        return command.Action switch
        {
            OperatorAction.Move when !active.Contains(command.Node) => $"{resource.Id} does not run there",
            OperatorAction.Ban when active.Contains(command.Node) => $"{resource.Id} still runs there",
            OperatorAction.Disable when !active.IsEmpty => $"{resource.Id} still runs",
            OperatorAction.Enable or OperatorAction.Restart or OperatorAction.Reload when active.IsEmpty =>
                $"{resource.Id} does not run",
            _ => null,
        };
    }

    /// <summary>
    /// Starts the deadline for an answer once the node can receive the command, which a frozen node cannot.
    /// </summary>
    private void StartDeadline(GivenCommand given)
    {
        if (given.Listener.IsHealthy) given.Due = given.Listener.Now.Ticks + Timeout.Ticks + Grace;
        Watch(given, given.Due is null ? Grace : Timeout.Ticks + Grace);
    }

    private void Watch(GivenCommand given, long delay) =>
        world.Simulation.Schedule(delay, new Occurrence(this, Code: 0, Incarnation: 0, Number: 0, given));

    private void Blame(NodeId node, OperatorCommand command, string what)
    {
        Offence ??= $"{world.Configuration.NameOf(node)} {what} '{command.Action.ToString().ToLowerInvariant()}'";
        world.Truth.Changed |= Aspect.Operators;
    }
}

/// <summary>A command that was sent to a node, and its outcome so far.</summary>
/// <param name="Incarnation">The incarnation of the node that the command was sent to.</param>
internal sealed record GivenCommand(OperatorCommand Command, SimNode Listener, int Incarnation)
{
    /// <summary>
    /// The deadline for the answer, by the receiving node's clock. Null until the node can receive the command.
    /// </summary>
    public long? Due { get; set; }

    /// <summary>Null while there is no answer.</summary>
    public OperatorOutcome? Outcome { get; set; }

    /// <summary>The daemon has ended: no answer will come.</summary>
    public bool IsLost => Listener.IncarnationCount != Incarnation;

    public bool IsOver => IsLost || Outcome is not null;

    public bool IsRetry { get; set; }

    /// <summary>Whether the operator's next action waits for this answer.</summary>
    public bool IsAwaited { get; set; }

    /// <summary>Whether the node was unhealthy, or its clock behind, at the last check of the deadline.</summary>
    public bool WasHampered { get; set; }
}
