namespace Ocf.Tests;

/// <summary>
/// A <see cref="PacemakerClaim"/> about Corosync, the fencer, SBD or an agent, none of which <c>crm_simulate</c> has.
/// </summary>
/// <param name="Corosync">Settings as <c>quorum.KEY=VALUE</c> or <c>NODE.KEY=VALUE</c>, also with <c>[a|b]</c>.</param>
/// <param name="Events">Commands of <c>live-cluster.sh</c>, the same for both clusters.</param>
/// <param name="Shows">Matches what they print for the true cluster alone.</param>
/// <param name="NearShows">Matches what they print for the near cluster alone.</param>
internal sealed record LiveClaim(
    string[] Says, string Cluster, string Corosync, string Events, string Shows, string NearShows)
{
    private const string One = "node 1: ash\nproperty stonith-enabled=false\n";
    private const string Pair = "node 1: ash\nnode 2: elm\n";
    private const string Trio = Pair + "node 3: oak\n";
    private const string Four = Trio + "node 4: yew\n";
    private const string Vip = "primitive vip Dummy op monitor interval=10\nlocation home vip 100: ash\n";
    private const string Pdu = "primitive pdu stonith:fence_apc params pcmk_host_list=";
    private const string Racers = Pair + Vip + Pdu + "ash,elm ";
    private const string Board =
        "primitive board stonith:fence_ipmilan params pcmk_host_list=ash pcmk_reboot_timeout=30\n";
    private const string Delay = One + "op_defaults timeout=120\n"
        + "primitive vip Delay params startdelay=5 stopdelay=0 mondelay=0 ";

    private const string TwoNode = "quorum.two_node=1 ";

    private const string Halves = "start_corosync; split oak yew; quorum ash 2; quorum oak 2";
    private const string OnlyAsh = "nodes=ash count=1; ";
    private const string WithSbd = "start_corosync; start_sbd; start_pacemaker; ";
    private const string Status = "start; on ash crm_mon --one-shot --inactive";
    private const string Files = "start; on ash find /run";

    // A reload is a message of the ring, so it returns only when the ring works again.
    private const string CutLink = """
        start_corosync
        await "! on ash corosync-cfgtool -s | grep disconnected"
        split elm
        await "on ash corosync-cfgtool -s | grep disconnected"
        await "on ash corosync-cfgtool -R"
        echo "members: $(members ash)"
        """;

    private const string NoQuorum = "ash Quorate: +No.*oak Quorate: +No";
    private const string Quorum = "Quorate: +Yes";
    private const string BothCall = "ash calls.*elm calls";
    private const string AshCalls = @"\Aash calls \w+ for elm\n\z";
    private const string Runs = @"vip\s[^\n]*Started";
    private const string Stopped = @"vip\s[^\n]*Stopped";

    public static IReadOnlyList<LiveClaim> All { get; } =
    [
        new(["even-cluster", "Corosync counts the same votes"], Four + Vip + Pdu + "ash,elm,oak,yew",
            "[|quorum.auto_tie_breaker=1]", Halves, NoQuorum, Quorum),
        new(["even-cluster"], Four, "ash.quorum_votes=[1|2]", Halves, NoQuorum, Quorum),
        new(["even-cluster"], Racers, "quorum.two_node=[0|1]",
            "start; power_off elm; quorum ash 1; await 'gave_up ash || grep elm calls'; settle ash; on ash crm_mon -1r",
            "Quorate: +No.*" + Stopped, "Quorate: +Yes.*" + Runs),
        new(["single-link"], Pair, TwoNode + "[|ash.ring1_addr=10.0.1.1 elm.ring1_addr=10.0.1.2]", CutLink,
            "members: 1", "members: 2"),
        new(["single-link"], Pair, TwoNode + "[|ash.ring2_addr=10.0.1.1 elm.ring2_addr=10.0.1.2]", CutLink,
            "members: 1", "members: 2"),
        new(["other-node-name"], One + "primitive vip Dummy\nlocation only vip rule -inf: #uname ne ash",
            "ash.name=[ash.example.com|ASH]", Status, Stopped, Runs),
        new(["fence-race", "both nodes keep quorum"],
            Pair + Vip + "primitive second stonith:fence_ipmilan params pcmk_host_list=elm\n"
            + "primitive first stonith:fence_ipmilan params pcmk_host_list=ash [|pcmk_delay_base=600]",
            TwoNode, "start; race", BothCall, AshCalls),
        new(["fence-race"], Racers, TwoNode + "[|quorum.auto_tie_breaker=1]", "start; race", BothCall, AshCalls),
        new(["fence-race"], Racers + "\nproperty no-quorum-policy=[ignore|stop]", "", "start; race", BothCall, @"\A\z"),
        new(["fence-loop"], Racers, TwoNode + "quorum.wait_for_all=[0|1]", OnlyAsh + "start_corosync; quorum ash 1",
            Quorum, "Quorate: +No"),
        new(["no-startup-fencing"], Racers + "\nproperty startup-fencing=[false|true]",
            TwoNode + "quorum.wait_for_all=0", OnlyAsh + "start; cat calls; on ash crm_mon -1r",
            @"\A(?!.*ash calls).*" + Runs, "ash calls"),
        new(["unfenced-node"], Trio + Pdu + "ash,elm[|,oak]", "", "start; fence oak", "oak stays", "oak is fenced"),
        new(["unfenced-node"], Trio + Pdu + "ash,elm pcmk_host_check=[static-list|none]", "", "start; fence oak",
            "oak stays", "oak is fenced"),
        new(["unfenced-node"], Trio + Pdu + "ash,elm\nproperty stonith-watchdog-timeout=[0|20]", "",
            WithSbd + "fence oak", "oak stays", "oak is fenced"),
        new(["unknown-fenced-node"], Trio + Pdu + "ash,elm,[oka|oak]", "", "start; fence oak", "oak stays",
            "oak is fenced"),
        new(["unknown-fenced-node"],
            One + Pdu + "ash,yew\nprimitive [yes|yew] ocf:pacemaker:remote meta target-role=Stopped", "",
            Status + "; on ash stonith_admin --list yew", @"OFFLINE: . yes .*\npdu\n", @"OFFLINE: . yew .*\npdu\n"),
        // The agent calls both parameters required, and has a default for nic.
        new(["missing-parameter"],
            One + "primitive vip AoEtarget params binary=/bin/true shelf=1 slot=1 [nic=eth0|device=/dev/null]", "",
            "on ash CIB_file=$LAB/cib.xml crm_resource --resource vip --validate 2>&1 || :",
            "returned 6", "returned 0"),
        new(["unknown-parameter"], One + "primitive vip Dummy params [stat|state]=/run/given", "",
            Files, "Dummy-vip.state", "/run/given"),
        new(["unknown-parameter"], One + "primitive vip Dummy params [trace|trace_ra]=1 trace_dir=/run/given", "",
            Files, @"\A(?!.*/run/given).*Dummy-vip.state", "/run/given/Dummy/vip.start"),
        new(["short-timeout"], Delay + "op start timeout=[2|30]", "", Status, Stopped + ".*Timed Out", Runs),
        new(["short-timeout"], Delay + "op start interval=0 op_meta timeout=[2|30]", "", Status,
            Stopped + ".*Timed Out", Runs),
        new(["Pacemaker tries one device after another"],
            Trio + Vip + Board + Pdu + "ash,elm,oak\nfencing_topology ash: [board pdu|pdu board]", "",
            "start; lose_ash", "succe.*fence_ipmilan.*fence_apc", @"\A(?!.*fence_ipmilan).*succe"),
        // In Ocf the watchdog follows the board. In Pacemaker nothing does.
        new(["Pacemaker tries one device after another"],
            Trio + Vip + Board + "[" + Pdu + "ash,elm,oak|property stonith-watchdog-timeout=20]\n"
            + "fencing_topology ash: board [pdu|]", "",
            WithSbd + "lose_ash; grep -h self-fence ./*.log || :", "succe", @"\A(?!.*self-fence).*failed"),
        new(["Pacemaker waits"], Trio + Vip + "property stonith-watchdog-timeout=[20|45]", "",
            WithSbd + "lose_ash; grep -h self-fence ./*.log", "succe.*Waiting 20s", "succe.*Waiting 45s"),
        // In Ocf an unplugged node outwaits every delay, so it wins only against a peer that cannot fence it.
        new(["with two_node the unplugged node"],
            Pair + Vip + "primitive sbd stonith:fence_sbd params devices=/run/disk pcmk_host_list=elm",
            "quorum.two_node=[1|0]", """
            add_disk; start_corosync; start_sbd -d /run/disk; start_pacemaker
            split ash; quorum ash 1
            await "[ ! -e elm.on ] || gave_up ash"
            on ash sbd -d /run/disk list; ls ./*.on
            """, @"Quorate: +Yes.*elm\sreset\sash.*ash.on\n\z", @"Quorate: +No.*elm\sclear.*elm.on"),
    ];
}
