using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the faults of one direction of a link that depend on the size or the bits of a packet. A message is split
/// into the same packets as on the real network, and is lost if any of them is lost.
/// </summary>
/// <remarks>
/// <para>
/// <b>Bandwidth and queue.</b> Sending a packet takes its size divided by the rate, and it waits for earlier packets. A
/// packet that does not fit into the queue is dropped (tail drop), but an idle link accepts any packet. Healing the
/// link does not change when queued packets arrive.
/// </para>
/// <para>
/// <b>Drop-larger.</b> A packet above the limit is dropped silently, as by a router that does not report its MTU:
/// heartbeats pass, and long messages do not. Like an MTU, sizes refer to whole IPv4 packets.
/// </para>
/// <para>
/// <b>Corrupt.</b> One bit of the message is flipped and the result is decoded, to detect a decoder that throws on bad
/// bytes. The message is then discarded and counted, because the real transport authenticates each packet before
/// reading it, so no altered packet ever reaches a component.
/// </para>
/// </remarks>
internal sealed class SimWire(World world, string name)
{
    /// <summary>
    /// The bytes added to each packet: the IPv4 and UDP headers, the cleartext header, the authentication, and the
    /// packet's position in the message.
    /// </summary>
    public const int OverheadBytes = 28 + 56 + 16 + 6;

    /// <summary>
    /// The most message bytes that one packet carries, chosen so that the UDP payload has at most 1232 bytes. The 28
    /// bytes of the IPv4 and UDP headers are not part of that.
    /// </summary>
    public const int MaxPayloadBytes = 1232 + 28 - OverheadBytes;

    private RandomSource? _random;

    // The time at which the last queued packet will have been sent.
    private long _idleAt;

    public static bool IsNeededFor(LinkQuality quality) =>
        quality.Bandwidth > 0 || quality.DropLarger > 0 || quality.Corrupt != Probability.Never;

    /// <summary>Sends a message over the link, and returns whether it arrives, is lost or is corrupted.</summary>
    /// <param name="sendDelay">The time until its last packet has been sent, including queueing.</param>
    public TransmitResult Transmit(ReadOnlySpan<byte> message, LinkQuality quality, out long sendDelay)
    {
        var result = TransmitResult.Arrives;
        var now = world.Simulation.Now;
        var remainingBytes = message.Length;
        do
        {
            var size = Math.Min(remainingBytes, MaxPayloadBytes) + OverheadBytes;
            var isQueueFull = quality.Bandwidth > 0 && !TryEnqueue(size, quality, now);
            var isTooLarge = quality.DropLarger > 0 && size > quality.DropLarger;
            if (isQueueFull || isTooLarge) result = TransmitResult.Lost;
            else if (result == TransmitResult.Arrives && GetRandom().Happens(quality.Corrupt))
                result = TransmitResult.Corrupted;
            remainingBytes -= MaxPayloadBytes;
        }
        while (remainingBytes > 0);

        sendDelay = quality.Bandwidth > 0 ? Math.Max(0, _idleAt - now) : 0;
        if (result == TransmitResult.Corrupted) DecodeWithFlippedBit(message);
        return result;
    }

    private bool TryEnqueue(int size, LinkQuality quality, long now)
    {
        const long ticksPerSecond = TimeSpan.TicksPerSecond;
        // The bandwidth is in bits per second, and zero means unlimited. The queue holds what is sent until _idleAt.
        var queuedBytes = _idleAt > now ? (Int128)(_idleAt - now) * quality.Bandwidth / ticksPerSecond / 8 : 0;
        if (_idleAt > now && queuedBytes + size > quality.Queue) return false;
        // The division rounds up.
        var transmitTicks = (size * 8L * ticksPerSecond + quality.Bandwidth - 1) / quality.Bandwidth;
        _idleAt = Math.Max(now, _idleAt) + transmitTicks;
        return true;
    }

    private void DecodeWithFlippedBit(ReadOnlySpan<byte> message)
    {
        var flipped = message.ToArray();
        var bit = GetRandom().Below(message.Length * 8L);
        flipped[bit / 8] ^= (byte)(1 << (int)(bit % 8));
        _ = world.Format.DecodeMessage(flipped);
    }

    // The random stream is opened on first use, because most runs have no such link and would not use that many
    // streams.
    private RandomSource GetRandom() => _random ??= new RandomSource(world.Choices, "wire", name);
}

/// <summary>What becomes of a message on a <see cref="SimWire"/>.</summary>
internal enum TransmitResult
{
    Arrives,
    Lost,
    Corrupted,
}
