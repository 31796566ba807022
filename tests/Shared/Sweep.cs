namespace Ocf.Tests;

/// <summary>Each build runs a sample of a long sweep. <c>OCF_SWEEPS=whole</c> runs all of it.</summary>
internal static class Sweep
{
    public static bool IsWhole { get; } = Environment.GetEnvironmentVariable("OCF_SWEEPS") == "whole";

    /// <summary>As in <c>./test --quick</c>.</summary>
    public static bool IsQuick { get; } = Environment.GetEnvironmentVariable("OCF_SWEEPS") == "quick";
}
