using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>
/// Maps an old STONITH plug-in of cluster-glue to the fence agent for the same hardware, so that
/// <see cref="DeviceImport"/> can replace it.
/// </summary>
/// <param name="HostsParameter">
/// The name of the plug-in's parameter that lists its nodes, perhaps each with a plug.
/// </param>
/// <param name="Renames">Its other parameters, separated by blanks: <c>OLD:NEW</c>, or a name that both use.</param>
/// <param name="MissingSetup">Advice on what the agent needs beyond the CIB, or null if it needs nothing.</param>
internal sealed record LegacyAgent(
    string Type, string Agent, string HostsParameter, string Renames, string? MissingSetup = null)
{
    private const string OutletAdvice = "give each node's outlet in pcmk_host_map";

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
        new("external/rackpdu", "fence_apc_snmp", "hostlist", "pduip:ip community", OutletAdvice),
        new("apcmastersnmp", "fence_apc_snmp", HostsParameter: "", "ipaddr:ip port:ipport community", OutletAdvice),
        new("apcmaster", "fence_apc", HostsParameter: "", "ipaddr:ip login:username password", OutletAdvice),
        new("wti_nps", "fence_wti", HostsParameter: "", "ipaddr:ip password", OutletAdvice),
    ];

    public static LegacyAgent? Find(string type) => Array.Find(All, each => each.Type == type);

    /// <summary>Consumes the plug-in's host list. <c>AUTO</c> names no hosts, so it yields an empty list.</summary>
    public IReadOnlyList<(string Node, string Plug)> ConsumeHosts(Attributes parameters) =>
        HostMap.Read(parameters.Consume(HostsParameter) is { } list and not "AUTO" ? list.Replace(',', ' ') : "");

    /// <summary>Consumes the plug-in's parameters, and returns the equivalent ones of the fence agent.</summary>
    public IEnumerable<KeyValuePair<string, string>> Translate(Attributes parameters)
    {
        var isPasswordInFile =
            parameters.Consume<bool>("passwd_method", text => text is "file" or "param" ? text == "file" : null);
        foreach (var oldAndNewName in Renames.Split(' ').Select(each => each.Split(':')))
        foreach (var (_, value) in parameters.ConsumeAll([oldAndNewName[0]]))
            yield return oldAndNewName[^1] switch
            {
                "password" when isPasswordInFile == true => new("password" + ParameterName.FileSuffix, value),
                "privlvl" => new("privlvl", value.ToLowerInvariant()),
                var name => new(name, value),
            };
        var isLanplus =
            parameters.Consume<bool>("interface", text => text is "lan" or "lanplus" ? text == "lanplus" : null);
        if (isLanplus == true) yield return new("lanplus", "1");
        if (!Uri.TryCreate(parameters.Peek("hypervisor_uri"), UriKind.Absolute, out var uri) || uri.Host == "")
            yield break;
        parameters.Consume("hypervisor_uri");
        yield return new("ip", uri.Host);
        yield return new("username", uri.UserInfo == "" ? "root" : uri.UserInfo);
    }
}
