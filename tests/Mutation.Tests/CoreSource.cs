using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Ocf.Generator;

namespace Ocf.Tests;

/// <summary>Compiles Core in memory from its sources, with a switch by which a mutant is turned on.</summary>
internal static class CoreSource
{
    private const string Switch = """
        [assembly: System.Runtime.CompilerServices.InternalsVisibleTo("ocf")]
        [assembly: System.Runtime.CompilerServices.InternalsVisibleTo("ocf-testbed")]
        [assembly: System.Runtime.CompilerServices.InternalsVisibleTo("Ocf.Pacemaker")]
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
    public static IReadOnlyList<string> Read(string root, Func<string, string, string> change) =>
    [
        .. from path in Directory.EnumerateFiles(Path.Combine(root, "src/Core"), "*.cs", SearchOption.AllDirectories)
               .Order(StringComparer.Ordinal)
           let name = Path.GetRelativePath(root, path)
           where !name.Contains("/obj/") && !name.Contains("/bin/")
           select change(name, File.ReadAllText(path)),
    ];

    public static CSharpCompilation Compile(IEnumerable<string> sources)
    {
        SyntaxTree[] trees =
        [
            Parse(Switch), Parse(Usings),
            .. sources.Select(text => Parse(new StepCounter().Visit(Parse(text).GetRoot()).ToFullString())),
        ];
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
