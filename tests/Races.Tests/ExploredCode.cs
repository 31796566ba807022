using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using System.Security.Cryptography;
using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.Coyote.Logging;
using Microsoft.Coyote.Rewriting;

namespace Ocf.Tests;

/// <summary>
/// One assembly of the client's and the mailbox's sources, their planted races and the scenes, rewritten by Coyote.
/// Core is the assembly that ships: it has no threads.
/// </summary>
internal static class ExploredCode
{
    private const string Name = "Ocf.Explored";
    private const BindingFlags Any = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance;
    private const BindingFlags Shared = BindingFlags.NonPublic | BindingFlags.Static;

    private const string Usings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Threading;
        global using System.Threading.Tasks;
        global using Ocf.Client.Programs;
        """;

    private static readonly string[] Product =
    [
        "src/Client", "src/Real/Programs", "src/Real/Platform/LeaseClock.cs", "src/Native/Interop/Errno.cs",
        "src/Native/Interop/Mailbox.cs",
    ];

    /// <summary>Left out, because it needs the JSON source generator. It has no threads.</summary>
    private const string StatusWriter = "src/Client/Administration/StatusJson.cs";

    private static readonly string[] Harness =
    [
        "tests/Races.Tests/Control", "tests/Races.Tests/Memory", "src/Testing/InProcess/MemoryTransport.cs",
        "tests/Races.Tests/Scenes",
    ];

    private static readonly Lazy<Assembly> Loaded = new(Load);

    public static string Root { get; } = FindRoot();

    /// <inheritdoc cref="Scene.Prepare"/>
    public static Action Prepare(string name, string planted, Action<string> onOutcome, Action<long> onEnd) =>
        Found(Loaded.Value.GetType("Ocf.Tests.Scene")?.GetMethod(nameof(Scene.Prepare)))
            .CreateDelegate<Func<string, string, Action<string>, Action<long>, Action>>()(
                name, planted, onOutcome, onEnd);

    private static string FindRoot([CallerFilePath] string source = "") => Path.GetFullPath($"{source}/../../..");

    private static T Found<T>(T? part)
        where T : class => part ?? throw new MissingMemberException($"a {typeof(T).Name} is missing");

    /// <summary>It is kept beside the tests until a source changes.</summary>
    private static Assembly Load()
    {
        var sources = Product.Concat(Harness).SelectMany(FilesIn).Except([StatusWriter])
            .Select(path => (Path: path, Text: PlantedRace.PutInto(path, File.ReadAllText($"{Root}/{path}")))).ToList();
        var all = string.Concat(sources) + typeof(ExploredCode).Module.ModuleVersionId
            + typeof(Kernel.Event).Module.ModuleVersionId;
        var key = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(all)));
        var folder = Directory.CreateDirectory(Path.Combine(AppContext.BaseDirectory, "explored")).FullName;
        var (image, stamp) = ($"{folder}/{Name}.dll", $"{folder}/stamp");
        if (!File.Exists(stamp) || File.ReadAllText(stamp) != key)
        {
            File.Delete(stamp);
            Compile(sources, image);
            Rewrite(image);
            File.WriteAllText(stamp, key);
        }

        return AssemblyLoadContext.Default.LoadFromAssemblyPath(image);
    }

    private static IEnumerable<string> FilesIn(string path) => path.EndsWith(".cs")
        ? [path]
        : Directory.EnumerateFiles($"{Root}/{path}", "*.cs", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(Root, file))
            .Where(file => !file.Contains("/obj/") && !file.Contains("/bin/"))
            .Order(StringComparer.Ordinal);

    private static void Compile(List<(string Path, string Text)> sources, string image)
    {
        var language = new CSharpParseOptions(LanguageVersion.Latest, preprocessorSymbols: ["CLIENT"])
            .WithFeatures([new("run-nullable-analysis", "never")]);
        var trees = sources.Append((Path: "Usings.cs", Text: Usings)).Select(source =>
        {
            var code = CSharpSyntaxTree.ParseText(source.Text, language).GetRoot();
            if (Product.Any(source.Path.StartsWith))
                code = Found(new PreemptionPoints(Path.GetFileNameWithoutExtension(source.Path)).Visit(code));
            if (!source.Path.Contains("/Control/")) code = new Substitution().Visit(code);
            var usings = source.Path.StartsWith("src/") ? "using Ocf.Tests; " : "";
            return CSharpSyntaxTree.ParseText(usings + code.ToFullString(), language, source.Path);
        });
        string[] prefixes = ["System.", "Microsoft.Win32.", "Microsoft.Coyote.", "Ocf.Core."];
        var references =
            from path in ((string?)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES") ?? "").Split(Path.PathSeparator)
            where prefixes.Any(Path.GetFileName(path).StartsWith)
            select MetadataReference.CreateFromFile(path);
        var options = new CSharpCompilationOptions(
            OutputKind.DynamicallyLinkedLibrary, optimizationLevel: OptimizationLevel.Release, checkOverflow: true,
            allowUnsafe: true, nullableContextOptions: NullableContextOptions.Annotations, warningLevel: 0);
        using var file = File.Create(image);
        var result = CSharpCompilation.Create(Name, trees, references, options).Emit(file);
        if (!result.Success)
            throw new InvalidOperationException(
                string.Join('\n', result.Diagnostics.Where(each => each.Severity == DiagnosticSeverity.Error)));
    }

    /// <summary>The engine of <c>coyote rewrite</c>. It is internal, but the tool would need another runtime.</summary>
    private static void Rewrite(string image)
    {
        var run = Found(typeof(RewritingEngine).GetMethod("Run", Shared));
        var types = run.GetParameters().Select(parameter => parameter.ParameterType).ToArray();
        var options = Found(types[0].GetMethod("Create", Shared)).Invoke(null, []);
        foreach (var (name, value) in new Dictionary<string, object?>
        {
            ["AssembliesDirectory"] = Path.GetDirectoryName(image),
            ["OutputDirectory"] = Path.GetDirectoryName(image),
            ["AssemblyPaths"] = new HashSet<string> { image },
            ["DependencySearchPaths"] = new List<string> { AppContext.BaseDirectory },
            ["IsRewritingMemoryLocations"] = false,
        })
            Found(types[0].GetProperty(name, Any)).SetValue(options, value);
        var configuration = Microsoft.Coyote.Configuration.Create().WithTelemetryEnabled(false)
            .WithVerbosityEnabled(VerbosityLevel.None);
        var log = Activator.CreateInstance(types[2], Any, null, [configuration, false], null);
        run.Invoke(null, [options, configuration, log, Activator.CreateInstance(types[3], nonPublic: true)]);
    }
}
