using Ocf.Configuration;

namespace Ocf.TestbedCli;

/// <summary>Classifies fence devices by the names of their agents.</summary>
internal static class DeviceKinds
{
    /// <summary>
    /// Returns whether the device is a management board, which gets its power from the machine that it fences.
    /// </summary>
    public static bool IsManagementBoard(this FencingDevice device) => device.HasAgentPrefix(
        "ipmi", "idrac", "ilo", "drac", "redfish", "imm", "rsa", "rsb", "amt", "alom", "irmc");

    /// <summary>Returns whether the device fences through the API of a cloud provider.</summary>
    public static bool IsCloud(this FencingDevice device) => device.HasAgentPrefix(
        "azure", "aws", "gce", "aliyun", "ibm_vpc", "ibm_powervs", "openstack", "compute", "ovh", "oci", "hetzner");

    /// <summary>
    /// Returns whether the device is a manager of many hosts, which survives the loss of any one of them.
    /// </summary>
    public static bool IsHostManager(this FencingDevice device) => device.HasAgentPrefix(
        "vmware", "rhevm", "ovirt", "pve", "kubevirt", "nutanix", "lpar", "cisco_ucs", "ibmz");

    /// <summary>
    /// Returns whether the device fences virtual machines, through a cloud, a manager of hosts or a single hypervisor.
    /// </summary>
    public static bool IsVirtual(this FencingDevice device) => device.IsCloud() || device.IsHostManager()
        || device.HasAgentPrefix("virsh", "virt", "xvm", "vbox", "xen", "zvm", "ldom", "docker");

    /// <summary>
    /// Returns whether a node reaches the device over the network, and not over its path to the storage.
    /// </summary>
    public static bool NeedsNetwork(this FencingDevice device) =>
        !device.IsWatchdog && !device.HasAgentPrefix("scsi", "mpath", "sbd") && device.Agent != "sim:storage";

    /// <summary>
    /// Returns whether the device is a power switch or a single hypervisor, whose failure can take a node down with it.
    /// These are recognised by exclusion: a networked device that cuts the power, and is of no other known kind.
    /// </summary>
    public static bool IsPowerSupply(this FencingDevice device) =>
        device is { LeavesPower: false, IsKdump: false, IsHeuristic: false } && device.NeedsNetwork()
        && !device.IsManagementBoard() && !device.IsCloud() && !device.IsHostManager();

    private static bool HasAgentPrefix(this FencingDevice device, params string[] prefixes) =>
        prefixes.Any(prefix => device.Agent.StartsWith("fence_" + prefix, StringComparison.Ordinal));
}
