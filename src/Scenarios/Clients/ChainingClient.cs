using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>A client that derives each request from the previous answer, and sends it in its next turn.</summary>
internal abstract class ChainingClient(ClientWorkload workload, NodeId node, RandomSource random)
    : JudgedClient(workload, node, random)
{
    private ClientRequest? _next;

    /// <returns>The next request; null if the client has ended.</returns>
    protected abstract ClientRequest? After(ClientAnswer answer);

    protected sealed override void OnTurn()
    {
        if (_next is null) return;
        Ask(_next);
        _next = null;
        IsWaiting = true;
    }

    protected sealed override void Receive(ClientAnswer answer)
    {
        _next = After(answer);
        IsWaiting = false;
    }
}
