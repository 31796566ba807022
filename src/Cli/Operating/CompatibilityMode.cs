namespace Ocf.Cli;

/// <summary>
/// The variable <c>OCF_COMPAT</c>, which gives the scripts of release 0.3.0 the results that later releases have
/// changed. Every difference is a property here. docs/reference/compatibility.md lists them.
/// </summary>
internal static class CompatibilityMode
{
    private const string Variable = "OCF_COMPAT";
    private const string Release03 = "0.3";

    /// <summary>
    /// A command that is in force without having reached its state prints "done, but" and exits with 0, not with 7.
    /// </summary>
    public static bool AcceptsUnreachedState => IsRelease03;

    /// <summary>The jobs that the command of <c>run</c> leaves are ended at once, and its exit code is kept.</summary>
    public static bool EndsLeftoverJobsAtOnce => IsRelease03;

    /// <summary>A rollback or an applied file also replaces the modes that a command has set.</summary>
    public static bool ReplacesCommandedModes => IsRelease03;

    /// <summary>Why the value of the variable is refused; null if it is valid or absent.</summary>
    public static string? Error => Value is null or "" or Release03
        ? null
        : $"{Variable} is '{Value}'; set it to {Release03} for a script of release 0.3.0, or unset it";

    private static bool IsRelease03 => Value == Release03;

    private static string? Value => Environment.GetEnvironmentVariable(Variable);
}
