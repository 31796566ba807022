using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Wraps a child in a shell that runs some lines before it executes the program. Anything that hangs there, such as an
/// agent's file on a lost file system, blocks only that child, and ends at its timeout.
/// </summary>
internal static class Prologue
{
    /// <summary>The shell's <c>$0</c>, which prefixes its error messages. No real program has this name.</summary>
    public const string ShellName = "ocf-runner";

    /// <summary>
    /// Returns a specification that runs the given shell lines before the program. All prologues of a child share one
    /// shell.
    /// </summary>
    /// <param name="lines">
    /// Shell code that receives the values as its first arguments, and must shift them away.
    /// </param>
    public static ChildSpec Prepend(ChildSpec spec, string lines, params string[] values)
    {
        // If the child already has a prologue, prepend to its script. Its first three arguments are "-c", script, $0.
        if (spec.Arguments is ["-c", var existingScript, ShellName, ..])
            return spec with { Arguments =
                ["-c", $"{lines}\n{existingScript}", ShellName, .. values, .. spec.Arguments.Skip(3)] };
        spec = ProtectVariables(spec);
        return spec with
        {
            Path = "/bin/sh",
            Arguments = ["-c", $"{lines}\nexec \"$@\"", ShellName, .. values, spec.Path, .. spec.Arguments],
        };
    }

    /// <summary>
    /// Turns an error of the prologue's shell into a "not started" result, because the program itself never ran.
    /// </summary>
    public static ChildResult TranslateShellError(ChildResult result) =>
        result.End == ChildEnd.Exited && result.Error.StartsWith(ShellName + ":", StringComparison.Ordinal)
            ? new ChildResult(ChildEnd.NotStarted, Code: 0, Output: "", result.Error.Trim())
            : result;

    /// <summary>
    /// Carries environment variables past the shell, because dash drops one whose name it does not accept, such as
    /// <c>OCF_RESKEY_data-dir</c>. Each such <c>NAME=value</c> becomes the value of a carrier variable, and <c>env</c>
    /// restores it. <c>env -S</c> expands the carriers itself, so no value appears on a command line, where every user
    /// could read it.
    /// </summary>
    private static ChildSpec ProtectVariables(ChildSpec spec)
    {
        string[] rejectedByShell =
            [.. spec.Environment.Where(line => !ParameterName.IsShellVariable(line.Split('=', 2)[0]))];
        if (rejectedByShell.Length == 0) return spec;
        string[] carriers = [.. rejectedByShell.Select((_, index) => $"OCF_CARRIER_{index}")];
        var removals = carriers.Select(each => $"--unset={each}");
        var assignments = string.Join(' ', carriers.Select(each => $"${{{each}}}"));
        return spec with
        {
            Path = "/usr/bin/env",
            Arguments = [.. removals, "-S", assignments, spec.Path, .. spec.Arguments],
            Environment =
                [.. spec.Environment.Except(rejectedByShell),
                    .. carriers.Zip(rejectedByShell, (name, line) => $"{name}={line}")],
        };
    }
}
