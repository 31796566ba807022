using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>A program in C# or C that a page of <c>docs/develop</c> or its reference shows.</summary>
/// <param name="Name">Its page, its number there, and the ending of its language.</param>
internal sealed partial record Example(string Name, string Code)
{
    /// <summary>
    /// A new console project, whose last target compiles each example with its references and usings. A project for
    /// each would take minutes.
    /// </summary>
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <OutputType>Exe</OutputType>
            <TargetFramework>net11.0</TargetFramework>
            <ImplicitUsings>enable</ImplicitUsings>
            <InvariantGlobalization>true</InvariantGlobalization>
            <NuGetAudit>false</NuGetAudit>
            <RestorePackagesPath>packages</RestorePackagesPath>
          </PropertyGroup>
          <ItemGroup>
            <PackageReference Include="Ocf.Client.DistributedLock;Npgsql;MySqlConnector" Version="*" />
            <Example Include="*.cs" Exclude="Program.cs" />
            <Compile Remove="@(Example)" />
          </ItemGroup>
          <Target Name="Examples" AfterTargets="Build">
            <Csc Sources="%(Example.Identity);$(GeneratedGlobalUsingsFile)" References="@(ReferencePath)"
                 OutputAssembly="out/%(Example.Identity).dll" TargetType="exe" Nullable="enable" NoConfig="true"
                 TreatWarningsAsErrors="true" DisabledWarnings="$(NoWarn)" UseSharedCompilation="true" />
          </Target>
        </Project>
        """;

    private static readonly Lazy<string> Folder = new(WriteAll);
    private static readonly Lazy<string> Dotnet = new(() => ConsumerProject.Build(Folder.Value));

    /// <summary>The gateway's tests run its examples, and a plug-in is no program.</summary>
    public static IReadOnlyList<Example> All { get; } =
    [
        .. from page in Directory.GetFiles($"{Installed.Tree}/docs/develop", "*.md")
               .Concat(Directory.GetFiles($"{Installed.Tree}/docs/reference", "client-*.md")).Order()
           let name = Path.GetFileNameWithoutExtension(page)
           where name is not ("grpc" or "quorum-plugin")
           from each in Blocks().Matches(File.ReadAllText(page)).SelectMany(ProgramsOf).Index()
           select new Example($"{name}-{each.Index + 1}.{each.Item.Ending}", each.Item.Code),
    ];

    /// <summary>Builds it from the packages, and returns its command.</summary>
    public string Build() => Name.EndsWith(".c")
        ? $"stdbuf -oL {Installed.Compile($"{Folder.Value}/{Name}", $"-Wno-unused-parameter {Installed.Libocf}")}"
        : $"{Dotnet.Value} exec --runtimeconfig {Folder.Value}/out/examples.runtimeconfig.json "
            + $"{Folder.Value}/out/{Name}.dll";

    [GeneratedRegex("```(csharp|c)\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex Blocks();

    /// <summary>In a tour, each paragraph begins with a comment, and is a program behind the first one.</summary>
    private static IEnumerable<(string Ending, string Code)> ProgramsOf(Match block)
    {
        var (ending, code) = (block.Groups[1].Value == "c" ? "c" : "cs", block.Groups[2].Value);
        var parts = code.Split("\n\n");
        return parts.Length > 2 && parts[1..].All(part => part.StartsWith("// "))
            ? parts[1..].Select(part => (ending, $"{parts[0]}\n{part}"))
            : [(ending, code)];
    }

    private static string WriteAll()
    {
        var folder = Installed.NewFolder();
        foreach (var (file, code) in All) File.WriteAllText($"{folder}/{file}", code);
        File.WriteAllText($"{folder}/Program.cs", "return;");
        File.WriteAllText($"{folder}/examples.csproj", Project);
        return folder;
    }
}
