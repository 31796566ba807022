using Ocf.Client;

namespace Ocf.Cli;

/// <summary>
/// The program's exit codes. The lowest give the verdict on a scenario's claims, and the others follow Pacemaker's
/// codes (sysexits).
/// </summary>
internal static class ExitCode
{
    /// <summary>Done; every claim held.</summary>
    public const int Success = 0;

    /// <summary>A claim failed.</summary>
    public const int ClaimFailed = 1;

    /// <summary>A run did not get far enough to show whether its claims hold.</summary>
    public const int Undecided = 2;

    /// <summary>The same scenario and seed gave two different runs.</summary>
    public const int Nondeterministic = 3;

    /// <summary>A command or change was committed, but the cluster has not reached the requested state.</summary>
    public const int NotReached = 7;

    /// <summary>Wrong arguments, or a scenario with errors.</summary>
    public const int Usage = 64;

    /// <summary>Something that must be installed or running is not.</summary>
    public const int Unavailable = 69;

    /// <summary>A bug in Ocf.</summary>
    public const int InternalError = 70;

    /// <summary>A file or folder could not be written.</summary>
    public const int CannotCreate = 73;

    /// <summary>The node answers, and refuses this user.</summary>
    public const int Forbidden = 77;

    /// <summary>The configuration of a cluster has mistakes.</summary>
    public const int BadConfiguration = 78;

    /// <summary>No node answers.</summary>
    public const int NotConnected = 102;

    /// <summary>The named object does not exist.</summary>
    public const int NoSuchObject = 105;

    /// <summary>The object to be created already exists.</summary>
    public const int Exists = 108;

    /// <summary>The requested data is no longer retained.</summary>
    public const int Expired = 110;

    /// <summary>A command was sent, and it is unknown whether it has taken effect.</summary>
    public const int Indeterminate = 112;

    /// <summary>The cluster refused a command: nothing was changed.</summary>
    public const int Unsatisfied = 113;

    /// <summary>A wait timed out.</summary>
    public const int Timeout = 124;

    /// <summary>Interrupted by Ctrl-C. This is the code that shells use.</summary>
    public const int Interrupted = 130;

    /// <summary>Returns the exit code for a failed call to a node, or null for any other exception.</summary>
    public static int? FromException(Exception fault) => fault switch
    {
        NodeUnavailableException => NotConnected,
        RequestRefusedException { IsForbidden: true } => Forbidden,
        RequestRefusedException refused => refused.IsNotFound ? NoSuchObject : Unsatisfied,
        OutcomeUnknownException => Indeterminate,
        _ => null,
    };
}
