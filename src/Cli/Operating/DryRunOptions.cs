using System.CommandLine;

namespace Ocf.Cli;

/// <summary>
/// Adds JSON output and <c>--yes</c> to every command that has <c>--dry-run</c>, and implements them centrally, so that
/// no command can lack them.
/// </summary>
internal static class DryRunOptions
{
    private const string DryRun = "--dry-run";
    private const string Yes = "--yes";

    /// <summary>Adds the options to this command and all its subcommands, wherever <c>--dry-run</c> exists.</summary>
    public static void AddTo(Command command)
    {
        foreach (var subcommand in command.Subcommands) AddTo(subcommand);
        if (!HasOption(command, DryRun)) return;
        command.Add(new FormatChoice());
        if (!HasOption(command, Yes))
            command.Add(new Option<bool>(Yes) { Description = "Do not ask on a terminal, only warn" });
    }

    /// <summary>Runs the parsed command, and applies <c>--yes</c> and <c>--output-as</c> if it has them.</summary>
    public static async Task<int> InvokeAsync(
        ParseResult parsed, Terminal terminal, InvocationConfiguration configuration)
    {
        var command = parsed.CommandResult.Command;
        var format = command.Options.OfType<FormatChoice>().FirstOrDefault();
        // The action differs from the command's own if the command line asks for help or has a parse error.
        if (format is null || parsed.Action != command.Action) return await parsed.InvokeAsync(configuration);
        if (!IsFlagOff(Yes)) terminal.MayPrompt = false;
        if (parsed.GetValue(format) != "json") return await parsed.InvokeAsync(configuration);
        if (IsFlagOff(DryRun)) throw new CommandFailure(ExitCode.Usage, "only a dry run has JSON; add --dry-run");
        return await InvokeWithJsonAsync(parsed, terminal, configuration);

        // Look only at this command's options, because its parent may have one of the same name.
        bool IsFlagOff(string name) =>
            command.Options.OfType<Option<bool>>().Any(each => each.Name == name && !parsed.GetValue(each));
    }

    /// <summary>
    /// Runs a dry run with its text output captured, and then prints the JSON report. The report is printed if the
    /// command completes or would be refused, but not after any other failure.
    /// </summary>
    private static async Task<int> InvokeWithJsonAsync(
        ParseResult parsed, Terminal terminal, InvocationConfiguration configuration)
    {
        using var capturedOutput = new StringWriter();
        var originalOutput = terminal.Output;
        var hasReport = false;
        terminal.Output = capturedOutput;
        terminal.DryRun = new DryRunReport();
        terminal.UseColor = false;
        try
        {
            var exitCode = await parsed.InvokeAsync(configuration);
            hasReport = true;
            return exitCode;
        }
        catch (CommandFailure refused) when (refused.ExitCode is ExitCode.Unsatisfied or ExitCode.Exists)
        {
            hasReport = true;
            terminal.DryRun.Refusals.Add(refused.Message);
            throw;
        }
        finally
        {
            terminal.Output = originalOutput;
            if (hasReport) terminal.WriteBytes(stream => terminal.DryRun.Write(stream, capturedOutput.ToString()));
        }
    }

    private static bool HasOption(Command command, string option) => command.Options.Any(each => each.Name == option);

    /// <summary>The <c>--output-as</c> option of a dry run. Its own type lets it be found among the options.</summary>
    public sealed class FormatChoice : Option<string>
    {
        public FormatChoice()
            : base("--output-as", "-o")
        {
            Description = "Of a dry run: text or json";
            HelpName = "FORMAT";
            this.AcceptOnlyFromAmong("text", "json");
        }
    }
}
