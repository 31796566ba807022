using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// Sends a scenario's operator commands to the nodes' control sockets, as <c>ocf</c> does. Every command must be
/// answered in time, unless its node ends first, which the client sees as a closed connection.
/// </summary>
internal sealed class LabOperator(LabCluster lab, CancellationToken shutdown)
{
    /// <summary>The time within which a node is asked to answer.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <summary>How long after the timeout, or after the end of a node's pause, an answer may still arrive.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    /// <summary>The number of commands without an answer yet.</summary>
    private int _pendingCount;

    /// <summary>Describes the first command that was not answered in time; null if there is none.</summary>
    public string? FirstMissedAnswer { get; private set; }

    public bool IsBusy => _pendingCount > 0;

    /// <summary>
    /// Sends an operator command. Depending on the action, <paramref name="subject"/> is the index of a resource or of
    /// a group in the scenario, or is unused. A <paramref name="lifetime"/> of zero means that it does not expire.
    /// </summary>
    public void SendCommand(OperatorAction action, NodeId node, int subject, TimeSpan lifetime)
    {
        // Record what the operator wants, so that the checkers expect it.
        lab.Truth.Intents.RecordCommand(
            action, node, subject, racesEarlierCommand: _pendingCount > 0, hasLifetime: lifetime != default);
        var kind = OperatorActionKind.Of(action);
        var subjectKind = kind.Subject;
        var nodeName =
            subjectKind is OperatorSubject.Node or OperatorSubject.GroupAndNode ? lab.Cluster.NameOf(node) : "";
        // A change of the configuration may have renamed the resource or group, so look up its current id.
        var resourceId = subjectKind switch
        {
            OperatorSubject.Node => "",
            OperatorSubject.Resource => ResourceAliases.FindCurrentId(lab.Deployed, lab.Cluster.Resources[subject].Id),
            _ => ResourceAliases.FindCurrentGroupId(lab.Deployed, lab.Cluster.Groups[subject].Id),
        };
        // Force a leave so that it cannot be vetoed, and a move so that it stays in force even if it has to wait.
        var isForced = action is OperatorAction.Leave or OperatorAction.Move;
        // IsForAnyLife lets a leave apply to whichever incarnation of the node is running.
        var order = new OrderGiven(
            action, nodeName, resourceId, Timeout, IsToBeCarriedOut: true, Lifetime: lifetime, IsForced: isForced,
            IsForAnyLife: true);
        var text = CommandTimelineEntries.FormatCommand(new OperatorCommand(action, node, subject), lab.Cluster);
        var preferred = subjectKind == OperatorSubject.Node ? lab[node] : ChooseContactNode();
        // A node of an earlier release gets the command as a line of JSON.
        _ = SendAndReportAsync(preferred, text, contact => contact.RunningProgram.IsEarlierRelease
            ? JsonLineCommands.SendAsync(contact.ControlSocket, order, shutdown)
            : DeclaredCommands.SendAsync(contact.ControlSocket, order, shutdown));
    }

    /// <summary>
    /// Sends a message to a component of exactly this node. Does nothing if its daemon is not running.
    /// </summary>
    public void SendCommand(NodeId node, Message command)
    {
        if (lab[node].DaemonProcessId == 0) return;
        _ = SendAndReportAsync(
            lab[node], command.GetType().Name,
            contact => JsonLineCommands.SendMessageAsync(contact.ControlSocket, command, shutdown));
    }

    // Prefer a quorate node, because the others only store an operator's command and do not carry it out.
    private LabNode ChooseContactNode() =>
        lab.Nodes.FirstOrDefault(each => lab.Truth.Quorate(each.Id) && !each.IsPaused) ?? lab.Nodes[0];

    /// <summary>Sends a request to the preferred node, or another if that is down, and reports the outcome.</summary>
    private async Task SendAndReportAsync(LabNode preferred, string text, Func<LabNode, Task<CommandResult?>> send)
    {
        var contactNode = preferred;
        if (preferred.DaemonProcessId == 0)
            contactNode = lab.Nodes.FirstOrDefault(node => node.DaemonProcessId != 0) ?? preferred;
        Interlocked.Increment(ref _pendingCount);
        try
        {
            var answer = send(contactNode);

            // Check on the lab's event loop, after the deadline, that the answer has come.
            void Check() => CheckAnswered(answer, contactNode, text, wasPaused: false);
            lab.Loop.Post(() => lab.Loop.After(Timeout + Grace, Check));
            // The result is null if nothing accepts a connection on the node's socket.
            var result = await answer.ConfigureAwait(false);
            Report(result is { } outcome
                ? CommandTimelineEntries.ForOutcome(
                    text, outcome.Outcome, outcome.Reason, outcome.WasSoAlready, outcome.Shortfall)
                : CommandTimelineEntries.NoEffect(text, $"{contactNode.Name} does not listen"));
        }
        catch (Exception end) when (end is IOException or OperationCanceledException)
        {
            Report(CommandTimelineEntries.InDoubt(text, $"{contactNode.Name} ended before it answered"));
        }
        finally
        {
            Interlocked.Decrement(ref _pendingCount);
        }
    }

    private void Report(Told? outcomeEvent)
    {
        if (outcomeEvent is not null) lab.Loop.Post(() => lab.Report(node: null, outcomeEvent));
    }

    /// <summary>
    /// Sets <see cref="FirstMissedAnswer"/> if the answer has not arrived. A paused node cannot answer, so the check is
    /// postponed while the node is paused, and for one more grace period after it resumes.
    /// </summary>
    /// <param name="wasPaused">Whether the node was paused at the previous check.</param>
    private void CheckAnswered(Task answer, LabNode contactNode, string text, bool wasPaused)
    {
        if (answer.IsCompleted) return;
        if (wasPaused || contactNode.IsPaused)
            lab.Loop.After(Grace, () => CheckAnswered(answer, contactNode, text, contactNode.IsPaused));
        else
            FirstMissedAnswer ??= $"{contactNode.Name} has not answered in time to the command '{text}'";
    }
}
