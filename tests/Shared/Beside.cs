using System.Runtime.CompilerServices;

namespace Ocf.Tests;

/// <summary>Finds the scripts that stand beside the source of a test.</summary>
internal static class Beside
{
    public static string Me(string name, [CallerFilePath] string source = "") =>
        Path.Combine(Path.GetDirectoryName(source) ?? ".", name);
}
