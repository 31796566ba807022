using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Ocf.Generator;

/// <summary>
/// Builds the <c>Declaration</c> of a <c>[Wire]</c> type from its symbol, and collects the errors in it.
/// </summary>
/// <remarks>
/// The source generator makes a Protocol Buffers encoder and decoder for each record that is marked <c>[Wire]</c>. The
/// parameters of its primary constructor are its fields, numbered from 1 in their order. <c>[Retired(n)]</c> reserves
/// the number of a field that was removed. <c>[Since(n)]</c> is the protocol level from which a type or field is sent.
/// <c>[ReleasedAt]</c> lists the levels at which the type was released with fewer fields. A type that derives from the
/// kernel's <c>Message</c> or <c>Record</c> also has a tag, a number that identifies the type in encoded form.
/// </remarks>
internal sealed class DeclarationReader
{
    private readonly INamedTypeSymbol _type;
    private readonly List<Fault> _faults = [];

    private DeclarationReader(INamedTypeSymbol type) => _type = type;

    /// <summary>Returns the declaration, or null if it has faults.</summary>
    public static Declaration? Read(INamedTypeSymbol type, out IReadOnlyList<Fault> faults)
    {
        var reader = new DeclarationReader(type);
        faults = reader._faults;
        var declaration = reader.Read();
        return faults.Count == 0 ? declaration : null;
    }

    private Declaration Read()
    {
        var syntax = _type.DeclaringSyntaxReferences.Select(each => each.GetSyntax()).OfType<RecordDeclarationSyntax>();
        var isPartialRecord =
            _type.IsRecord && syntax.Any(each => each.Modifiers.Any(modifier => modifier.Text == "partial"));
        if (!isPartialRecord)
            ReportFault(_type, "must be a partial record, so that its encoder can be generated");
        if (_type.ContainingType is not null)
            ReportFault(_type, "must stand in its namespace, not within another type");
        if (_type.ContainingNamespace.IsGlobalNamespace)
            ReportFault(_type, "must stand in a namespace; add one to its file");
        var retired = AttributesOf(_type, "RetiredAttribute").Select(each => (int)FirstArgumentOf(each)).ToList();
        var fields = ReadFields(retired);
        foreach (var number in retired)
        {
            var isInRange = number >= 1 && number <= fields.Count + retired.Count;
            var isRepeated = retired.Count(each => each == number) > 1;
            if (!isInRange || isRepeated)
                ReportFault(_type, $"has no place for the retired field {number}; name each number once, as it was");
        }

        // A recursive type would let untrusted input choose the depth of the decoder's recursion.
        if (HasFieldOfType(_type, _type, new HashSet<ISymbol>(SymbolEqualityComparer.Default)))
            ReportFault(_type, "contains itself; bytes from outside must decide no depth");
        var wireArguments = AttributesOf(_type, "WireAttribute").First().ConstructorArguments;
        return new Declaration(
            _type.ContainingNamespace.ToDisplayString(),
            _type.Name,
            _type.IsValueType ? "record struct" : "record",
            ReadTag(wireArguments),
            DerivesFrom(KernelNames.Record),
            ReadSinceLevel(_type),
            _type.AllInterfaces.Any(each => each.Name == "IWireChecked"),
            fields,
            retired,
            [.. ReadReleasedLevels()]);
    }

    private IEnumerable<int> ReadReleasedLevels() =>
        from attribute in AttributesOf(_type, "ReleasedAtAttribute")
        from levels in attribute.ConstructorArguments
        from level in levels.Values
        select Convert.ToInt32(level.Value, Culture);

    /// <summary>Returns the tag that <c>[Wire(family, number)]</c> gives, or null for a plain <c>[Wire]</c>.</summary>
    private int? ReadTag(IReadOnlyList<TypedConstant> wireArguments)
    {
        var needsTag = DerivesFrom(KernelNames.Message) || DerivesFrom(KernelNames.Record);
        var declaresTag = wireArguments.Count == 2;
        if (needsTag != declaresTag)
            ReportFault(_type, needsTag
                ? "is a message or record: say its component's family and its number in it, [Wire(family, number)]"
                : "is neither a message nor a record, and so has no number: [Wire]");
        if (!declaresTag) return null;
        // The family is the number of a component, and the second number counts the types within it.
        if (wireArguments[0].Value is not int family || wireArguments[1].Value is not int number) return null;
        if (family is < 0 or > 1000 || number is < 0 or >= KernelNames.FamilySize)
            ReportFault(_type, $"has the number {family}.{number}; families go to 1000 and their numbers from 0 to 63");
        return family * KernelNames.FamilySize + number;
    }

    /// <summary>Reads the primary constructor's parameters as fields. Their numbers skip the retired ones.</summary>
    private List<Field> ReadFields(IReadOnlyList<int> retired)
    {
        var fields = new List<Field>();
        // The primary constructor is the one whose syntax is the record's declaration itself.
        var constructor = _type.InstanceConstructors.FirstOrDefault(each => each.Parameters.Length > 0
            && each.DeclaringSyntaxReferences.Any(reference => reference.GetSyntax() is RecordDeclarationSyntax));
        if (constructor is null) return fields;
        var number = 0;
        var previousLevel = 1;
        foreach (var parameter in constructor.Parameters)
        {
            number++;
            while (retired.Contains(number)) number++;
            if (ReadField(parameter, number) is not { } field) continue;
            if (field.Since < previousLevel)
                ReportFault(parameter, "is older than the field before it; a new field comes last");
            previousLevel = field.Since;
            fields.Add(field);
        }

        return fields;
    }

