using Ocf.Client;

namespace Ocf.Cli;

/// <summary>What the program ends with: what a run of claims came to, else Pacemaker's codes (sysexits).</summary>
internal static class ExitCode
{
    /// <summary>Done; every claim held.</summary>
    public const int Success = 0;

    /// <summary>A claim failed.</summary>
    public const int ClaimFailed = 1;

    /// <summary>A run did not get far enough to tell.</summary>
    public const int Undecided = 2;

    /// <summary>The same scenario and seed gave two different runs.</summary>
    public const int Nondeterministic = 3;

    /// <summary>A command or change is in force, and the cluster has not reached the state that it asks for.</summary>
    public const int NotReached = 7;

    /// <summary>Wrong arguments, or a scenario with errors.</summary>
    public const int Usage = 64;

    /// <summary>Something that must be installed or running is not.</summary>
    public const int Unavailable = 69;

    /// <summary>A bug of ours.</summary>
    public const int InternalError = 70;

    /// <summary>A file or folder could not be written.</summary>
    public const int CannotCreate = 73;

    /// <summary>The node answers, and refuses this user.</summary>
    public const int Forbidden = 77;

    /// <summary>The configuration of a cluster has mistakes.</summary>
    public const int BadConfiguration = 78;

    /// <summary>No node answers.</summary>
    public const int NotConnected = 102;

    /// <summary>What was named does not exist.</summary>
    public const int NoSuchObject = 105;

    /// <summary>What was to be made exists already.</summary>
    public const int Exists = 108;

    /// <summary>What was asked for is not kept any more.</summary>
    public const int Expired = 110;

    /// <summary>A command was passed on, and it is unknown whether it has taken effect.</summary>
    public const int Indeterminate = 112;

    /// <summary>The cluster refused a command: nothing was changed.</summary>
    public const int Unsatisfied = 113;

    /// <summary>What was waited for did not come in time.</summary>
    public const int Timeout = 124;

    /// <summary>Ctrl-C, as a shell says it.</summary>
    public const int Interrupted = 130;

    /// <summary>Null for an exception that is no failure of a call to a node.</summary>
    public static int? Of(Exception fault) => fault switch
    {
        NodeUnavailableException => NotConnected,
        RequestRefusedException { IsForbidden: true } => Forbidden,
        RequestRefusedException refused => refused.IsNotFound ? NoSuchObject : Unsatisfied,
        OutcomeUnknownException => Indeterminate,
        _ => null,
    };
}
