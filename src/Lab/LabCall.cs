using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>One request of a client to a real node, with its one answer.</summary>
/// <param name="onAnswer">Receives the answer, or null if none will come.</param>
internal sealed class LabCall(Action<ClientAnswer?> onAnswer) : IClient
{
    private IClientConnection? _link;

    public void Send(LabClients clients, NodeId node, ClientRequest request)
    {
        _link = clients.Connect(node, this);
        _link.Send(call: 1, request);
    }

    public void OnAnswer(ClientAnswer answer, bool isLast)
    {
        _link?.Close();
        onAnswer(answer);
    }

    public void OnEnded() => onAnswer(null);
}
