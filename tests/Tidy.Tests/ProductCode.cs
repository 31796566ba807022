using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Ocf.Generator;

namespace Ocf.Tests;

/// <summary>
/// All code of the product as the compiler understands it: which type and which member a name means. Packages come from
/// the folder into which the program was built.
/// </summary>
internal static class ProductCode
{
    private const string Usings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Net.Http;
        global using System.Threading;
        global using System.Threading.Tasks;
        global using Microsoft.AspNetCore.Http;
        global using ChildProcess = Ocf.Real.ChildProcess;
        global using LeaseClock = Ocf.Real.LeaseClock;
        """;

    private static readonly Dictionary<SyntaxTree, SemanticModel> Models = [];

    private static readonly Lazy<CSharpCompilation> Lazy = new(Compile);

    private static readonly Lazy<List<(SimpleNameSyntax, ISymbol)>> LazyNames = new(FindNames);

    public static CSharpCompilation Compilation => Lazy.Value;

    /// <summary>The trees of the product, and where they stand, relative to the root.</summary>
    public static IEnumerable<SyntaxTree> Trees =>
        Compilation.SyntaxTrees.Where(tree => tree.FilePath.StartsWith("src/"));

    public static SemanticModel ModelOf(SyntaxTree tree)
    {
        lock (Models)
        {
            if (!Models.TryGetValue(tree, out var model))
                Models.Add(tree, model = Compilation.GetSemanticModel(tree));
            return model;
        }
    }

    public static string At(SyntaxNode node) =>
        $"{node.SyntaxTree.FilePath}:{node.GetLocation().GetLineSpan().StartLinePosition.Line + 1}";

    /// <summary>Every name in the source and in what is generated from it, with what it means.</summary>
    public static IReadOnlyList<(SimpleNameSyntax Name, ISymbol Meaning)> Names => LazyNames.Value;

    private static List<(SimpleNameSyntax, ISymbol)> FindNames() =>
    [
        .. from tree in Compilation.SyntaxTrees.AsParallel().AsOrdered()
           let model = Compilation.GetSemanticModel(tree)
           from name in tree.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>()
           let info = model.GetSymbolInfo(name)
           let symbol = info.Symbol ?? info.CandidateSymbols.FirstOrDefault()
           where symbol is not null
           select (name, ((symbol as IMethodSymbol)?.ReducedFrom ?? symbol).OriginalDefinition),
    ];

    private static CSharpCompilation Compile()
    {
        // What a name means does not depend on the analysis of null, which generated files turn on.
        var language = new CSharpParseOptions(LanguageVersion.Preview)
            .WithFeatures([new("run-nullable-analysis", "never")]);
        var trees = SourceTree.Product
            .Select(source => CSharpSyntaxTree.ParseText(string.Join('\n', source.Lines), language, source.Path))
            .Append(CSharpSyntaxTree.ParseText(Usings, language));
        var platform = ((string?)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES") ?? "").Split(Path.PathSeparator);
        var configuration = Path.GetFileName(Path.GetDirectoryName(AppContext.BaseDirectory.TrimEnd('/'))) ?? "Release";
        var packages = new[] { "Testbed", "Monitor" }
            .Select(program => Path.Combine(SourceTree.Root, "src", program, "bin", configuration, "net11.0"))
            .SelectMany(folder => Directory.GetFiles(folder, "*.dll"))
            .Where(path => !Path.GetFileName(path).StartsWith("ocf", StringComparison.OrdinalIgnoreCase));
        var references = platform.Concat(packages)
            .GroupBy(Path.GetFileName).Select(same => same.First())
            .Where(path => !Path.GetFileName(path).StartsWith("Ocf."))
            .Select(path => MetadataReference.CreateFromFile(path));
        var written = CSharpCompilation.Create(
            "product", trees, references,
            new CSharpCompilationOptions(OutputKind.ConsoleApplication, allowUnsafe: true));
        CSharpGeneratorDriver.Create([new WireGenerator().AsSourceGenerator()], parseOptions: language)
            .RunGeneratorsAndUpdateCompilation(written, out var whole, out _);
        return (CSharpCompilation)whole;
    }
}
