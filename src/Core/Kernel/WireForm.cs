namespace Ocf.Kernel;

/// <summary>
/// Decodes the fields of one type, up to the end of the reader. On invalid bytes it fails the reader, and the result is
/// meaningless.
/// </summary>
public delegate Event WireDecoder(ref WireReader reader);

/// <summary>
/// Describes how a message or record is serialized. It is generated from the type's declaration; see
/// <see cref="WireAttribute"/>.
/// </summary>
/// <param name="Tag">
/// The number that the encoding begins with: the component's family and the type's number within it.
/// </param>
/// <param name="Name">The type's name in reports.</param>
/// <param name="Since">The protocol level since which the type exists.</param>
public sealed record WireForm(int Tag, string Name, int Since, WireDecoder Decode)
{
    /// <summary>The number of message and record types that a family can have, including retired ones.</summary>
    public const int FamilySize = 64;

    public int Family => Tag / FamilySize;
}
