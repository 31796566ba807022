namespace Ocf.Lab;

/// <summary>The two programs, which are installed in one folder.</summary>
public static class InstalledPrograms
{
    /// <summary>Labs and benchmarks run their nodes with the program that is deployed.</summary>
    public static string Node { get; } = Path.Combine(AppContext.BaseDirectory, "ocf");

    public static string Testbed { get; } = Path.Combine(AppContext.BaseDirectory, "ocf-testbed");
}
