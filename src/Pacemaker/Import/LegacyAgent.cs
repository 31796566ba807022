using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>
/// Maps an old STONITH plug-in of cluster-glue to the fence agent for the same hardware, so that
/// <see cref="DeviceImport"/> can replace it.
/// </summary>
/// <param name="Hosts">The name of the plug-in's parameter that lists its nodes, perhaps each with a plug.</param>
/// <param name="Renames">Its other parameters, separated by blanks: <c>OLD:NEW</c>, or a name that both use.</param>
/// <param name="Missing">Advice on what the agent needs beyond the CIB, or null if it needs nothing.</param>
internal sealed record LegacyAgent(string Type, string Agent, string Hosts, string Renames, string? Missing = null)
{
    private const string Outlets = "give each node's outlet in pcmk_host_map";

    private static readonly LegacyAgent[] All =
    [
        new("external/ipmi", "fence_ipmilan", "hostname",
            "ipaddr:ip userid:username passwd:password priv:privlvl ipmitool:ipmitool_path"),
        new("ipmilan", "fence_ipmilan", "hostname", "ipaddr:ip port:ipport login:username password auth"),
        new("external/riloe", "fence_ilo", "hostlist", "ilo_hostname:ip ilo_user:username ilo_password:password"),
        new("external/ibmrsa", "fence_rsa", "hostname", "ipaddr:ip userid:username passwd:password"),
        new("external/ibmrsa-telnet", "fence_rsa", "nodename", "ip_address:ip username password"),
        new("external/drac5", "fence_drac5", "hostname", "ipaddr:ip userid:username", "give it ssh and identity_file"),
        new("external/libvirt", "fence_virsh", "hostlist", Renames: "", "give it an SSH login to the hypervisor"),
        new("external/vcenter", "fence_vmware_soap", "HOSTLIST", "VI_SERVER:ip VI_PORTNUMBER:ipport",
            "give it ssl, username and password"),
        new("external/ec2", "fence_aws", "port", Renames: "", "give it the region, and instance ids in pcmk_host_map"),
        new("external/gcpstonith", "fence_gce", "instance_name", Renames: ""),
        new("external/kdumpcheck", "fence_kdump", "hostlist", Renames: "", "let the crash kernel run fence_kdump_send"),
        new("external/rackpdu", "fence_apc_snmp", "hostlist", "pduip:ip community", Outlets),
        new("apcmastersnmp", "fence_apc_snmp", Hosts: "", "ipaddr:ip port:ipport community", Outlets),
        new("apcmaster", "fence_apc", Hosts: "", "ipaddr:ip login:username password", Outlets),
        new("wti_nps", "fence_wti", Hosts: "", "ipaddr:ip password", Outlets),
    ];

    public static LegacyAgent? Find(string type) => Array.Find(All, each => each.Type == type);

    /// <summary>Consumes the plug-in's host list. <c>AUTO</c> names no hosts, so it yields an empty list.</summary>
    public IReadOnlyList<(string Node, string Plug)> HostsIn(Attributes parameters) =>
        HostMap.Read(parameters.Consume(Hosts) is { } list and not "AUTO" ? list.Replace(',', ' ') : "");

    /// <summary>Consumes the plug-in's parameters, and returns the equivalent ones of the fence agent.</summary>
    public IEnumerable<KeyValuePair<string, string>> Translate(Attributes parameters)
    {
        var isInFile = parameters.Consume<bool>("passwd_method", it => it is "file" or "param" ? it == "file" : null);
        foreach (var names in Renames.Split(' ').Select(each => each.Split(':')))
        foreach (var (_, value) in parameters.ConsumeAll([names[0]]))
            yield return names[^1] switch
            {
                "password" when isInFile == true => new("password" + ParameterName.FileSuffix, value),
                "privlvl" => new("privlvl", value.ToLowerInvariant()),
                var name => new(name, value),
            };
        var isLanplus = parameters.Consume<bool>("interface", it => it is "lan" or "lanplus" ? it == "lanplus" : null);
        if (isLanplus == true) yield return new("lanplus", "1");
        if (!Uri.TryCreate(parameters.Peek("hypervisor_uri"), UriKind.Absolute, out var uri) || uri.Host == "")
            yield break;
        parameters.Consume("hypervisor_uri");
        yield return new("ip", uri.Host);
        yield return new("username", uri.UserInfo == "" ? "root" : uri.UserInfo);
    }
}
