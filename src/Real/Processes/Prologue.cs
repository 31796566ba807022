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
    public static ChildSpec Before(ChildSpec spec, string lines, params string[] values) => spec with
    {
        Path = "/bin/sh",
        Arguments = spec.Arguments is ["-c", var later, Shell, ..]
            ? ["-c", $"{lines}\n{later}", Shell, .. values, .. spec.Arguments.Skip(3)]
            : ["-c", $"{lines}\nexec \"$@\"", Shell, .. values, spec.Path, .. spec.Arguments],
    };

    /// <summary>What the shell says of itself is no answer of the program: it has not become the program.</summary>
    public static ChildResult Judge(ChildResult result) =>
        result.End == ChildEnd.Exited && result.Error.StartsWith(Shell + ":", StringComparison.Ordinal)
            ? new ChildResult(ChildEnd.NotStarted, 0, "", result.Error.Trim())
            : result;
}
