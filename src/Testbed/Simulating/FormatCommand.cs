using System.CommandLine;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary><c>ocf sim fmt</c>: formats scenario files uniformly, or lists those that need formatting.</summary>
internal static class FormatCommand
{
    public static Command Create(Terminal terminal)
    {
        var files = ScenarioFiles.CreateArgument("FILE|DIR", "Scenario files, or folders of them");
        var check = new Option<bool>("--check")
        {
            Description = "Write nothing; end with 1 if a file is laid out otherwise",
        };
        var command = new Command("fmt", "Lay scenario files out alike: only blanks change, comments stay")
        {
            files, check,
        };
        command.SetAction(parsed => Run(
            ScenarioFiles.Find(parsed.GetValue(files) ?? []), parsed.GetValue(check), terminal));
        return command;
    }

    private static int Run(IReadOnlyList<string> paths, bool checkOnly, Terminal terminal)
    {
        // Read all files before writing any, so that an error in one leaves all unchanged.
        var changes = new List<(string Path, string Text)>();
        var scenarios = ScenarioFiles.Load(paths, terminal);
        foreach (var scenario in scenarios)
        {
            var text = ScenarioLayout.Format(scenario.ExternalClusterSource?.Text ?? scenario.Text)
                ?? throw new CommandFailure(
                    ExitCode.Usage,
                    $"{scenario.FileName}: it cannot be laid out without changing what it says; nothing was written");
            if (!HasContent(scenario.FileName, text)) changes.Add((scenario.FileName, text));
        }

        foreach (var (path, text) in changes)
        {
            if (!checkOnly) Write(path, text);
            terminal.Output
                .WriteLine($"{path}: {(checkOnly ? terminal.ColorFailure("is laid out otherwise") : "laid out")}");
        }

        var changedLabel = checkOnly ? "not" : "changed";
        terminal.Output
            .WriteLine($"{scenarios.Count - changes.Count} as they should be, {changes.Count} {changedLabel}");
        return checkOnly && changes.Count > 0 ? ExitCode.ClaimFailed : ExitCode.Success;
    }

    private static bool HasContent(string path, string text) =>
        File.ReadAllBytes(path).AsSpan().SequenceEqual(System.Text.Encoding.UTF8.GetBytes(text));

    /// <summary>
    /// Replaces the file atomically, so that a concurrent reader sees either the old or the new content.
    /// </summary>
    private static void Write(string path, string text)
    {
        var target = File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path;
        AtomicOutputFile.Write(target, stream => stream.Write(System.Text.Encoding.UTF8.GetBytes(text)));
    }
}
