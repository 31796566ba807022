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
            (found, _) => Generated.From((INamedTypeSymbol)found.TargetSymbol));
        context.RegisterSourceOutput(types, (output, type) =>
        {
            foreach (var fault in type.Faults) output.ReportDiagnostic(fault.ToDiagnostic());
            if (type.Source != "") output.AddSource(type.Name + ".g.cs", type.Source);
        });

        // Duplicate tags can be found only by looking at all types together.
        var retired = context.CompilationProvider.Select((compilation, _) => RetiredTags.Of(compilation));
        context.RegisterSourceOutput(types.Collect().Combine(retired), (output, all) =>
        {
            var (allTypes, retiredTags) = all;
            foreach (var fault in RetiredTags.Check(allTypes, retiredTags))
                output.ReportDiagnostic(fault.ToDiagnostic());
        });
    }
}
