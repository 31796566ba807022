using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>Finds and reads the scenario files that a command line names.</summary>
internal static class ScenarioFiles
{
    public static Argument<string[]> CreateArgument(string name, string description) => new(name)
    {
        Description = description,
        Arity = ArgumentArity.OneOrMore,
        Validators = { RefuseOptions },
    };

    /// <summary>Lists every named file, and every <c>*.yaml</c> below every named folder, in a fixed order.</summary>
    public static IReadOnlyList<string> Find(IEnumerable<string> names)
    {
        var found = new List<string>();
        foreach (var name in names)
        {
            if (Directory.Exists(name)) found.AddRange(FindInFolder(name));
            else if (File.Exists(name)) found.Add(name);
            else throw new CommandFailure(ExitCode.Usage, $"there is no file or folder '{name}'");
        }

        return [.. found.Distinct()];
    }

    /// <summary>Reads all named scenarios, prints all their diagnostics, and fails if any has errors.</summary>
    public static IReadOnlyList<Scenario> Load(IEnumerable<string> names, Terminal terminal)
    {
        var scenarios = new List<Scenario>();
        var invalidCount = 0;
        var results = Find(names).Select(path => (Path: Path.GetFullPath(path), Result: Read(path))).ToList();
        // A cluster file may be in the same folder as the scenarios that refer to it. Skip it: it is not a scenario.
        var clusterFiles =
            results.Select(each => each.Result.Value?.ExternalClusterSource?.ClusterFile).OfType<string>()
                .Select(Path.GetFullPath).ToHashSet();
        foreach (var (_, result) in results.Where(each => !clusterFiles.Contains(each.Path)))
        {
            InputFiles.PrintDiagnostics(result.Diagnostics, terminal);
            if (result.Value is null) invalidCount++;
            else scenarios.Add(result.Value);
        }

        if (invalidCount == 0) return scenarios;
        throw new CommandFailure(
            ExitCode.Usage, invalidCount == 1 ? "a scenario has errors" : $"{invalidCount} scenarios have errors");
    }

    public static ReadResult<Scenario> Read(string path) => ScenarioReader.Read(InputFiles.ReadBytes(path), path);

    private static IEnumerable<string> FindInFolder(string folder)
    {
        string[] files = [.. Directory.EnumerateFiles(folder, "*.yaml", SearchOption.AllDirectories)];
        if (files.Length == 0) throw new CommandFailure(ExitCode.Usage, $"there is no *.yaml below '{folder}'");
        return files.Order(StringComparer.Ordinal);
    }

    /// <summary>
    /// Rejects arguments that look like options. Otherwise the parser would treat a misspelt option as a file name.
    /// </summary>
    public static void RefuseOptions(System.CommandLine.Parsing.ArgumentResult result)
    {
        foreach (var token in result.Tokens)
        {
            var looksLikeOption = token.Value is ['-', _, ..];
            if (!looksLikeOption || File.Exists(token.Value)) continue;
            var suggestion = result.Parent is System.CommandLine.Parsing.CommandResult command
                ? Spelling.NearestOption(command, token.Value)
                : null;
            var hint = suggestion is null ? "" : $"; did you mean '{suggestion}'?";
            result.AddError($"there is no option '{token.Value}'{hint}");
        }
    }
}
