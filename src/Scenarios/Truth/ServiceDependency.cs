using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>The first members of a group, which must all run on one node in a role.</summary>
internal readonly record struct GroupPrefix(ResourceGroup Group, int MemberCount, Role Role)
{
    public IEnumerable<Resource> Members => Group.Members.Take(MemberCount);
}

/// <summary>A dependency without which a service is of no use to its clients.</summary>
/// <param name="AnyOf">The alternatives, of which one is enough, as with the replicas of a bundle.</param>
/// <param name="IsLocal">True if the dependency must run on the serving node. Otherwise any node will do.</param>
internal sealed record ServiceDependency(IReadOnlyList<GroupPrefix> AnyOf, bool IsLocal);

/// <summary>One group of a service, with all that it needs directly or indirectly.</summary>
/// <param name="OwnMembers">The members of the group itself.</param>
internal sealed record ServiceReplica(GroupPrefix OwnMembers, IReadOnlyList<ServiceDependency> Dependencies);
