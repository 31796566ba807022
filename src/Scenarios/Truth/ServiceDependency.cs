using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>The first members of a group, which must all run on one node in a role.</summary>
/// <remarks>
/// A member of a group needs the members before it, but not those after it. So in the group [fs, db], a constraint that
/// names fs means the prefix [fs], and one that names db or the group means [fs, db]. A prefix that stands for the
/// whole group ends before the group's first disabled member.
/// </remarks>
internal readonly record struct GroupPrefix(ResourceGroup Group, int MemberCount, Role Role)
{
    public IEnumerable<Resource> Members => Group.Members.Take(MemberCount);
}

/// <summary>A dependency without which a service is of no use to its clients.</summary>
/// <param name="AnyOf">The alternatives, of which one is enough, as with the replicas of a bundle.</param>
/// <param name="IsLocal">True if the dependency must run on the serving node. Otherwise any node will do.</param>
internal sealed record ServiceDependency(IReadOnlyList<GroupPrefix> AnyOf, bool IsLocal);

/// <summary>A resource group that can provide a service, with all that it needs directly or indirectly.</summary>
/// <remarks>
/// A service (<see cref="ClientService"/>) is what clients use, and any one of its replicas can serve them. Most
/// services consist of one group, and so have one replica. A globally unique clone, such as a bundle, has a group for
/// each instance, and each of these groups is a replica.
/// </remarks>
/// <param name="OwnMembers">The members of the group itself.</param>
internal sealed record ServiceReplica(GroupPrefix OwnMembers, IReadOnlyList<ServiceDependency> Dependencies);
