using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Converts a procedure's records to and from the bytes that calls and entries carry.</summary>
internal static class PayloadExtensions
{
    /// <summary>Serializes a record.</summary>
    /// <param name="writer">A writer to reuse; null to create one.</param>
    public static Payload Pack<T>(this T part, WireWriter? writer = null)
        where T : IWirePart<T>
    {
        // Most records are a few numbers, so a small buffer is enough.
        writer ??= new WireWriter(capacity: 24);
        writer.Clear();
        part.Encode(writer);
        return new Payload(writer.Written.ToArray());
    }

    /// <summary>Deserializes bytes that the cluster itself has written, or has already validated.</summary>
    public static T Unpack<T>(this Payload data)
        where T : IWirePart<T>
    {
        var reader = new WireReader(data.Bytes.Span);
        var part = T.Decode(ref reader);
        Invariant.That(reader.IsComplete); // No client can write these bytes.
        return part;
    }

    /// <summary>Whether untrusted bytes from another node decode as the given type and meet a condition.</summary>
    public static bool DecodesAs<T>(this Payload data, Func<T, bool> condition)
        where T : IWirePart<T>
    {
        var reader = new WireReader(data.Bytes.Span);
        var part = T.Decode(ref reader);
        return reader.IsComplete && condition(part);
    }
}
