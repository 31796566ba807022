using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Lines that a shell runs in a child before it becomes the program. What hangs there, such as an agent's file on a
/// lost file system, holds up that child alone, and ends at its timeout.
/// </summary>
internal static class Prologue
{
    /// <summary>The name under which the shell speaks, which no program has.</summary>
    public const string Shell = "ocf-runner";

    /// <summary>The same program after these lines. All prologues of a child share one shell.</summary>
    /// <param name="lines">Find the values as their first arguments, and shift them away.</param>
    public static ChildSpec Before(ChildSpec spec, string lines, params string[] values)
    {
        if (spec.Arguments is ["-c", var later, Shell, ..])
            return spec with { Arguments = ["-c", $"{lines}\n{later}", Shell, .. values, .. spec.Arguments.Skip(3)] };
        spec = ProtectVariables(spec);
        return spec with
        {
            Path = "/bin/sh",
            Arguments = ["-c", $"{lines}\nexec \"$@\"", Shell, .. values, spec.Path, .. spec.Arguments],
        };
    }

    /// <summary>What the shell says of itself is no answer of the program: it has not become the program.</summary>
    public static ChildResult Judge(ChildResult result) =>
        result.End == ChildEnd.Exited && result.Error.StartsWith(Shell + ":", StringComparison.Ordinal)
            ? new ChildResult(ChildEnd.NotStarted, 0, "", result.Error.Trim())
            : result;

    /// <summary>
    /// dash drops a variable whose name it does not accept, such as <c>OCF_RESKEY_data-dir</c>. Each of these passes
    /// the shell as the value of a carrier variable, and <c>env</c> restores it. <c>env -S</c> expands the carriers
    /// itself, so no value appears on a command line, where every user could read it.
    /// </summary>
    private static ChildSpec ProtectVariables(ChildSpec spec)
    {
        string[] endangered =
            [.. spec.Environment.Where(line => !ParameterName.IsShellVariable(line.Split('=', 2)[0]))];
        if (endangered.Length == 0) return spec;
        string[] carriers = [.. endangered.Select((_, index) => $"OCF_CARRIER_{index}")];
        var removals = carriers.Select(each => $"--unset={each}");
        var assignments = string.Join(' ', carriers.Select(each => $"${{{each}}}"));
        return spec with
        {
            Path = "/usr/bin/env",
            Arguments = [.. removals, "-S", assignments, spec.Path, .. spec.Arguments],
            Environment =
                [.. spec.Environment.Except(endangered), .. carriers.Zip(endangered, (name, line) => $"{name}={line}")],
        };
    }
}
