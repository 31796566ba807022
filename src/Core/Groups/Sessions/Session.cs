using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The entry of one session in the replicated state.</summary>
/// <param name="Call">The request that opened the session.</param>
/// <param name="Timer">The revision that set its timer; zero if no timer runs.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SessionEntry(ProgramCall Call, ulong Timer, [Max(StateLimits.Data)] Payload Data);

/// <summary>One client of a barrier, voting group or queue, as held in memory while a command is applied.</summary>
/// <param name="id">The revision at which the client joined.</param>
internal sealed class Session<T>(ulong id, ProgramCall call, T data)
    where T : class
{
    public ulong Id => id;

    /// <summary>The request that opened the session.</summary>
    public ProgramCall Call => call;

    public T Data { get; set; } = data;

    /// <summary>False once the client is gone.</summary>
    public bool IsOpen { get; set; } = true;

    /// <summary>The revision that set the session's timer; zero if no timer runs.</summary>
    public ulong Timer { get; set; }

    /// <summary>
    /// The values in the session's stored entry, to detect whether it must be written; the default if it has no entry.
    /// </summary>
    public (T? Data, bool IsOpen, ulong Timer) Stored { get; set; }
}

/// <summary>The limits of barriers, voting groups and their sessions.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class SessionLimits
{
    /// <summary>The longest name of a barrier or voting group, in bytes.</summary>
    public const int Name = 128;

    /// <summary>The longest text, state value or message, in bytes.</summary>
    public const int Text = 256;

    /// <summary>The most clients at one barrier, or in one voting group.</summary>
    public const int Programs = 256;

    /// <summary>The most entries of one kind in a cluster, such as all barriers together with their clients.</summary>
    public const int Entries = 4096;

    /// <summary>The longest timeout.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromDays(1);

    /// <summary>Returns why the name is invalid; null if it is valid.</summary>
    public static string? ObjectionToName(string name) =>
        name == "" || name.Contains(StateTopic.Separator) ? "a name is not empty, and has no '#'" : null;
}
