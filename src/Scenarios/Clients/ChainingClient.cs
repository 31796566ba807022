using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>A client that derives each request from the previous answer, and sends it in its next turn.</summary>
internal abstract class ChainingClient(ClientWorkload workload, NodeId node, RandomSource random)
    : CheckedClient(workload, node, random)
{
    private ClientRequest? _nextRequest;

    /// <returns>The next request; null if the client has ended.</returns>
    protected abstract ClientRequest? NextRequest(ClientAnswer answer);

    protected sealed override void OnTurn()
    {
        if (_nextRequest is null) return;
        Send(_nextRequest);
        _nextRequest = null;
        IsWaiting = true;
    }

    protected sealed override void Receive(ClientAnswer answer)
    {
        _nextRequest = NextRequest(answer);
        IsWaiting = false;
    }
}
