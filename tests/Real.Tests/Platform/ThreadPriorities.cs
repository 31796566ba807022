namespace Ocf.Tests;

internal static class ThreadPriorities
{
    /// <summary>Field 18 of proc(5) is the priority in effect. Field 3 follows the name.</summary>
    public static bool IsRealtimeNow() =>
        File.ReadAllText("/proc/thread-self/stat").Split(") ")[^1].Split(' ')[18 - 3].StartsWith('-');
}
