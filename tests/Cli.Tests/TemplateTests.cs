using System.Diagnostics;
using System.IO.Compression;

namespace Ocf.Tests;

/// <summary>A developer begins with a template, in an empty folder, with the packages as they come.</summary>
[Slow, ReleaseOnly]
public sealed class TemplateTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-sample-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_service_passes_its_tests_and_loads_as_a_plug_in()
    {
        var project = Create("ocf-service", "Acme.order-service");
        Assert.Contains("succeeded: 2", Dotnet(project, "test", "-c", "Release"));

        var plugins = _folder.CreateSubdirectory("plugins").FullName;
        var built = "bin/Release/net11.0/Acme.order-service.dll";
        Run(project, "install", "-D", "-m", "644", built, $"{plugins}/counter/replicated.dll");
        await File.WriteAllTextAsync(Path.Combine(project, "loaded.yaml"), $$"""
            ocf: 1
            name: loaded
            cluster:
              nodes: [n1, n2, n3]
              fencing: [{id: pdu, agent: "sim:power-switch"}]
              plugins: {folder: "{{plugins}}"}
              components: {counter: replicated}
            steps: [{at: 10s, increment: n2}]
            expect:
              eventually: [{id: counts, that: "value(n3) == 1", within: 1m}]
            """);
        // In a process of its own, which has no test framework, as a node has none.
        Run(project, Path.Combine(AppContext.BaseDirectory, "ocf"), "sim", "run", "loaded.yaml");
    }

    [Fact]
    public void A_client_passes_its_tests_and_those_of_the_manual()
    {
        var project = Create("ocf-client", "Reports");
        foreach (var name in (string[])["your-application", "your-client"])
        {
            var page = DocumentedPage.BlocksOf(Path.Combine(ProgramRun.Root, $"docs/test/{name}.md"));
            var code = page.First(block => block.Language == "csharp").Lines;
            File.WriteAllLines(Path.Combine(project, $"{name}.cs"), code);
        }

        Assert.Contains("succeeded: 5", Dotnet(project, "test"));
    }

    /// <summary>The steps of the manual. The sources and templates of this machine's user stay as they are.</summary>
    private string Create(string template, string name)
    {
        var (folder, packages) = (_folder.FullName, Path.Combine(_folder.FullName, "packages"));
        Dotnet(folder, "pack", Path.Combine(ProgramRun.Root, "Ocf.sln"), "-c", "Release", "--no-build", "-o", packages);
        Assert.All(Directory.GetFiles(packages), AssertDescribed);
        File.WriteAllText(Path.Combine(folder, "nuget.config"), "<configuration />");
        Dotnet(folder, "nuget", "add", "source", packages, "--name", "ocf", "--configfile", "nuget.config");
        string[] hive = ["--debug:custom-hive", Path.Combine(folder, "hive")];
        Dotnet(folder, ["new", "install", Directory.GetFiles(packages, "Ocf.Templates.*").Single(), .. hive]);
        Dotnet(folder, ["new", template, "-n", name, .. hive]);
        return Path.Combine(folder, name);
    }

    private static void AssertDescribed(string package)
    {
        using var archive = ZipFile.OpenRead(package);
        using var reader = new StreamReader(archive.Entries.Single(entry => entry.Name.EndsWith(".nuspec")).Open());
        var manifest = reader.ReadToEnd();
        Assert.Contains("<readme>README.md</readme>", manifest);
        Assert.DoesNotContain("Package Description", manifest); // The default of the SDK.
    }

    private string Dotnet(string folder, params string[] arguments) => Run(folder, "dotnet", arguments);

    private string Run(string folder, string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            // These packages have the version of a release, and must not take the place of one on this machine.
            Environment = { ["NUGET_PACKAGES"] = Path.Combine(_folder.FullName, "cache") },
        };
        using var process = Process.Start(start) ?? throw new InvalidOperationException($"{program} does not start");
        var said = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.True(process.ExitCode == 0, $"{program} {string.Join(' ', arguments)}: {said}");
        return said;
    }
}
