namespace Ocf.TestbedCli;

/// <summary>
/// Which cluster a finding applies to: the Pacemaker cluster, the Ocf cluster that is imported from it, or both.
/// </summary>
internal enum FindingOwner
{
    Both,
    OnlyOcf,
    OnlyPacemaker,

    /// <summary>The finding applies to Ocf, and the files do not show whether it applies to Pacemaker.</summary>
    Undecided,
}

/// <summary>States whether a finding applies to Pacemaker, to Ocf or to both, and why.</summary>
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

    /// <summary>The machine-readable name of the owner.</summary>
    public string Key => Owner switch
    {
        FindingOwner.Both => "both",
        FindingOwner.OnlyOcf => "ocf",
        FindingOwner.OnlyPacemaker => "pacemaker",
        _ => "undecided",
    };

    public string Sentence => $"This is {Label}{(Reason == "" ? "" : $": {Reason}")}.";
}
