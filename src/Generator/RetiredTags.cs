using Microsoft.CodeAnalysis;

namespace Ocf.Generator;

/// <summary>
/// Checks that no number of a message or record is used twice, including the numbers of removed types.
/// </summary>
/// <remarks>
/// A type's tag combines its family and its number: <c>family * FamilySize + number</c>. The tag of a removed type is
/// retired, and must never be used again.
/// </remarks>
internal static class RetiredTags
{
    /// <summary>
    /// Returns the tags of the assembly's <c>[Retired(family, number)]</c> attributes, separated by spaces. A string
    /// compares by value, so the compiler can cache the result.
    /// </summary>
    public static string ReadFromAssembly(Compilation compilation) => string.Join(
        " ",
        from attribute in compilation.Assembly.GetAttributes()
        where attribute.AttributeClass?.ToDisplayString() == KernelNames.Namespace + ".RetiredAttribute"
        where attribute.ConstructorArguments is [{ Value: int }, { Value: int }]
        let familyAndNumber = attribute.ConstructorArguments.Select(each => each.Value).OfType<int>().ToList()
        select familyAndNumber[0] * KernelNames.FamilySize + familyAndNumber[1]);

    /// <summary>Returns a build error for each type whose tag is retired, or is used by an earlier type.</summary>
    public static IEnumerable<Fault> FindDuplicates(IEnumerable<GeneratedType> types, string retired)
    {
        var ownersByTag = retired.Split([' '], StringSplitOptions.RemoveEmptyEntries)
            .ToDictionary(int.Parse, _ => "a type that is gone");
        foreach (var type in types)
        {
            if (type.Tag is not { } tag) continue;
            if (!ownersByTag.TryGetValue(tag, out var owner))
            {
                ownersByTag.Add(tag, type.Name);
                continue;
            }

            yield return type.Location with
            {
                Text = $"{type.Name} has the number {tag / KernelNames.FamilySize}.{tag % KernelNames.FamilySize} "
                    + $"of {owner}; take the next one that is free",
            };
        }
    }
}
