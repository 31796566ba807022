using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>One request of a client to a simulated node, with its one answer.</summary>
/// <param name="onAnswer">Gets null if no answer will come.</param>
internal sealed class SimCall(SimNode node, Action<ClientAnswer?> onAnswer) : IClient
{
    private ClientCall _call;
    private bool _isFinished;

    public void Send(ClientRequest request)
    {
        if (!node.IsRunning)
        {
            Finish(answer: null);
            return;
        }

        _call = node.Clients.Connect(this);
        node.Schedule(delay: 0, NodeInput.Command, number: 0, request with { Call = _call, Caller = "uid=0" });
    }

    /// <summary>Simulates the death of the client, and notifies the node if the call is still open.</summary>
    public void Kill()
    {
        if (!_isFinished) node.Schedule(delay: 0, NodeInput.Command, number: 0, new CallEnded(_call, HasDied: true));
        Finish(answer: null);
    }

    public void OnAnswer(ClientAnswer answer, bool isLast) => Finish(answer);

    public void OnEnded() => Finish(answer: null);

    private void Finish(ClientAnswer? answer)
    {
        if (_isFinished) return;
        _isFinished = true;
        node.Clients.Disconnect(_call);
        onAnswer(answer);
    }
}
