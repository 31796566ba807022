using System.Net.Sockets;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// A client's connection to a real node. All its I/O is non-blocking, because the node may be frozen.
/// </summary>
/// <param name="reportWrongAnswer">Is called with a description of any answer that the node must not give.</param>
internal sealed class LabLink(LabNode node, ulong session, IClient client, Action<string> reportWrongAnswer)
    : IClientConnection
{
    private readonly Socket _socket = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly int _incarnation = node.Incarnation;
    private byte[] _buffer = new byte[4096];
    private int _bufferedBytes;
    private bool _isBroken;

    public ulong Session => session;

    public bool IsClosed { get; private set; }

    public void Open()
    {
        _socket.Blocking = false;
        try
        {
            _socket.Connect(new UnixDomainSocketEndPoint(node.ControlSocket));
        }
        catch (SocketException)
        {
            _isBroken = true;
        }
    }

    /// <summary>Sends a request at once. A real connection ignores <paramref name="delay"/>.</summary>
    public void Send(ulong call, ClientRequest request, long delay = 0) => Send(new ClientAsk(call, request));

    /// <summary>
    /// Ends a call. A client that has died sends nothing: the node learns of that when the connection closes.
    /// </summary>
    public void EndCall(ulong call, bool hasDied = false)
    {
        // A ClientAsk without a request cancels the call.
        if (!hasDied) Send(new ClientAsk(call));
    }

    public void Close()
    {
        IsClosed = true;
        _socket.Dispose();
    }

    /// <summary>Delivers the received answers to the client. Returns false if nothing has happened.</summary>
    public bool DeliverAnswers()
    {
        if (IsClosed) return false;
        // A client ends with its machine, before the kernel has closed anything.
        if (_isBroken || node.Incarnation != _incarnation || node.DaemonProcessId == 0)
        {
            Close();
            client.OnEnded();
            return true;
        }

        if (_bufferedBytes == _buffer.Length) Array.Resize(ref _buffer, 2 * _bufferedBytes);
        var received = _socket.Receive(_buffer.AsSpan(_bufferedBytes), SocketFlags.None, out var error);
        if (error == SocketError.WouldBlock) return false;
        _isBroken = received <= 0;
        _bufferedBytes += Math.Max(0, received);
        while (!IsClosed && !_isBroken && ReadFrame() is { } response) Deliver(response);
        return true;
    }

    private void Send(ClientAsk ask)
    {
        if (IsClosed || _isBroken) return;
        var frame = ClientFrames.Encode(ask);
        _isBroken = _socket.Send(frame, SocketFlags.None, out _) < frame.Length;
    }

    /// <summary>
    /// Removes the first frame from the buffer and decodes it. Returns null if it is incomplete, or if it is invalid,
    /// which also breaks the link.
    /// </summary>
    private ClientTold? ReadFrame()
    {
        const int headerLength = ClientFrames.HeaderLength;
        if (_bufferedBytes < headerLength) return null;
        // The length is null if the header announces more than the largest valid answer.
        var length = ClientFrames.LengthOf(_buffer, ClientFrames.MaxTold);
        var isIncomplete = length is not null && headerLength + length > _bufferedBytes;
        if (isIncomplete) return null;
        if (length is not { } bodyLength
            || !ClientFrames.TryDecode<ClientTold>(
                _buffer.AsSpan(headerLength, bodyLength), Composition.Codec, out var response))
        {
            reportWrongAnswer($"a client on {node.Name} is told bytes that are no answer");
            _isBroken = true;
            return null;
        }

        _bufferedBytes -= headerLength + bodyLength;
        _buffer.AsSpan(headerLength + bodyLength, _bufferedBytes).CopyTo(_buffer);
        return response;
    }

    private void Deliver(ClientTold response)
    {
        if (response.Answer is ClientAnswer answer) client.OnAnswer(answer, response.IsLast);
        else if (response.Status is ClientStatus.Lost or ClientStatus.TryAgain) _isBroken = true;
        else reportWrongAnswer($"a client on {node.Name} is refused: {response.Why}");
    }
}
