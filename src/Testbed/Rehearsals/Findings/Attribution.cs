namespace Ocf.Cli;

/// <summary>Which cluster has a finding: that of Pacemaker, the one that the import makes of it, or both.</summary>
internal enum FindingOwner
{
    Both,
    OnlyOcf,
    OnlyPacemaker,

    /// <summary>Ocf has it, and the files do not show whether Pacemaker does.</summary>
    Undecided,
}

/// <summary>Whose a finding is.</summary>
/// <param name="Reason">A clause without its full stop; empty if the finding itself names the setting.</param>
internal sealed record Attribution(FindingOwner Owner, string Reason)
{
    public string Label => Owner switch
    {
        FindingOwner.Both => "also true of your Pacemaker cluster",
        FindingOwner.OnlyOcf => "true only after a move to Ocf",
        FindingOwner.OnlyPacemaker => "only true of your Pacemaker cluster",
        _ => "true after a move to Ocf, and perhaps of your Pacemaker cluster",
    };

    /// <summary>For programs.</summary>
    public string Key => Owner switch
    {
        FindingOwner.Both => "both",
        FindingOwner.OnlyOcf => "ocf",
        FindingOwner.OnlyPacemaker => "pacemaker",
        _ => "undecided",
    };

    public string Sentence => $"This is {Label}{(Reason == "" ? "" : $": {Reason}")}.";
}
