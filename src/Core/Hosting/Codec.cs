using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// Encodes and decodes messages and records as a type tag followed by the type's fields, using the wire forms that the
/// components declare. The bytes are untrusted, so unreadable input yields null and has no other effect.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Codec : IMessageReader
{
    // Indexed by tag.
    private readonly WireForm?[] _formsByTag;

    /// <exception cref="CompositionFault">
    /// Two types have the same tag, or a type's tag is outside the family of its component.
    /// </exception>
    public Codec(IReadOnlyList<ComponentKind> kinds)
    {
        // Each component owns a family: a range of FamilySize consecutive tags. The boot record belongs to the host.
        _formsByTag = new WireForm?[(kinds.Max(kind => kind.Family) + 1) * WireForm.FamilySize];
        _formsByTag[BootRecord.Wire.Tag] = BootRecord.Wire;
        foreach (var kind in kinds)
        foreach (var form in kind.Messages.Concat(kind.Records))
        {
            // Kinds with the same role are alternatives, and may share message types.
            var isTagInUse = _formsByTag[form.Tag] is { } registered && registered != form;
            if (form.Family != kind.Family || isTagInUse)
                throw new CompositionFault(
                    $"{kind}: the number of {form.Name} is taken, or not of family {kind.Family}");
            _formsByTag[form.Tag] = form;
        }
    }

    /// <summary>The wire forms of all known message and record types, in the order of their tags.</summary>
    public IEnumerable<WireForm> Forms => _formsByTag.OfType<WireForm>();

    /// <summary>
    /// Writes a message's tag and fields. The writer's protocol level is raised to the message's <c>PeerLevel</c> for
    /// this message only.
    /// </summary>
    public static void Encode(Message message, WireWriter writer)
    {
        var previousLevel = writer.Level;
        writer.Level = Math.Max(previousLevel, message.PeerLevel);
        writer.UInt((ulong)message.Tag);
        message.Encode(writer);
        writer.Level = previousLevel;
    }

    public static void Encode(Record record, WireWriter writer)
    {
        writer.UInt((ulong)record.Tag);
        record.Encode(writer);
    }

    public Message? DecodeMessage(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes, this);
        var message = ReadMessage(ref reader);
        return reader.IsComplete ? message : null;
    }

    public Record? DecodeRecord(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var record = ReadTaggedValue(ref reader) as Record;
        return reader.IsComplete ? record : null;
    }

    public Message? ReadMessage(ref WireReader reader) => ReadTaggedValue(ref reader) as Message;

    private Event? ReadTaggedValue(ref WireReader reader)
    {
        var tag = reader.UInt();
        return tag < (ulong)_formsByTag.Length ? _formsByTag[tag]?.Decode(ref reader) : null;
    }
}
