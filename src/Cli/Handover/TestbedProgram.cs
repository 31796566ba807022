namespace Ocf.Cli;

/// <summary>
/// Locates and executes <c>ocf-testbed</c>. It is searched for only in the directory of <c>ocf</c>, where it has the
/// same version and owner.
/// </summary>
internal static class TestbedProgram
{
    private static string Location => Path.Combine(AppContext.BaseDirectory, "ocf-testbed");

    public static bool IsInstalled => File.Exists(Location);

    /// <summary>Returns the testbed, or null if it is not installed. For commands that can work without it.</summary>
    /// <exception cref="TestbedNeeded">
    /// The testbed is installed, but this process is not the testbed. The command must be run again by
    /// <see cref="Exec"/>.
    /// </exception>
    public static ITestbed? GetIfInstalled(Terminal terminal) =>
        terminal.Testbed ?? (IsInstalled ? throw new TestbedNeeded() : null);

    /// <summary>Replaces this process with the testbed.</summary>
    /// <returns>An exit code, if that fails.</returns>
    public static int Exec(string[] args, Terminal terminal)
    {
        if (!IsInstalled)
        {
            terminal.Error.WriteLine($"ocf: this command needs the testbed, and {Location} is not installed");
            terminal.Error.WriteLine("Install the package or the tarball ocf-testbed of the same version.");
            return ExitCode.Unavailable;
        }

        return ProcessImage.Replace([Location, .. args], terminal);
    }
}
