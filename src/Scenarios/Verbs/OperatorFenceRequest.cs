using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Performs the exchange of <c>ocf fence</c> and <c>ocf fence confirm</c>: asks a member for the newest incarnation of
/// the target, and then sends the command for that incarnation.
/// </summary>
internal sealed class OperatorFenceRequest(IScenarioHost stage, NodeId target, bool isConfirmation)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    private readonly FenceNode _request = new(stage.Cluster.NameOf(target), "an operator", isConfirmation, Timeout);
    private bool _isFinished;

    /// <summary>Returns the reason why the operator aborts the command, or null to go ahead.</summary>
    public Func<string?> FindAbortReason { get; init; } = () => null;

    private string Command => isConfirmation ? $"fence confirm {_request.Node}" : $"fence {_request.Node}";

    /// <summary>Sends the command through <paramref name="recipient"/>; null means that no node is suitable.</summary>
    public void Send(NodeId? recipient)
    {
        if (recipient is not { } node)
        {
            Finish(CommandTimelineEntries.NoEffect(Command, FindAbortReason() ?? "no other healthy node has quorum"));
            return;
        }

        // The first request names no incarnation, so the answer carries the newest one, in Life.
        stage.Injector.SendRequest(node, _request, answer =>
        {
            if (FindAbortReason() is { } abortReason) Finish(CommandTimelineEntries.NoEffect(Command, abortReason));
            else if (answer is NodeFenced { Life: { } incarnation })
                stage.Injector.SendRequest(node, _request with { Life = incarnation }, Finish);
            else Finish(answer);
        });
    }

    /// <summary>
    /// Powers the target on once the command is answered. Before that, the command could power it off again.
    /// </summary>
    public void PowerOnWhenAnswered() => stage.RunWhen(() => _isFinished, () => Restart.PowerOnOrStart(stage, target));

    private void Finish(ClientAnswer? answer) => Finish(answer switch
    {
        NodeFenced { Outcome: FenceOutcome.Confirmed } => new Told("command", $"'{Command}' is done"),
        NodeFenced { Outcome: FenceOutcome.Failed } refused => CommandTimelineEntries.NoEffect(Command, refused.Why),
        _ =>
            CommandTimelineEntries.InDoubt(Command, (answer as NodeFenced)?.Why ?? "the node ended before it answered"),
    });

    private void Finish(Told timelineEntry)
    {
        _isFinished = true;
        stage.Report(node: null, timelineEntry);
        stage.NotifyChanged();
    }
}
