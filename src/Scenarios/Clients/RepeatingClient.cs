using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>A client that makes its next request in the turn after an answer, whatever the answer was.</summary>
internal sealed class RepeatingClient(
    ClientWorkload workload, NodeId node, RandomSource random, Func<RandomSource, ClientRequest> createRequest)
    : CheckedClient(workload, node, random)
{
    private bool _isAnswered;

    protected override void OnTurn()
    {
        if (_isAnswered) Send(createRequest(RandomSource));
        _isAnswered = false;
    }

    protected override void Receive(ClientAnswer answer) => _isAnswered = true;
}
