namespace Ocf.Resources;

/// <summary>What follows when a unique resource is found running on several nodes (<c>multiple-active</c>).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum MultipleActivePolicy
{
    /// <summary>All copies are stopped, and one is started.</summary>
    StopStart,

    /// <summary>All copies are stopped until an operator cleans the resource up.</summary>
    StopOnly,

    /// <summary>All copies are left as they are.</summary>
    Block,
}

/// <summary>Pacemaker's words for <see cref="MultipleActivePolicy"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class MultipleActivePolicies
{
    public static IReadOnlyList<(string Word, MultipleActivePolicy Policy)> All { get; } =
    [
        ("stop_start", MultipleActivePolicy.StopStart), ("stop_only", MultipleActivePolicy.StopOnly),
        ("block", MultipleActivePolicy.Block),
    ];

    public static string Word(this MultipleActivePolicy policy) => All[(int)policy].Word;
}
