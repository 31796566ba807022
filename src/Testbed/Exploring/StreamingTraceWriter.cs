using Ocf.Kernel;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Prints each entry of a run's trace as it happens, for <see cref="HashCommand"/>. It keeps none in memory, so runs of
/// any length can be compared.
/// </summary>
internal sealed class StreamingTraceWriter(TextWriter writer) : ITraceWindow
{
    public bool Wants(long entry) => true;

    public void Step(long entry, long time, NodeId node, string role, Event @event, ulong digest) =>
        writer.WriteLine(TraceRecorder.Line(entry, time, node, role, @event, digest));

    public void World(long entry, long time, string kind, NodeId? node, string text) =>
        writer.WriteLine(TraceRecorder.Line(entry, time, kind, node, text));
}
