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
        var firstUnsent = 0;
        while (firstUnsent < _batch.Count)
        {
            var sendResult = _batch.Send(firstUnsent);
            // The result is the number of datagrams sent, or a negated error number. Retry once after an interruption,
            // and after ECONNREFUSED, which is about an earlier packet, perhaps to another node.
            if (-sendResult is ClosedPorts.ConnectionRefused or Libc.Interrupted) sendResult = _batch.Send(firstUnsent);
            if (_canSegment && PacketTrain.IsUnsupportedError(-sendResult))
            {
                // Segmentation does not work here. Turn it off for good, and send the rest as single packets.
                _canSegment = false;
                PacketTrain.Disable(socket);
                for (; firstUnsent < _batch.Count; firstUnsent++) SendAsSinglePackets(firstUnsent);
            }
            else if (sendResult <= 0)
            {
                // No route, a firewall or a full buffer: skip the datagram, which the protocols treat as packet loss.
                var packetCount = (_batch.LengthOf(firstUnsent) - 1) / FrameHeader.MaxFrame + 1;
                onRefused(packetCount);
                firstUnsent++;
            }
            else
            {
                firstUnsent += sendResult;
            }
        }

        _batch.Clear();
    }

    private void SendAsSinglePackets(int datagramIndex)
    {
        var length = _batch.LengthOf(datagramIndex);
        for (var offset = 0; offset < length; offset += FrameHeader.MaxFrame)
            if (!_batch.TrySendPart(datagramIndex, offset, Math.Min(FrameHeader.MaxFrame, length - offset)))
                onRefused(1);
    }
}
