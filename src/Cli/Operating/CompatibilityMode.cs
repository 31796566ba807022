namespace Ocf.Cli;

/// <summary>
/// Reads the environment variable <c>OCF_COMPAT</c>, which restores behaviour of release 0.3.0 for scripts that depend
/// on it. Each property is one difference in behaviour. docs/reference/compatibility.md lists them.
/// </summary>
internal static class CompatibilityMode
{
    private const string Variable = "OCF_COMPAT";
    private const string Release03 = "0.3";

    /// <summary>
    /// Whether a command that the cluster has accepted, but whose target state was not reached, prints "done, but" and
    /// exits with code 0 instead of 7.
    /// </summary>
    public static bool AcceptsUnreachedState => IsRelease03;

    /// <summary>
    /// Whether <c>run</c> immediately ends the background jobs that its child command leaves behind, and keeps the exit
    /// code of that command.
    /// </summary>
    public static bool EndsLeftoverJobsAtOnce => IsRelease03;

    /// <summary>
    /// Whether a rollback, or applying a cluster file, also overwrites the modes that operators have set by command.
    /// </summary>
    public static bool ReplacesCommandedModes => IsRelease03;

    /// <summary>Why the value of the variable is refused; null if it is valid or absent.</summary>
    public static string? Error => Value is null or "" or Release03
        ? null
        : $"{Variable} is '{Value}'; set it to {Release03} for a script of release 0.3.0, or unset it";

    private static bool IsRelease03 => Value == Release03;

    private static string? Value => Environment.GetEnvironmentVariable(Variable);
}
