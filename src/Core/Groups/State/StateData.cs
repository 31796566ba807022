using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The records of a procedure as the bytes that calls and entries carry.</summary>
internal static class StateData
{
    public static Payload Pack<T>(this T part)
        where T : IWirePart<T>
    {
        // Most parts are a few numbers.
        var writer = new WireWriter(capacity: 24);
        part.Encode(writer);
        return new Payload(writer.Written.ToArray());
    }

    public static T Unpack<T>(this Payload data)
        where T : IWirePart<T>
    {
        var reader = new WireReader(data.Bytes.Span);
        var part = T.Decode(ref reader);
        Invariant.That(reader.IsComplete); // No program can write these bytes.
        return part;
    }
}
