using System.Diagnostics;
using System.IO.Compression;

namespace Ocf.Tests;

/// <summary>A developer begins with the template, in a folder apart, with the packages as they come.</summary>
[Slow]
public sealed class CounterSampleTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-sample-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_service_from_the_template_holds_and_its_planted_bug_is_found()
    {
        var solution = Path.Combine(ProgramRun.Root, "Ocf.sln");
        Dotnet("pack", solution, "-c", "Release", "--no-build", "-o", "artifacts/packages");
        var services = _folder.CreateSubdirectory("services").FullName;
        File.Copy(Path.Combine(ProgramRun.Root, "samples", "nuget.config"), Path.Combine(services, "nuget.config"));
        var packages = Path.Combine(_folder.FullName, "artifacts/packages");
        Assert.All(Directory.GetFiles(packages), AssertDescribed);
        var template = Directory.GetFiles(packages, "Ocf.Templates.*").Single();
        // Templates of this machine's user stay as they are.
        string[] hive = ["--debug:custom-hive", Path.Combine(_folder.FullName, "hive")];
        Dotnet(["new", "install", template, .. hive]);
        Dotnet(["new", "ocf-service", "-n", "Orders", "-o", "services/Orders", .. hive]);
        if (!Sweep.IsRelease)
            TakeFewerSeeds(Directory.GetFiles(Path.Combine(services, "Orders"), "*Tests.cs").Single());
        var said = Dotnet("run", "-c", "Release", "--project", "services/Orders", "--", "-noColor");
        Assert.Contains("COUNTER fails", said);
        Assert.Contains("The smallest scenario that fails", said);
        Assert.Contains("Total: 2, Errors: 0, Failed: 0", said);
    }

    private static void AssertDescribed(string package)
    {
        using var archive = ZipFile.OpenRead(package);
        using var reader = new StreamReader(archive.Entries.Single(entry => entry.Name.EndsWith(".nuspec")).Open());
        var manifest = reader.ReadToEnd();
        Assert.Contains("<readme>README.md</readme>", manifest);
        Assert.DoesNotContain("Package Description", manifest); // The default of the SDK.
    }

    /// <summary>The sample expects its planted bug within so many.</summary>
    private static void TakeFewerSeeds(string file) =>
        File.WriteAllText(file, File.ReadAllText(file).Replace("seeds: 1..1000", "seeds: 1..200"));

    private string Dotnet(params string[] arguments)
    {
        var start = new ProcessStartInfo("dotnet", arguments)
        {
            WorkingDirectory = _folder.FullName,
            RedirectStandardOutput = true,
            // These packages have the version of a release, and must not take the place of one on this machine.
            Environment = { ["NUGET_PACKAGES"] = Path.Combine(_folder.FullName, "cache") },
        };
        using var process = Process.Start(start) ?? throw new InvalidOperationException("dotnet does not start");
        var said = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.True(process.ExitCode == 0, $"dotnet {string.Join(' ', arguments)}: {said}");
        return said;
    }
}
