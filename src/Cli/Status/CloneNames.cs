using Ocf.Client;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Lets operators name a clone as pcs does. pcs gives a clone an id of its own, such as <c>db-clone</c>, whereas in Ocf
/// a clone has the id of its resource.
/// </summary>
internal static class CloneNames
{
    /// <summary>
    /// Returns the resource's id if the name is a pcs-style clone name, and otherwise the name unchanged.
    /// </summary>
    public static string ResolveCloneName(this ClusterStatus status, string name)
    {
        if (ResourceTree.StripCloneSuffix(name) is not { } id) return name;
        var isExistingName = status.Resources.Any(each => each.Id == name || each.Group == name);
        if (isExistingName) return name;
        var isClone = status.Resources.Any(each => each.InClone is not null && each.IsPartOf(id));
        return isClone ? id : name;
    }
}
