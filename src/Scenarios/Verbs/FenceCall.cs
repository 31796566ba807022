using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// What <c>ocf fence</c> and <c>ocf fence confirm</c> do: ask a member for the newest incarnation of the target, and
/// give the command for that incarnation.
/// </summary>
internal sealed class FenceCall(IStage stage, NodeId target, bool isConfirmation)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    private readonly FenceNode _request = new(stage.Cluster.NameOf(target), "an operator", isConfirmation, Timeout);
    private bool _isOver;

    /// <summary>Why the operator does not go on after all; null if nothing speaks against it.</summary>
    public Func<string?> Objection { get; init; } = () => null;

    private string Command => isConfirmation ? $"fence confirm {_request.Node}" : $"fence {_request.Node}";

    public void Give(NodeId? listener)
    {
        if (listener is not { } node)
        {
            End(CommandStory.NoEffect(Command, Objection() ?? "no other healthy node has quorum"));
            return;
        }

        stage.Acts.Ask(node, _request, answer =>
        {
            if (Objection() is { } why) End(CommandStory.NoEffect(Command, why));
            else if (answer is NodeFenced { Life: { } incarnation })
                stage.Acts.Ask(node, _request with { Life = incarnation }, End);
            else End(answer);
        });
    }

    /// <summary>A machine that is switched on before the answer could be switched off again by the command.</summary>
    public void SwitchOnAfterwards() => stage.When(() => _isOver, () => Restart.SwitchOn(stage, target));

    private void End(ClientAnswer? answer) => End(answer switch
    {
        NodeFenced { Outcome: FenceOutcome.Confirmed } => new Told("command", $"'{Command}' is done"),
        NodeFenced { Outcome: FenceOutcome.Failed } refused => CommandStory.NoEffect(Command, refused.Why),
        _ => CommandStory.InDoubt(Command, (answer as NodeFenced)?.Why ?? "the node ended before it answered"),
    });

    private void End(Told told)
    {
        _isOver = true;
        stage.Report(null, told);
        stage.Changed();
    }
}
