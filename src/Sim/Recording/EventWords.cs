using System.Diagnostics.CodeAnalysis;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Sim;

/// <summary>Names and classifies recorded events for display.</summary>
public static class EventWords
{
    public static string KindOf(RecordedEvent happened) => happened.Kind.ToString().ToLowerInvariant();

    /// <summary>Returns the type name of the unwrapped message, timer or reply; empty if there is none.</summary>
    public static string NameOf(Event? content) =>
        content is null ? "" : Inner(content).GetType().Name;

    /// <summary>Unwraps the payload of a stream's <c>Data</c> message. Other events are returned unchanged.</summary>
    [return: NotNullIfNotNull(nameof(content))]
    public static Event? Inner(Event? content) => content is Data data ? data.Payload : content;

    /// <summary>
    /// Whether the event is a heartbeat, a keep-alive, a routine size probe or a liveness timer. These make up most of
    /// a run and carry no other information.
    /// </summary>
    public static bool IsBeat(Event? content) =>
        content is Heartbeat or BeatDue or SilenceDue or KeepAlive or KeepAliveDue or SizeProbe { IsRoutine: true };

    /// <summary>
    /// Whether the event is an informative message, which is any message but an acknowledgement or one for which
    /// <see cref="IsBeat"/> holds.
    /// </summary>
    public static bool IsTelling(Event? content) => content is Message and not Acknowledge && !IsBeat(content);
}
