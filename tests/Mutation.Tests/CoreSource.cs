using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Ocf.Generator;

namespace Ocf.Tests;

/// <summary>Compiles Core in memory from its sources, with a switch by which a mutant is turned on.</summary>
internal static class CoreSource
{
    private const string Switch = """
        namespace Ocf.Kernel;
        public static class Mutation
        {
            public static int Active = -1;
            public static long Left = long.MaxValue;
            public static readonly bool[] Reached = new bool[65536];
            public static bool Is(int id)
            {
                Reached[id] = true;
                if (id != Active) return false;
                if (--Left < 0) throw new System.TimeoutException();
                return true;
            }
            public static void Count()
            {
                if (--Left < 0) throw new System.TimeoutException();
            }
        }
        """;

    private const string Usings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Threading;
        global using System.Threading.Tasks;
        """;

    // The analysis of null gives only warnings, which nothing reads here.
    private static readonly CSharpParseOptions Language =
        new CSharpParseOptions(LanguageVersion.Latest).WithFeatures([new("run-nullable-analysis", "never")]);

    public static SyntaxTree Parse(string text) => CSharpSyntaxTree.ParseText(text, Language);

    /// <param name="change">Is given the name and the text of each file, and gives the text that is compiled.</param>
    public static CSharpCompilation Compile(string root, Func<string, string, string> change)
    {
        var trees = new List<SyntaxTree> { Parse(Switch), Parse(Usings) };
        var core = Path.Combine(root, "src/Core");
        foreach (var path in Directory.EnumerateFiles(core, "*.cs", SearchOption.AllDirectories).Order(
            StringComparer.Ordinal))
        {
            var name = Path.GetRelativePath(root, path);
            if (name.Contains("/obj/") || name.Contains("/bin/")) continue;
            var source = Parse(change(name, File.ReadAllText(path))).GetRoot();
            trees.Add(Parse(new StepCounter().Visit(source).ToFullString()));
        }

        var platform = ((string?)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES") ?? "").Split(Path.PathSeparator);
        var references = platform.Where(path => Path.GetFileName(path).StartsWith("System.", StringComparison.Ordinal))
            .Select(path => MetadataReference.CreateFromFile(path));
        var options = new CSharpCompilationOptions(
            OutputKind.DynamicallyLinkedLibrary, optimizationLevel: OptimizationLevel.Release, checkOverflow: true,
            nullableContextOptions: NullableContextOptions.Enable);
        var written = CSharpCompilation.Create("Ocf.Core", trees, references, options);
        CSharpGeneratorDriver.Create([new WireGenerator().AsSourceGenerator()], parseOptions: Language)
            .RunGeneratorsAndUpdateCompilation(written, out var whole, out _);
        return (CSharpCompilation)whole;
    }
}
