namespace Ocf.TestbedCli;

/// <summary>
/// Finds the services of a rehearsal that no client uses directly, by the types of their agents. Examples are a ping
/// resource, or the file system under a database.
/// </summary>
internal static class AuxiliaryServices
{
    /// <summary>Agent types that serve only the cluster itself.</summary>
    private static readonly string[] HelperAgents =
    [
        "ping", "pingd", "ethmonitor", "ifspeed", "attribute", "SysInfo", "NodeUtilization", "ClusterMon", "MailTo",
        "HealthCPU", "HealthIOWait", "HealthSMART", "storage-mon", "healthLNET", "healthLUSTRE", "azure-events",
        "azure-events-az", "azure-lb", "SAPHanaTopology", "SAPHanaFilesystem", "controld", "lvmlockd", "clvm", "o2cb",
    ];

    /// <summary>
    /// Agent types that count as services of their own, unless another service needs them and so already includes their
    /// downtime.
    /// </summary>
    private static readonly string[] InfrastructureAgents =
    [
        "drbd", "LVM", "LVM-activate", "Filesystem", "ZFS", "Raid1", "mdraid", "iscsi", "crypt", "sfex", "portblock",
        "IPaddr", "IPaddr2", "IPv6addr", "IPsrcaddr", "Route",
    ];

    public static HashSet<RehearsedService> Find(IReadOnlyList<RehearsedService> services)
    {
        var helpers = services.Where(each => ConsistsOf(each, HelperAgents)).ToList();
        // If the cluster has nothing but helpers, they are what the user cares about.
        if (helpers.Count == services.Count) return [];
        string[] supportingAgents = [.. HelperAgents, .. InfrastructureAgents];
        var supportingServices = services.Where(each => ConsistsOf(each, supportingAgents)).ToHashSet();
        var userFacingServices = services.Except(supportingServices);
        var neededSupportingServices =
            userFacingServices.SelectMany(each => each.Dependencies).Where(supportingServices.Contains);
        return [.. helpers, .. neededSupportingServices];
    }

    private static bool ConsistsOf(RehearsedService service, string[] types) =>
        service.Members.All(member => types.Contains(member.AgentType));
}
