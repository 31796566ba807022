using Ocf.Client;
using Ocf.Events;
using static Ocf.Native.ServiceArguments;

namespace Ocf.Native;

/// <summary>
/// The layout of <c>oc_ev_event_t</c>, in which a C client receives an event. <c>ShortId</c>, <c>ShortReference</c> and
/// <c>ShortNumber</c> are <c>Id</c>, <c>Reference</c> and <c>Number</c> cut to 32 bits.
/// </summary>
internal readonly record struct CEvent(
    int Size, int Offset, int ShortId, int ShortReference, int ShortNumber, nint Topic, ulong Id, ulong Reference,
    ulong Number, ulong Missed, long Time, nint Subject, nint Publisher, nint Node, nint Context, int Descriptor,
    int Priority, nint Data)
{
    /// <summary>Allocates the struct with the event's data right behind it, and returns its address.</summary>
    public static unsafe nint Write(TopicEvent topicEvent, int descriptor, nint context, Arena arena)
    {
        byte[] message = [.. new byte[sizeof(CEvent)], .. topicEvent.Data.Span];
        var header = (CEvent*)arena.Copy<byte>(message);
        *header = unchecked(new CEvent(
            Size: message.Length,
            Offset: sizeof(CEvent),
            ShortId: (int)topicEvent.Id,
            ShortReference: (int)topicEvent.Reference,
            ShortNumber: (int)topicEvent.Number,
            Topic: (nint)arena.CopyText(topicEvent.Topic),
            Id: topicEvent.Id,
            Reference: topicEvent.Reference,
            Number: topicEvent.Number,
            Missed: topicEvent.Missed,
            Time: topicEvent.At?.ToUnixTimeSeconds() ?? 0,
            Subject: (nint)arena.CopyText(topicEvent.Subject),
            Publisher: (nint)arena.CopyText(topicEvent.Publisher),
            Node: (nint)arena.CopyText(topicEvent.Node),
            Context: context,
            Descriptor: descriptor,
            Priority: topicEvent.Priority,
            Data: (nint)(header + 1)));
        return (nint)header;
    }
}

/// <summary>The layout of <c>struct ocf_event_properties</c>, which a C client passes to publish an event.</summary>
internal readonly record struct CEventProperties(
    nuint Size, nint Subject, nint Publisher, ulong Reference, int Priority, int RetentionSeconds)
{
    public unsafe NewEvent ApplyTo(NewEvent newEvent) => newEvent with
    {
        Subject = ReadOptionalText((byte*)Subject, "subject") ?? "",
        Publisher = ReadOptionalText((byte*)Publisher, "publisher") ?? newEvent.Publisher,
        Reference = Reference,
        Priority = Priority,
        Retention = RetentionSeconds == 0 ? null : TimeSpan.FromSeconds(RetentionSeconds),
    };
}

/// <summary>
/// The layout of <c>struct ocf_event_filter</c>, which a C client passes to subscribe. <c>First</c> is the number of
/// the first event to deliver; zero means the next event that is published.
/// </summary>
internal readonly record struct CEventFilter(nuint Size, nint Subjects, nint Cursor, ulong First)
{
    public unsafe Subscription ToSubscription() => new()
    {
        Subjects = ReadTextArray((byte**)Subjects, ReadEvents.MaxSubjects, "subjects"),
        Cursor = ReadOptionalText((byte*)Cursor, "cursor") ?? "",
        After = First == 0 ? null : First - 1,
    };
}
