namespace Ocf.Kernel;

/// <summary>
/// Marks a record that is sent or persisted. Its fields are the parameters of its primary constructor, numbered from 1
/// in order. A source generator writes the encoder, the decoder and equality by content, and the build reports what
/// cannot be generated.
/// </summary>
/// <remarks>
/// A new field comes last, with <see cref="SinceAttribute"/>; its default value is what its absence means. The number
/// of a field that is gone stays in <see cref="RetiredAttribute"/>.
/// </remarks>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Struct, Inherited = false)]
public sealed class WireAttribute : Attribute
{
    /// <summary>Marks a type that only occurs within messages and records, and so has no tag of its own.</summary>
    public WireAttribute()
    {
    }

    /// <param name="family">The family of the component that receives the message, or writes the record.</param>
    /// <param name="number">From 0 to 63; messages and records share the numbers, and none is used twice.</param>
    public WireAttribute(int family, int number) => Tag = family * WireForm.FamilySize + number;

    public int Tag { get; }
}

/// <summary>
/// The protocol level from which a type or field is sent. Without this attribute it is the first level.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Struct | AttributeTargets.Parameter, Inherited = false)]
public sealed class SinceAttribute(int level) : Attribute
{
    public int Level { get; } = level;
}

/// <summary>
/// The protocol levels at which a public type was released with fewer fields. The constructor and the
/// <c>Deconstruct</c> of each are generated, so that programs written against those releases keep working.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Struct, Inherited = false)]
internal sealed class ReleasedAtAttribute(params int[] levels) : Attribute
{
    public IReadOnlyList<int> Levels => levels;
}

/// <summary>Reserves the number of a removed field or type, so that it is never used again.</summary>
[AttributeUsage(
    AttributeTargets.Class | AttributeTargets.Struct | AttributeTargets.Assembly, AllowMultiple = true,
    Inherited = false)]
public sealed class RetiredAttribute : Attribute
{
    public RetiredAttribute(int field) => Number = field;

    public RetiredAttribute(int family, int number) => Number = family * WireForm.FamilySize + number;

    public int Number { get; }
}

/// <summary>
/// The upper limit of a field: the number of elements of a list, the bytes of a text, or the largest value of a number,
/// which then cannot be negative. A field that exceeds it makes the message unreadable, before anything is allocated.
/// </summary>
[AttributeUsage(AttributeTargets.Parameter)]
public sealed class MaxAttribute : Attribute
{
    public MaxAttribute(long value) => Value = value;

    /// <param name="each">The upper limit of each element of the list.</param>
    public MaxAttribute(long value, long each)
    {
        Value = value;
        Each = each;
    }

    public long Value { get; }

    /// <summary>The upper limit of each element of a list; zero if there is none.</summary>
    public long Each { get; }
}

/// <summary>
/// Encodes a number in exactly eight bytes. It suits values that are never small, such as hashes, for which the
/// variable-length encoding would take up to ten.
/// </summary>
[AttributeUsage(AttributeTargets.Parameter)]
public sealed class Fixed64Attribute : Attribute;
