namespace Ocf.Cli;

/// <summary>
/// The program <c>ocf-testbed</c>. It is looked for only beside <c>ocf</c>, where it has the same version and owner.
/// </summary>
internal static class TestbedProgram
{
    private static string Location => Path.Combine(AppContext.BaseDirectory, "ocf-testbed");

    public static bool IsInstalled => File.Exists(Location);

    /// <summary>For a command that can do without the testbed.</summary>
    /// <exception cref="TestbedNeeded">It is installed, and is not this process.</exception>
    public static ITestbed? IfInstalled(Terminal terminal) =>
        terminal.Testbed ?? (IsInstalled ? throw new TestbedNeeded() : null);

    /// <summary>Replaces this process.</summary>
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
