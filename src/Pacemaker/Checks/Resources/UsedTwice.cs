using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>Two resources that hold the same address or device can be active on two nodes at once.</summary>
internal static class UsedTwice
{
    private static readonly (string Agent, string Parameter)[] Exclusive =
    [
        ("IPaddr2", "ip"), ("IPaddr", "ip"), ("IPv6addr", "ipv6addr"), ("Filesystem", "device"), ("LVM", "volgrpname"),
        ("LVM-activate", "vgname"), ("VirtualDomain", "config"), ("drbd", "drbd_resource"),
    ];

    public static Check Check { get; } = new("used-twice", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files) =>
        from kind in Exclusive
        from same in files.Primitives
            .Where(each => files.TypeOf(each) == kind.Agent && files.Parameter(each, kind.Parameter) is not null)
            .GroupBy(each => files.Parameter(each, kind.Parameter))
        from second in same.Skip(1)
        from first in same.TakeWhile(each => each != second).Where(each => Overlap(files, each, second)).Take(1)
        select Finding.Error(
            second,
            $"'{ClusterFiles.IdOf(second)}' has the same {kind.Parameter} as '{
                ClusterFiles.IdOf(first)}': {same.Key}",
            "use it in one resource, and bind others to that one with a colocation and an order");

    /// <summary>Different logical volumes of one volume group are different devices.</summary>
    private static bool Overlap(ClusterFiles files, XElement one, XElement other) =>
        (files.Parameter(one, "lvname"), files.Parameter(other, "lvname")) is not ({ } first, { } second)
        || first == second;
}
