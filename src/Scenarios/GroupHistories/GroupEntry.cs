namespace Ocf.Scenarios;

/// <summary>One line of a history of a group: what a process did, or was told.</summary>
/// <param name="Process">One incarnation of a program or node. A new incarnation is a new process.</param>
public abstract record GroupEntry(string Process)
{
    /// <summary>Its line in the file; zero if there is none.</summary>
    public int Line { get; init; }
}

/// <summary>The process is told the members of a new view. What comes after that belongs to the view.</summary>
/// <param name="View">The number of the view, alone or followed by a dot and more, as <c>12.n1</c>.</param>
/// <param name="Together">The members that come from the same view as the process; null if it is not told.</param>
public sealed record GroupViewEntry(
    string Process, string View, IReadOnlyList<string> Members, IReadOnlyList<string>? Together) : GroupEntry(Process);

/// <param name="Message">Tells the message from all others.</param>
public sealed record GroupSentEntry(string Process, string Message, GroupLevel Level, string Content)
    : GroupEntry(Process);

public sealed record GroupDeliveredEntry(string Process, string Message, string Content) : GroupEntry(Process);

/// <summary>
/// Until its next view the process is told what only the members that leave the view with it have for certain.
/// </summary>
public sealed record GroupEndingEntry(string Process) : GroupEntry(Process);

/// <summary>The process has crashed or left.</summary>
public sealed record GroupOverEntry(string Process) : GroupEntry(Process);

/// <summary>What a message was promised. Each level includes those before it.</summary>
public enum GroupLevel
{
    /// <summary>It may be lost.</summary>
    Unreliable,

    /// <summary>Processes that stay together all get it, or none does.</summary>
    Reliable,

    /// <summary>After everything that its sender sent before it.</summary>
    Fifo,

    /// <summary>After everything that its sender knew.</summary>
    Causal,

    /// <summary>In one order for all.</summary>
    Agreed,

    /// <summary>Only when every member has it.</summary>
    Safe,
}
