using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>One request of a client to a simulated node, with its one answer.</summary>
/// <param name="then">Gets null if no answer will come.</param>
internal sealed class SimCall(SimNode node, Action<ClientAnswer?> then) : IClient
{
    private ClientCall _call;
    private bool _isOver;

    public void Ask(ClientRequest request)
    {
        if (!node.IsRunning)
        {
            End(answer: null);
            return;
        }

        _call = node.Clients.Connect(this);
        node.Schedule(delay: 0, NodeInput.Command, number: 0, request with { Call = _call, Caller = "uid=0" });
    }

    /// <summary>Simulates the death of the client, and notifies the node if the call is still open.</summary>
    public void Kill()
    {
        if (!_isOver) node.Schedule(delay: 0, NodeInput.Command, number: 0, new CallEnded(_call, HasDied: true));
        End(answer: null);
    }

    public void OnAnswer(ClientAnswer answer, bool isLast) => End(answer);

    public void Ended() => End(answer: null);

    private void End(ClientAnswer? answer)
    {
        if (_isOver) return;
        _isOver = true;
        node.Clients.Disconnect(_call);
        then(answer);
    }
}
