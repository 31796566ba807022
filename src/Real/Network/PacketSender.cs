using System.Net;
using System.Net.Sockets;

namespace Ocf.Real;

/// <summary>Gathers packets for any peers, so that one system call sends them all.</summary>
/// <remarks>
/// With UDP segmentation offload (see <see cref="PacketTrain"/>), one datagram in the batch holds several packets, and
/// the kernel splits it. Without it, each datagram is one packet.
/// </remarks>
/// <param name="onRefused">Called with the number of packets that the kernel has refused.</param>
internal sealed class PacketSender(Socket socket, Action<int> onRefused)
{
    private const int MaxDatagrams = 64;
    private const int MaxBytes = 256 << 10;

    private readonly DatagramBatch _batch = new(socket, MaxDatagrams, MaxBytes);
    private bool _canSegment = PacketTrain.TryEnable(socket, FrameHeader.MaxFrame);

    /// <summary>Queues packets for one address, and flushes first if the batch is full.</summary>
    /// <param name="frames">
    /// The packets, back to back. Each but the last has <see cref="FrameHeader.MaxFrame"/> bytes.
    /// </param>
    public void Add(SocketAddress to, ReadOnlySpan<byte> frames)
    {
        while (!frames.IsEmpty)
        {
            var packetsPerDatagram = _canSegment ? PacketTrain.MaxPackets : 1;
            var length = Math.Min(frames.Length, packetsPerDatagram * FrameHeader.MaxFrame);
            if (_batch.TryAdd(to, frames[..length])) frames = frames[length..];
            else Flush();
        }
    }

    public void Flush()
    {
        var first = 0;
        while (first < _batch.Count)
        {
            var sent = _batch.Send(first);
            // The result is the number of datagrams sent, or a negated error number. Retry once after an interruption,
            // and after ECONNREFUSED, which is about an earlier packet, perhaps to another node.
            if (-sent is ClosedPorts.ConnectionRefused or Libc.Interrupted) sent = _batch.Send(first);
            if (_canSegment && PacketTrain.IsUnsupportedError(-sent))
            {
                // Segmentation does not work here. Turn it off for good, and send the rest as single packets.
                _canSegment = false;
                PacketTrain.Disable(socket);
                for (; first < _batch.Count; first++) SendOneByOne(first);
            }
            else if (sent <= 0)
            {
                // No route, a firewall or a full buffer: skip the datagram, which the protocols treat as packet loss.
                var packetCount = (_batch.LengthOf(first) - 1) / FrameHeader.MaxFrame + 1;
                onRefused(packetCount);
                first++;
            }
            else
            {
                first += sent;
            }
        }

        _batch.Clear();
    }

    private void SendOneByOne(int datagramIndex)
    {
        var length = _batch.LengthOf(datagramIndex);
        for (var offset = 0; offset < length; offset += FrameHeader.MaxFrame)
            if (!_batch.TrySendPart(datagramIndex, offset, Math.Min(FrameHeader.MaxFrame, length - offset)))
                onRefused(1);
    }
}
