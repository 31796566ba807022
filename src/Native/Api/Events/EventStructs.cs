using Ocf.Client;
using Ocf.Events;
using static Ocf.Native.ServiceArguments;

namespace Ocf.Native;

/// <summary>
/// The layout of <c>oc_ev_event_t</c>. The <c>Short</c> fields are the 64-bit fields of the same name, cut to 32 bits.
/// </summary>
internal readonly record struct CEvent(
    int Size, int Offset, int ShortId, int ShortReference, int ShortNumber, nint Topic, ulong Id, ulong Reference,
    ulong Number, ulong Missed, long Time, nint Subject, nint Publisher, nint Node, nint Context, int Descriptor,
    int Priority, nint Data)
{
    /// <summary>Allocates the struct with the event's data right behind it, and returns its address.</summary>
    public static unsafe nint Write(TopicEvent given, int descriptor, nint context, Arena arena)
    {
        byte[] message = [.. new byte[sizeof(CEvent)], .. given.Data.Span];
        var header = (CEvent*)arena.Copy<byte>(message);
        *header = unchecked(new CEvent(
            Size: message.Length,
            Offset: sizeof(CEvent),
            ShortId: (int)given.Id,
            ShortReference: (int)given.Reference,
            ShortNumber: (int)given.Number,
            Topic: (nint)arena.Text(given.Topic),
            Id: given.Id,
            Reference: given.Reference,
            Number: given.Number,
            Missed: given.Missed,
            Time: given.At?.ToUnixTimeSeconds() ?? 0,
            Subject: (nint)arena.Text(given.Subject),
            Publisher: (nint)arena.Text(given.Publisher),
            Node: (nint)arena.Text(given.Node),
            Context: context,
            Descriptor: descriptor,
            Priority: given.Priority,
            Data: (nint)(header + 1)));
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
