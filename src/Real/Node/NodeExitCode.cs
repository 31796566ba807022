namespace Ocf.Real;

/// <summary>The exit codes of the node process. They follow sysexits, like those of Pacemaker's daemons.</summary>
public static class NodeExitCode
{
    /// <summary>Left the cluster cleanly.</summary>
    public const int Left = 0;

    /// <summary>An unexpected exception ended the node.</summary>
    public const int Bug = 70;

    /// <summary>The disk failed.</summary>
    public const int Store = 74;

    /// <summary>The node could not leave in time and stopped anyway, so the other nodes will fence it.</summary>
    public const int NotLeft = 75;

    /// <summary>The cluster file, a key, an option or the machine does not let the node start.</summary>
    public const int BadConfiguration = 78;
}
