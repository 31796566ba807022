using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>
/// Maps an old STONITH plug-in of cluster-glue to the fence agent for the same hardware, so that
/// <see cref="DeviceImport"/> can replace it.
/// </summary>
/// <param name="Type">The name of the old plug-in.</param>
/// <param name="Agent">The name of the fence agent that replaces the plug-in.</param>
/// <param name="HostsParameter">
/// The name of the plug-in's parameter that lists its nodes, perhaps each with a plug (an outlet of a power switch).
/// Empty if the plug-in has no such parameter.
/// </param>
/// <param name="Renames">
/// The plug-in's other parameters, separated by blanks. <c>ipaddr:ip</c> means that the plug-in's <c>ipaddr</c> is the
/// agent's <c>ip</c>. A name without a colon is the same in both.
/// </param>
/// <param name="MissingSetup">
/// Advice on what the agent needs beyond Pacemaker's configuration (the CIB), or null if it needs nothing.
/// </param>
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

    /// <summary>
    /// Consumes the plug-in's parameters, which marks them as imported, and returns the equivalent parameters of the
    /// fence agent.
    /// </summary>
    public IEnumerable<KeyValuePair<string, string>> Translate(Attributes parameters)
    {
        // With passwd_method=file, the password parameter holds the name of a file instead of the password.
        var isPasswordInFile = ConsumeChoice(parameters, "passwd_method", trueWord: "file", falseWord: "param");
        foreach (var rename in Renames.Split(' '))
        {
            var names = rename.Split(':');
            var oldName = names[0];
            var newName = names[^1];
            foreach (var (_, value) in parameters.ConsumeAll([oldName]))
                yield return newName switch
                {
                    "password" when isPasswordInFile => new("password" + ParameterName.FileSuffix, value),
                    "privlvl" => new("privlvl", value.ToLowerInvariant()),
                    _ => new(newName, value),
                };
        }

        // The plug-in names the IPMI protocol in 'interface', whereas the agent has a flag for lanplus.
        var isLanplus = ConsumeChoice(parameters, "interface", trueWord: "lanplus", falseWord: "lan");
        if (isLanplus) yield return new("lanplus", "1");

        // A libvirt URI such as qemu+ssh://admin@host/system gives the agent its host and user. A URI without a host
        // is not consumed.
        if (!Uri.TryCreate(parameters.Peek("hypervisor_uri"), UriKind.Absolute, out var uri) || uri.Host == "")
            yield break;
        parameters.Consume("hypervisor_uri");
        yield return new("ip", uri.Host);
        yield return new("username", uri.UserInfo == "" ? "root" : uri.UserInfo);
    }

    /// <summary>
    /// Consumes a parameter that has two valid values, and returns whether it is <paramref name="trueWord"/>. An
    /// invalid value is reported.
    /// </summary>
    private static bool ConsumeChoice(Attributes parameters, string name, string trueWord, string falseWord)
    {
        return parameters.Consume<bool>(name, Parse) == true;

        bool? Parse(string text) => text == trueWord || text == falseWord ? text == trueWord : null;
    }
}
