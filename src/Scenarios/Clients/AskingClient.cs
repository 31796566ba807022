using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>A client that makes its next request in the turn after an answer, whatever the answer was.</summary>
internal sealed class AskingClient(ClientWorkload workload, NodeId node, Dice dice, Func<Dice, ClientRequest> next)
    : JudgedClient(workload, node, dice)
{
    private bool _isAnswered;

    protected override void OnTurn()
    {
        if (_isAnswered) Ask(next(Dice));
        _isAnswered = false;
    }

    protected override void Receive(ClientAnswer answer) => _isAnswered = true;
}
