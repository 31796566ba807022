namespace Ocf.Scenarios;

/// <summary>How a second cluster with the same name and key was created, for the <c>copy-cluster</c> step.</summary>
internal enum ClusterCopyKind
{
    /// <summary>A backup was restored on other machines, as in a drill.</summary>
    Restored,

    /// <summary>The disk of a member was cloned, and the clone starts alone.</summary>
    Cloned,
}
