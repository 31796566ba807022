using Ocf.Configuration;

namespace Ocf.TestbedCli;

/// <summary>
/// Infers from the names of the agents what the nodes run on, in order to advise a suitable fence agent. Virtual
/// machines have no power outlet.
/// </summary>
internal static class Platform
{
    public const string PduAgent = "fence_apc_snmp";

    /// <summary>The beginning of the names of a cloud's resource agents, and its fence agent.</summary>
    private static readonly (string Prefix, string FenceAgent)[] Clouds =
    [
        ("aws", "fence_aws"), ("azure-", "fence_azure_arm"), ("gcp-", "fence_gce"), ("aliyun-", "fence_aliyun"),
        ("openstack-", "fence_openstack"), ("powervs-", "fence_ibm_powervs"), ("ibm-cloud-vpc-", "fence_ibm_vpc"),
    ];

    /// <summary>
    /// Returns the agent to advise for fencing by power: that of the cloud or hypervisor, or else a PDU's.
    /// </summary>
    public static string PowerAgentOf(ClusterConfiguration cluster)
    {
        if (cluster.Fencing.FirstOrDefault(DeviceKinds.IsVirtual) is { } device) return device.Agent;
        var cloudFenceAgents =
            from resource in cluster.Resources
            from cloud in Clouds
            where resource.AgentType.StartsWith(cloud.Prefix, StringComparison.Ordinal)
            select cloud.FenceAgent;
        return cloudFenceAgents.FirstOrDefault(PduAgent);
    }
}
