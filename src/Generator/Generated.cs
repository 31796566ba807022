using Microsoft.CodeAnalysis;

namespace Ocf.Generator;

/// <summary>
/// The generator's output for one declaration. It is compared by value, so that the compiler skips the output step
/// while it is unchanged.
/// </summary>
/// <param name="Place">
/// The type's position, as a fault without a message. It is used to report a duplicate number.
/// </param>
internal sealed record Generated(string Name, int? Tag, string Source, Fault Place, IReadOnlyList<Fault> Faults)
{
    public static Generated From(INamedTypeSymbol type)
    {
        var declaration = DeclarationReader.Read(type, out var faults);
        return new Generated(
            type.ToDisplayString(),
            declaration?.Tag,
            declaration is null ? "" : TypeSource.Of(declaration),
            Fault.At(type, text: ""),
            faults);
    }

    public bool Equals(Generated? other) =>
        other is not null && (Name, Tag, Source) == (other.Name, other.Tag, other.Source) && Place == other.Place
        && Faults.SequenceEqual(other.Faults);

    public override int GetHashCode() => Source.GetHashCode();
}
