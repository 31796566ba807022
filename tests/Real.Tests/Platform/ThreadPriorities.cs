namespace Ocf.Tests;

internal static class ThreadPriorities
{
    /// <summary>Field 18 of proc(5) is the priority in effect. Field 3 follows the name.</summary>
    public static bool IsRealtimeNow() => Field(18).StartsWith('-');

    /// <summary>Field 40 is the thread's own realtime priority, whatever it inherits.</summary>
    public static bool HasRealtimePolicy() => Field(40) != "0";

    private static string Field(int number) =>
        File.ReadAllText("/proc/thread-self/stat").Split(") ")[^1].Split(' ')[number - 3];
}
