using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Ocf.Tests;

/// <summary>Finds and compiles the programs that the pages show.</summary>
internal static partial class DocumentedProgram
{
    private static readonly string[] Usings =
    [
        "System", "System.Collections.Generic", "System.IO", "System.Linq", "System.Threading",
        "System.Threading.Tasks",
    ];

    public static string ProgramOf(string page, int place) =>
        Programs().Matches(File.ReadAllText(Path.Combine(Root(), page)))[place].Groups[1].Value;

    [GeneratedRegex("```csharp\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex Programs();

    /// <summary>As a new console project does it: with the usual namespaces. Makes <c>program.dll</c>.</summary>
    public static void Compile(string program, TemporaryFolder folder)
    {
        var assemblies = (AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES") as string ?? "").Split(':');
        var usings = string.Concat(Usings.Select(name => $"global using {name};"));
        var compilation = CSharpCompilation.Create(
            "program",
            [CSharpSyntaxTree.ParseText(usings), CSharpSyntaxTree.ParseText(program)],
            assemblies.Select(path => MetadataReference.CreateFromFile(path)),
            new CSharpCompilationOptions(OutputKind.ConsoleApplication));
        var result = compilation.Emit(folder.At("program.dll"));
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
        foreach (var needed in assemblies.Where(path => Path.GetFileName(path) is "Ocf.Client.dll" or "Ocf.Core.dll"))
            File.Copy(needed, folder.At(Path.GetFileName(needed)));
        File.WriteAllText(
            folder.At("program.runtimeconfig.json"),
            """{"runtimeOptions": {"framework": {"name": "Microsoft.NETCore.App", "version": "11.0.0"}}}""");
    }

    private static string Root()
    {
        var folder = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(folder, "Ocf.sln"))) folder = Path.GetDirectoryName(folder) ?? "/";
        return folder;
    }
}
