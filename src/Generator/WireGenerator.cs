using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Ocf.Generator;

/// <summary>
/// The source generator that gives each <c>[Wire]</c> record an encoder and a decoder for the Protocol Buffers format,
/// and equality by contents. A declaration that it cannot handle is a build error.
/// </summary>
[Generator(LanguageNames.CSharp)]
public sealed class WireGenerator : IIncrementalGenerator
{
    public void Initialize(IncrementalGeneratorInitializationContext context)
    {
        var types = context.SyntaxProvider.ForAttributeWithMetadataName(
            KernelNames.Wire,
            (node, _) => node is TypeDeclarationSyntax,
            (attributeContext, _) => GeneratedType.From((INamedTypeSymbol)attributeContext.TargetSymbol));
        context.RegisterSourceOutput(types, (output, type) =>
        {
            foreach (var fault in type.Faults) output.ReportDiagnostic(fault.ToDiagnostic());
            if (type.Source != "") output.AddSource(type.Name + ".g.cs", type.Source);
        });

        // Duplicate tags can be found only by looking at all types together.
        var retired = context.CompilationProvider.Select((compilation, _) => RetiredTags.ReadFromAssembly(compilation));
        context.RegisterSourceOutput(types.Collect().Combine(retired), (output, input) =>
        {
            var (allTypes, retiredTags) = input;
            foreach (var fault in RetiredTags.FindDuplicates(allTypes, retiredTags))
                output.ReportDiagnostic(fault.ToDiagnostic());
        });
    }
}
