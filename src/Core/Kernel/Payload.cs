namespace Ocf.Kernel;

/// <summary>Bytes of a client that nothing in the cluster looks into. Two are equal if they hold the same.</summary>
public readonly struct Payload(ReadOnlyMemory<byte> bytes) : IEquatable<Payload>
{
    public ReadOnlyMemory<byte> Bytes => bytes;

    public static bool operator ==(Payload left, Payload right) => left.Equals(right);

    public static bool operator !=(Payload left, Payload right) => !left.Equals(right);

    public bool Equals(Payload other) => Bytes.Span.SequenceEqual(other.Bytes.Span);

    public override bool Equals(object? other) => other is Payload payload && Equals(payload);

    /// <summary>The same on every machine.</summary>
    public override int GetHashCode()
    {
        var hash = Bytes.Length;
        foreach (var value in Bytes.Span[..Math.Min(8, Bytes.Length)]) hash = unchecked(hash * 31 + value);
        return hash;
    }

    public override string ToString() => $"{Bytes.Length} bytes";
}
