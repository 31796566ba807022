namespace Ocf.Resources.Scheduling;

/// <summary>What an instance of a resource does on a node, in ascending order.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum Role
{
    /// <summary>Not specified, or not known.</summary>
    Unknown,
    Stopped,
    Started,
    Unpromoted,
    Promoted,
}