    /// <summary>Reads one parameter as a field. Returns null, after reporting a fault, if it is not valid.</summary>
    private Field? ReadField(IParameterSymbol parameter, int number)
    {
        var bounds = AttributesOf(parameter, "MaxAttribute").FirstOrDefault()?.ConstructorArguments;
        long? max = bounds is { } arguments ? (long?)arguments[0].Value : null;
        var isFixed = AttributesOf(parameter, "Fixed64Attribute").Any();
        var (cardinality, type) = Unwrap(parameter.Type);
        if (cardinality == Count.List && max is null)
        {
            ReportFault(parameter, "is a list: say how many elements it may have, [Max(n)]");
            return null;
        }

        // On a list, the first argument of [Max] limits the number of elements, and the second each element.
        var valueMax = max;
        if (cardinality == Count.List) valueMax = bounds is [_, { Value: long elementMax }] ? elementMax : null;
        // The form is how a value of this type is encoded. If the type has none, the fault says why.
        var (form, fault) = FormReader.GetForm(type, valueMax, isFixed);
        if (form is null || (isFixed && cardinality != Count.One))
        {
            ReportFault(parameter, form is null ? fault : "is more than one value, and cannot be [Fixed64]");
            return null;
        }

        return new Field(
            parameter.Name, number, ReadSinceLevel(parameter), cardinality, form, max ?? 0,
            ReadDefault(parameter, form));
    }

    /// <summary>
    /// Returns the C# expression for the value of an absent field. Null if the field declares no default, or a zero or
    /// empty one.
    /// </summary>
    private string? ReadDefault(IParameterSymbol parameter, ValueForm form)
    {
        if (!parameter.HasExplicitDefaultValue) return null;
        var value = parameter.ExplicitDefaultValue;
        if (value is null or false or "") return null;
        var isNumber = value is not true and not string;
        if (isNumber && Convert.ToDecimal(value) == 0) return null;
        // Only a field that is encoded as a number, which includes Booleans and enums, may have any other default.
        if (form is NumberForm && value is not string)
            return $"({form.Type})({(value is true ? "true" : Convert.ToString(value, Culture))})";
        ReportFault(parameter, "can mean a number other than zero when it is absent, and nothing else");
        return null;
    }

    /// <summary>Splits a list or nullable type into how many values it has, and the type of each.</summary>
    private static (Count Count, ITypeSymbol Type) Unwrap(ITypeSymbol type)
    {
        if (type is INamedTypeSymbol { TypeArguments: [var inner] } generic)
        {
            if (generic.Name == "IReadOnlyList") return (Count.List, inner);
            if (generic.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T) return (Count.Optional, inner);
        }

        return type.NullableAnnotation == NullableAnnotation.Annotated
            ? (Count.Optional, type.WithNullableAnnotation(NullableAnnotation.NotAnnotated))
            : (Count.One, type);
    }

    /// <summary>Whether a record has a field of the type <paramref name="target"/>, at any depth.</summary>
    private static bool HasFieldOfType(INamedTypeSymbol type, INamedTypeSymbol target, ISet<ISymbol> visited)
    {
        // Taking only public constructors leaves out the record's copy constructor, whose parameter is the type itself.
        var constructors = type.InstanceConstructors.Where(each => each.DeclaredAccessibility == Accessibility.Public);
        foreach (var parameter in constructors.SelectMany(each => each.Parameters))
        {
            if (Unwrap(parameter.Type).Type is not INamedTypeSymbol { IsRecord: true } inner) continue;
            if (SymbolEqualityComparer.Default.Equals(target, inner)) return true;
            if (visited.Add(inner) && HasFieldOfType(inner, target, visited)) return true;
        }

        return false;
    }

    private bool DerivesFrom(string name)
    {
        for (var type = _type.BaseType; type is not null; type = type.BaseType)
            if (type.ToDisplayString(SymbolDisplayFormat.FullyQualifiedFormat) == name)
                return true;
        return false;
    }

    private static int ReadSinceLevel(ISymbol symbol) =>
        AttributesOf(symbol, "SinceAttribute").FirstOrDefault() is { } since ? (int)FirstArgumentOf(since) : 1;

    private static long FirstArgumentOf(AttributeData attribute) =>
        Convert.ToInt64(attribute.ConstructorArguments.FirstOrDefault().Value, Culture);

    private static IEnumerable<AttributeData> AttributesOf(ISymbol symbol, string name) =>
        symbol.GetAttributes().Where(each => each.AttributeClass is { } type && type.Name == name
            && type.ContainingNamespace.ToDisplayString() == KernelNames.Namespace);

    private static System.Globalization.CultureInfo Culture => System.Globalization.CultureInfo.InvariantCulture;

    private void ReportFault(ISymbol symbol, string text) => _faults.Add(Fault.At(symbol, $"{symbol.Name} {text}"));
}
