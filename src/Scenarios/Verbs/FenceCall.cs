using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Performs the exchange of <c>ocf fence</c> and <c>ocf fence confirm</c>: asks a member for the newest incarnation of
/// the target, and then sends the command for that incarnation.
/// </summary>
internal sealed class FenceCall(IStage stage, NodeId target, bool isConfirmation)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    private readonly FenceNode _request = new(stage.Cluster.NameOf(target), "an operator", isConfirmation, Timeout);
    private bool _isOver;

    /// <summary>Returns the reason why the operator aborts the command, or null to go ahead.</summary>
    public Func<string?> Objection { get; init; } = () => null;

    private string Command => isConfirmation ? $"fence confirm {_request.Node}" : $"fence {_request.Node}";

    public void Send(NodeId? listener)
    {
        if (listener is not { } node)
        {
            End(CommandStory.NoEffect(Command, Objection() ?? "no other healthy node has quorum"));
            return;
        }

        // The first request names no incarnation, so the answer carries the newest one, in Life.
        stage.Acts.Ask(node, _request, answer =>
        {
            if (Objection() is { } why) End(CommandStory.NoEffect(Command, why));
            else if (answer is NodeFenced { Life: { } incarnation })
                stage.Acts.Ask(node, _request with { Life = incarnation }, End);
            else End(answer);
        });
    }

    /// <summary>
    /// Powers the target on once the command is answered. Before that, the command could power it off again.
    /// </summary>
    public void SwitchOnAfterwards() => stage.When(() => _isOver, () => Restart.SwitchOn(stage, target));

    private void End(ClientAnswer? answer) => End(answer switch
    {
        NodeFenced { Outcome: FenceOutcome.Confirmed } => new Told("command", $"'{Command}' is done"),
        NodeFenced { Outcome: FenceOutcome.Failed } refused => CommandStory.NoEffect(Command, refused.Why),
        _ => CommandStory.InDoubt(Command, (answer as NodeFenced)?.Why ?? "the node ended before it answered"),
    });

    private void End(Told response)
    {
        _isOver = true;
        stage.Report(node: null, response);
        stage.Changed();
    }
}
