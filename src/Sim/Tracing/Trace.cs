using System.IO.Hashing;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Summarizes a run as a rolling 64-bit hash over (time, node, component, kind, digest), with a checkpoint every
/// <see cref="CheckpointEvery"/> entries. Two runs are identical exactly if their hashes are equal (invariant D1), and
/// the first checkpoint that differs shows where they diverge. Text is produced only for a requested window.
/// </summary>
public sealed class Trace
{
    public const int CheckpointEvery = 4096;

    private readonly List<ulong> _checkpoints = [];
    private readonly ITraceWindow? _window;

    internal Trace(ITraceWindow? window) => _window = window;

    /// <summary>The hash of all entries so far. Its initial value is "Ocf-Trac" in ASCII.</summary>
    public ulong Hash { get; private set; } = 0x4f63662d54726163;

    public long Entries { get; private set; }

    /// <summary>The hash after every 4096th entry.</summary>
    public IReadOnlyList<ulong> Checkpoints => _checkpoints;

    /// <summary>Adds an entry for a component's step on a node.</summary>
    internal void AddStep(long time, NodeId node, int component, string role, Event @event, ulong kind, ulong digest)
    {
        if (_window is not null && _window.Wants(Entries))
            _window.Step(Entries, time, node, role, @event, digest);
        Add(time, (ulong)node.Index << 8 | (uint)component, kind, digest);
    }

    /// <summary>
    /// Adds an entry for an event of the world itself, such as a power change, a fault, or an agent's action.
    /// </summary>
    internal void AddWorldEvent(long time, string kind, NodeId? node, string text)
    {
        if (_window is not null && _window.Wants(Entries)) _window.World(Entries, time, kind, node, text);
        // The value 0xff stands for no node, and for no component.
        Add(time, (ulong)(node?.Index ?? 0xff) << 8 | 0xff, StableHash.Of(kind), StableHash.Of(text));
    }

    /// <summary>Hashes the encoded bytes of a message.</summary>
    internal static ulong ComputeDigest(ReadOnlySpan<byte> bytes) => XxHash3.HashToUInt64(bytes);

    private void Add(long time, ulong nodeAndComponent, ulong kind, ulong digest)
    {
        Hash = StableHash.Mix(StableHash.Mix(Hash, (ulong)time ^ nodeAndComponent << 48), kind ^ digest);
        Entries++;
        if (Entries % CheckpointEvery == 0) _checkpoints.Add(Hash);
    }
}
