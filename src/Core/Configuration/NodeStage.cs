namespace Ocf.Configuration;

/// <summary>The life cycle of a node (paper 4.7).</summary>
internal enum NodeStage
{
    /// <summary>The members talk to it, and no revision has it yet. So it has no vote, and is never fenced.</summary>
    Learner,

    /// <summary>The configuration has it. Its vote counts once it has caught up with the log.</summary>
    Voter,

    /// <summary>It can be fenced, so it may run resources.</summary>
    Admitted,

    /// <summary>It neither votes, serves nor fences, whatever its own cluster file says.</summary>
    Removed,
}
