using Ocf.Client;
using Ocf.Events;
using static Ocf.Native.ServiceArguments;

namespace Ocf.Native;

/// <summary><c>oc_ev_event_t</c></summary>
internal readonly record struct CEvent(
    int Size, int Offset, int ShortId, int ShortReference, int ShortNumber, nint Topic, ulong Id, ulong Reference,
    ulong Number, ulong Missed, long Time, nint Subject, nint Publisher, nint Node, nint Context, int Descriptor,
    int Priority, nint Data)
{
    public static unsafe nint Write(TopicEvent given, int descriptor, nint context, Arena arena)
    {
        byte[] message = [.. new byte[sizeof(CEvent)], .. given.Data.Span];
        var header = (CEvent*)arena.Copy<byte>(message);
        *header = unchecked(new CEvent(
            message.Length, sizeof(CEvent), (int)given.Id, (int)given.Reference, (int)given.Number,
            (nint)arena.Text(given.Topic), given.Id, given.Reference, given.Number, given.Missed,
            given.At?.ToUnixTimeSeconds() ?? 0, (nint)arena.Text(given.Subject), (nint)arena.Text(given.Publisher),
            (nint)arena.Text(given.Node), context, descriptor, given.Priority, (nint)(header + 1)));
        return (nint)header;
    }
}

/// <summary><c>struct ocf_event_properties</c></summary>
internal readonly record struct CEventProperties(
    nuint Size, nint Subject, nint Publisher, ulong Reference, int Priority, int RetentionSeconds)
{
    public unsafe NewEvent ApplyTo(NewEvent plain) => plain with
    {
        Subject = OptionalText((byte*)Subject, "subject") ?? "",
        Publisher = OptionalText((byte*)Publisher, "publisher") ?? plain.Publisher,
        Reference = Reference,
        Priority = Priority,
        Retention = RetentionSeconds == 0 ? null : TimeSpan.FromSeconds(RetentionSeconds),
    };
}

/// <summary><c>struct ocf_event_filter</c></summary>
internal readonly record struct CEventFilter(nuint Size, nint Subjects, nint Cursor, ulong First)
{
    public unsafe Subscription Read() => new()
    {
        Subjects = Texts((byte**)Subjects, ReadEvents.MaxSubjects, "subjects"),
        Cursor = OptionalText((byte*)Cursor, "cursor") ?? "",
        After = First == 0 ? null : First - 1,
    };
}
