using System.Net.Sockets;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>
/// A client's connection to a real node. All its I/O is non-blocking, because the node may be frozen.
/// </summary>
/// <param name="blame">Is called with a description of any answer that the node must not give.</param>
internal sealed class LabLink(LabNode node, ulong session, IClient client, Action<string> blame) : IClientLink
{
    private readonly Socket _socket = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly int _incarnation = node.Incarnation;
    private byte[] _bytes = new byte[4096];
    private int _count;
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

    public void Ask(ulong call, ClientRequest request, long delay = 0) => Send(new ClientAsk(call, request));

    /// <summary>
    /// Ends a call. A client that has died sends nothing: the node learns of that when the connection closes.
    /// </summary>
    public void End(ulong call, bool hasDied = false)
    {
        if (!hasDied) Send(new ClientAsk(call));
    }

    public void Close()
    {
        IsClosed = true;
        _socket.Dispose();
    }

    /// <summary>Delivers the received answers to the client. Returns false if nothing has happened.</summary>
    public bool Check()
    {
        if (IsClosed) return false;
        // A client ends with its machine, before the kernel has closed anything.
        if (_isBroken || node.Incarnation != _incarnation || node.Daemon == 0)
        {
            Close();
            client.Ended();
            return true;
        }

        if (_count == _bytes.Length) Array.Resize(ref _bytes, 2 * _count);
        var received = _socket.Receive(_bytes.AsSpan(_count), SocketFlags.None, out var error);
        if (error == SocketError.WouldBlock) return false;
        _isBroken = received <= 0;
        _count += Math.Max(0, received);
        while (!IsClosed && !_isBroken && TakeFrame() is { } response) Deliver(response);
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
    private ClientTold? TakeFrame()
    {
        const int header = ClientFrames.HeaderLength;
        if (_count < header) return null;
        var length = ClientFrames.LengthOf(_bytes, ClientFrames.MaxTold);
        // The length is null if the frame is too long. Then this comparison is false, and the next check reports it.
        if (header + length > _count) return null;
        if (length is not { } known
            || !ClientFrames.TryDecode<ClientTold>(_bytes.AsSpan(header, known), Composition.Codec, out var response))
        {
            blame($"a client on {node.Name} is told bytes that are no answer");
            _isBroken = true;
            return null;
        }

        _count -= header + known;
        _bytes.AsSpan(header + known, _count).CopyTo(_bytes);
        return response;
    }

    private void Deliver(ClientTold response)
    {
        if (response.Answer is ClientAnswer answer) client.OnAnswer(answer, response.IsLast);
        else if (response.Status is ClientStatus.Lost or ClientStatus.TryAgain) _isBroken = true;
        else blame($"a client on {node.Name} is refused: {response.Why}");
    }
}
