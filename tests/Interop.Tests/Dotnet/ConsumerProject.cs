namespace Ocf.Tests;

/// <summary>The folder <c>Consumer</c>, built as a new project outside the tree from the NuGet packages.</summary>
internal static class ConsumerProject
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <OutputType>Exe</OutputType>
            <TargetFramework>net11.0</TargetFramework>
            <ImplicitUsings>enable</ImplicitUsings>
            <Nullable>enable</Nullable>
            <InvariantGlobalization>true</InvariantGlobalization>
            <NuGetAudit>false</NuGetAudit>
            <RestorePackagesPath>packages</RestorePackagesPath>
          </PropertyGroup>
          <ItemGroup>
            <FrameworkReference Include="Microsoft.AspNetCore.App" />
            <PackageReference Include="Ocf.Client.Hosting" Version="*" />
            <PackageReference Include="Ocf.Client.DistributedLock" Version="*" />
            <PackageReference Include="xunit.v3.assert" Version="*" />
            <Using Include="Xunit;Ocf.Client;Ocf.Locks" />
          </ItemGroup>
        </Project>
        """;

    private static readonly Lazy<string> Built = new(Build);

    /// <summary>Takes the name of a case, and the process id of the first node.</summary>
    public static string Command => Built.Value;

    /// <summary>Builds the project in a folder into <c>out</c> below it.</summary>
    /// <returns>The command that runs an assembly.</returns>
    public static string Build(string folder)
    {
        // Other packages come from the cache that the solution has filled, and ours never do.
        var cache = Installed.Run("dotnet nuget locals global-packages --list | sed -n 's/.*global-packages: //p'");
        File.WriteAllText($"{folder}/nuget.config", $"""
            <configuration>
              <packageSources>
                <clear /><add key="built" value="{Installed.Packages}" /><add key="cache" value="{cache}" />
              </packageSources>
              <packageSourceMapping>
                <clear />
                <packageSource key="built"><package pattern="Ocf.*" /></packageSource>
                <packageSource key="cache"><package pattern="*" /></packageSource>
              </packageSourceMapping>
            </configuration>
            """);
        Installed.Run($$"""
            cd {{folder}}
            dotnet build -o out -nodeReuse:false -p:RunAnalyzers=false > log 2>&1 || { cat log; false; }
            """);
        return Installed.Run("command -v dotnet");
    }

    private static string Build()
    {
        var folder = Installed.NewFolder();
        File.WriteAllText($"{folder}/consumer.csproj", Project);
        Installed.Run($"cp '{Installed.Beside("Consumer")}'/*.cs {folder}");
        return $"{Build(folder)} {folder}/out/consumer.dll";
    }
}
