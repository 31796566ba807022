using System.CommandLine;
using System.CommandLine.Parsing;
using System.Runtime.InteropServices;
using Ocf.Monitor;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf monitor</c>: replaces this process with the separate program <c>ocf-monitor</c>, so that the program
/// <c>ocf</c> need not contain a web server.
/// </summary>
internal static class MonitorCommand
{
    public static Command Create(Terminal terminal)
    {
        var command = MonitorOptions.CreateCommand();
        command.SetAction(parsed => ProcessImage.Replace([.. FindProgram(), .. ForwardedOptions(parsed)], terminal));
        return command;
    }

    /// <summary>Returns the command line that starts <c>ocf-monitor</c>, without its options.</summary>
    private static string[] FindProgram()
    {
        var program = Path.Combine(AppContext.BaseDirectory, "ocf-monitor");
        if (ProgramFile.WhyNotRunnable(program) is not { } whyNotRunnable) return [program];
        // A NuGet package, such as the dotnet tool, does not record which of its files are executable. In that case,
        // run the assembly with the dotnet host, which is three levels above the runtime's directory.
        return File.Exists($"{program}.dll")
            ? [Path.GetFullPath("../../../dotnet", RuntimeEnvironment.GetRuntimeDirectory()), $"{program}.dll"]
            : throw new CommandFailure(
                ExitCode.Unavailable, $"{whyNotRunnable}; it is part of the package and the tarball ocf");
    }

    /// <summary>
    /// Rebuilds the options given to this command, as <c>--name</c> or <c>--name=value</c>. Defaults (implicit options)
    /// and the global (recursive) options of <c>ocf</c> are left out.
    /// </summary>
    private static IEnumerable<string> ForwardedOptions(ParseResult parsed) =>
        from option in parsed.CommandResult.Children.OfType<OptionResult>()
        where option is { Implicit: false, Option.Recursive: false }
        from value in option.Tokens.Select(token => $"={token.Value}").DefaultIfEmpty("")
        select option.Option.Name + value;
}
