namespace Ocf.Configuration;

/// <summary>A component as configurations name it (paper 4.1): <c>quorum: majority</c>.</summary>
/// <param name="Role">
/// The part that the component plays, which is also its name in traces and <c>cluster.yaml</c>. A node has one
/// component per role.
/// </param>
/// <param name="Name">Tells apart the implementations of one role.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record ComponentName(string Role, string Name)
{
    public sealed override string ToString() => $"{Role}: {Name}";
}
