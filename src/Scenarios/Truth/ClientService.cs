using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// A service as its clients see it, and the unit for measuring availability: a resource, a group, a clone, or all
/// replicas of a bundle.
/// </summary>
/// <remarks>
/// A service has one or more replicas, each with its own members and its dependencies. A dependency is met if any of
/// its alternatives (<c>AnyOf</c>) runs. Members, dependencies and addresses are each a <c>GroupPrefix</c>: the first
/// so many members of a resource group, in a given role.
/// </remarks>
/// <param name="addresses">The addresses that are placed with it, by which its clients reach it.</param>
internal sealed class ClientService(
    string id, IReadOnlyList<ServiceReplica> replicas, IReadOnlyList<GroupPrefix> addresses)
{
    private bool? _usesDlm;

    public string Id => id;

    public IReadOnlyList<ServiceReplica> Replicas => replicas;

    public IReadOnlyList<GroupPrefix> Addresses => addresses;

    public bool NeedsPrimary => replicas[0].OwnMembers.Role == Role.Promoted;

    /// <summary>The service's own groups, everything that they depend on, and its addresses.</summary>
    public IReadOnlyList<GroupPrefix> Parts { get; } =
    [
        .. replicas.SelectMany(GetReplicaParts)
            .Concat(addresses)
            .DistinctBy(part => (part.Group.Index, part.MemberCount, part.Role)),
    ];

    /// <summary>
    /// Whether the service uses the kernel's lock manager, which grants nothing between the loss of a node and its
    /// fencing.
    /// </summary>
    public bool UsesDlm => _usesDlm ??= KernelDlmModel.IsUsedBy([.. Parts.SelectMany(part => part.Members)]);

    /// <summary>Returns the id of the clone or bundle that the group is an instance of, or else its own id.</summary>
    public static string GetServiceId(ResourceGroup group) => group.Instance?.Owner.Id ?? group.Id;

    /// <summary>
    /// Returns false while an operator has disabled the service, one of its addresses, or something that it requires.
    /// </summary>
    public bool ShouldRun(ITruth truth)
    {
        return addresses.All(IsEnabled) && replicas.Any(
            replica => IsEnabled(replica.OwnMembers)
                && replica.Dependencies.All(dependency => dependency.AnyOf.Any(IsEnabled)));

        bool IsEnabled(GroupPrefix part) => truth.IsWanted(part.Group.Index);
    }

    private static IEnumerable<GroupPrefix> GetReplicaParts(ServiceReplica replica) =>
        replica.Dependencies.SelectMany(dependency => dependency.AnyOf).Prepend(replica.OwnMembers);
}
