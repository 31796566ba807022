namespace Ocf.Tests;

/// <summary>How much of a long sweep runs. <c>./test</c> sets <c>OCF_SWEEPS</c> by its tier.</summary>
internal static class Sweep
{
    private static readonly string? Size = Environment.GetEnvironmentVariable("OCF_SWEEPS");

    /// <summary>As in <c>./test --quick</c>.</summary>
    public static bool IsQuick => Size == "quick";

    /// <summary>At least as in <c>./test --release</c>.</summary>
    public static bool IsRelease => Size is "release" or "whole";

    /// <summary>On request only: all seeds of all scenarios take longer than ten minutes.</summary>
    public static bool IsWhole => Size == "whole";
}
