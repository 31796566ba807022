using Microsoft.CodeAnalysis;

namespace Ocf.Generator;

/// <summary>
/// The generator's output for one declaration. It is compared by value, so that the compiler skips the output step
/// while it is unchanged.
/// </summary>
/// <param name="Name">The full name of the declared type.</param>
/// <param name="Tag">The number that identifies the type on the wire, or null if it has none.</param>
/// <param name="Source">The generated code, or an empty string if the declaration could not be read.</param>
/// <param name="Location">
/// The type's source location, as a fault without a message. It is used to report a duplicate tag.
/// </param>
/// <param name="Faults">The build errors found in the declaration.</param>
internal sealed record GeneratedType(string Name, int? Tag, string Source, Fault Location, IReadOnlyList<Fault> Faults)
{
    public static GeneratedType From(INamedTypeSymbol type)
    {
        var declaration = DeclarationReader.Read(type, out var faults);
        return new GeneratedType(
            type.ToDisplayString(),
            declaration?.Tag,
            declaration is null ? "" : TypeSource.Generate(declaration),
            Fault.At(type, text: ""),
            faults);
    }

    public bool Equals(GeneratedType? other) =>
        other is not null
        && (Name, Tag, Source) == (other.Name, other.Tag, other.Source)
        && Location == other.Location
        && Faults.SequenceEqual(other.Faults);

    public override int GetHashCode() => Source.GetHashCode();
}
