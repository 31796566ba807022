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

    public static void AddTo(Command command)
    {
        foreach (var inner in command.Subcommands) AddTo(inner);
        if (!Has(command, DryRun)) return;
        command.Add(new Format());
        if (!Has(command, Yes))
            command.Add(new Option<bool>(Yes) { Description = "Do not ask on a terminal, only warn" });
    }

    public static async Task<int> InvokeAsync(
        ParseResult parsed, Terminal terminal, InvocationConfiguration configuration)
    {
        var command = parsed.CommandResult.Command;
        if (command.Options.OfType<Format>().FirstOrDefault() is not { } format || parsed.Action != command.Action)
            return await parsed.InvokeAsync(configuration);
        if (!IsOff(Yes)) terminal.MayAsk = false;
        if (parsed.GetValue(format) != "json") return await parsed.InvokeAsync(configuration);
        if (IsOff(DryRun)) throw new CommandFailure(ExitCode.Usage, "only a dry run has JSON; add --dry-run");
        using var text = new StringWriter();
        var output = terminal.Output;
        var code = (int?)null;
        terminal.Output = text;
        terminal.DryRun = new DryRunReport();
        terminal.UseColor = false;
        try
        {
            return (code = await parsed.InvokeAsync(configuration)).Value;
        }
        catch (CommandFailure refused) when (refused.ExitCode is ExitCode.Unsatisfied or ExitCode.Exists)
        {
            code = refused.ExitCode;
            terminal.DryRun.Refusals.Add(refused.Message);
            throw;
        }
        finally
        {
            terminal.Output = output;
            if (code is not null) terminal.WriteBytes(stream => terminal.DryRun.Write(stream, text.ToString()));
        }

        // Look only at this command's options, because its parent may have one of the same name.
        bool IsOff(string name) =>
            command.Options.OfType<Option<bool>>().Any(each => each.Name == name && !parsed.GetValue(each));
    }

    private static bool Has(Command command, string option) => command.Options.Any(each => each.Name == option);

    public sealed class Format : Option<string>
    {
        public Format()
            : base("--output-as", "-o")
        {
            Description = "Of a dry run: text or json";
            HelpName = "FORMAT";
            this.AcceptOnlyFromAmong("text", "json");
        }
    }
}
