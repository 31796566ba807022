namespace Ocf.Tests;

internal static class ThreadPriorities
{
    /// <summary>Field 18 of proc(5) is the priority in effect. Field 3 follows the name.</summary>
    public static bool IsRealtimeNow() => Field(18).StartsWith('-');

    /// <summary>Field 40 is the thread's own realtime priority, whatever it inherits.</summary>
    public static bool HasRealtimePolicy() => Field(40) != "0";

    /// <summary>The same of the main thread of a process.</summary>
    public static bool HasRealtimePolicy(int process) => Field(40, $"{process}") != "0";

    private static string Field(int number, string thread = "thread-self") =>
        File.ReadAllText($"/proc/{thread}/stat").Split(") ")[^1].Split(' ')[number - 3];
}
