namespace Ocf.Tests;

/// <summary>A mistake that the doctor finds in a cluster file, and how the simulator shows its harm.</summary>
/// <param name="Cluster">A cluster file. In <c>«a|b»</c> a is the mistake, and b follows the advice.</param>
/// <param name="Advice">The words of the doctor's remedy that b follows.</param>
/// <param name="Steps">Of a scenario, whose last step, <c>end</c>, runs after two minutes.</param>
/// <param name="Harm">A condition that holds at some time with the mistake, and never with the advice.</param>
internal sealed record DoctorHarm(string Kind, string Cluster, string Advice, string Steps, string Harm)
{
    private const string Two = "nodes:\n  n1: {address: 10.0.0.1}\n  n2: {address: 10.0.0.2}\n";
    private const string Three = Two + "  n3: {address: 10.0.0.3}\n";
    private const string Pdu = "fencing: [{id: pdu, agent: fence_apc_snmp}]\n";
    private const string Trio = Three + Pdu;
    private const string Dummy = "agent: 'ocf:heartbeat:Dummy'";
    private const string App = "resources:\n- id: app\n  " + Dummy + "\n";
    private const string AtHome = App + "  prefer: {n1: 100}\n";
    private const string Web = "- id: web\n  " + Dummy + "\n";
    private const string Nowhere = "  avoid: {n1: INFINITY, n2: INFINITY, n3: INFINITY}\n";

    private const string Death = "{at: 40s, fail-resource: {id: app, how: die}}";
    private const string Outage = "{at: 40s, power-off: n1}";
    private const string Isolation = "{at: 40s, partition: [[n1], [n2, n3]]}";
    private const string Split = "{at: 40s, partition: [[n1], [n2]]}";
    private const string Down = "done(end) and active(app) == 0";
    private const string Twice = "active(app) > 1";

    public static IReadOnlyList<DoctorHarm> All { get; } =
    [
        new("banned-everywhere", Trio + App + "  avoid: {n1: INFINITY, n2: INFINITY«, n3: INFINITY|»}",
            "allow at least one node", "", Down),
        new("opt-in-without-node", Trio + "properties: {symmetric-cluster: false}\n" + App + "«|  prefer: {n1: 1}»",
            "under 'prefer'", "", Down),
        new("together-and-apart",
            Trio + App + Web + "constraints:\n- colocation: app with web\n"
            + "«- {colocation: app with web, score: -INFINITY}|»",
            "delete one", "", Down),
        new("colocation-against-order",
            Trio + App + Web + Nowhere + "constraints: [order: app then web, colocation: «app with web|web with app»]",
            "exchange the two", "", Down),
        new("clone-restart",
            Trio + App + "  clone: {interleave: «false|true»}\n" + Web + "  clone: {}\n"
            + "constraints: [order: web then app]",
            "'interleave: true'", "{at: 40s, id: work, standby: n3}, {at: 60s, unstandby: n3}",
            "done(work) and active_on(n1, app) == 0"),
        new("mount-before-promotion", Trio + """
            resources:
            - {id: disk, agent: 'ocf:linbit:drbd', clone: {promotable: true, notify: true}}
            - {id: fs, agent: 'ocf:heartbeat:Filesystem', params: {device: /dev/drbd0}}
            constraints: [colocation: fs with promoted disk, order: disk then fs«|, order: promote disk then start fs»]
            """, "'order: promote disk then start fs'",
            "{at: 0s, fail-resource: {id: disk, action: promote, how: slow, takes: 5s}}",
            "active(fs) > 0 and promoted(disk) == 0"),
        new("cluster-file-system", Trio + """
            resources:
            - {id: dlm, agent: 'systemd:dlm', clone: {}}
            - {id: fs, agent: 'ocf:heartbeat:Filesystem', params: {fstype: gfs2}, clone: {}}
            properties: {no-quorum-policy: freeze}
            constraints: [«|order: dlm then fs, colocation: fs with dlm»]
            """, "order its clone after", "{at: 0s, fail-resource: {id: dlm, action: start}}",
            "done(end) and active(fs) > active(dlm)"),
        new("forced-return", Trio + App + "  prefer: {n1: «INFINITY|50»}\nproperties: {resource-stickiness: 100}",
            "50 and 100", "{at: 40s, for: 20s, standby: n1}", "done(end) and active_on(n1, app) == 1"),
        new("left-switched-off", Trio + App + "properties: {maintenance-mode: «true|false»}", "maintenance-mode=false",
            "", Down),
        new("no-monitor", Trio + App + "  monitor: «0s|10s»", "'monitor: 10s'", Death, Down),
        new("short-timeout", Trio + App + "  start-timeout: «2s|20s»", "raise its 'start-timeout'",
            "{at: 0s, fail-resource: {id: app, action: start, how: slow, takes: 5s}}", Down),
        new("no-fencing", Three + AtHome + "«properties: {fencing-enabled: false}|" + Pdu + "»", "add a fence device",
            "{at: 40s, for: 30s, pause: n1}", Twice),
        new("no-startup-fencing",
            Trio + AtHome + "«properties: {startup-fencing: false}|»", "remove 'startup-fencing'",
            "{at: 40s, power-off: [n2, n3], for: 5s}, {at: 40s, kill: n1}", Twice),
        new("quorum-ignored",
            Trio + AtHome + "«properties: {no-quorum-policy: ignore}|»", "remove 'no-quorum-policy'",
            Isolation + ", {at: 40s, fail-device: {device: pdu, how: error}}",
            "done(end) and not quorate(n1) and active_on(n1, app) == 1"),
        new("survives-fencing", Three + """
            fencing: [{id: device, agent: «fence_scsi|fence_apc_snmp»}]
            resources: [{id: app, agent: 'ocf:heartbeat:IPaddr2', params: {ip: 10.0.0.9}, prefer: {n1: 100}}]
            """, "fence by power", "{at: 40s, for: 30s, pause: n1}", Twice),
        new("fence-race", Two + App + """
            quorum: {two-node: true}
            fencing:
            - {id: b1, agent: fence_ipmilan, targets: [n1], delay: {n1: 5s«, n2: 5s|»}}
            - {id: b2, agent: fence_ipmilan, targets: [n2], delay: {n1: 5s«, n2: 5s|»}}
            """, "'delay: {n1: 5s}'",
            "{at: 1s, fail-device: {device: b1, how: late, takes: 2s}}, "
            + "{at: 1s, fail-device: {device: b2, how: late, takes: 2s}}, " + Split,
            "down(n1) and down(n2)"),
        new("fence-loop", Two + App + """
            quorum: {two-node: true«, wait-for-all: false|»}
            fencing: [{id: pdu, agent: fence_apc_snmp, action: reboot, delay: {n2: 10s}}]
            """, "remove 'wait-for-all'", Split, "down(n1) and fence_attempts(n1) > 0"),
        new("even-cluster", Two + Pdu + AtHome + "«|quorum: {two-node: true}»", "'two-node: true'", Outage, Down),
        new("critical-voter", Trio.Replace("0.1}", "0.1«, votes: 3|»}") + AtHome, "spread the 'votes'", Outage, Down),
        new("single-link", """
            «|networks: [lan, backup]»
            nodes:
              n1: {address: «10.0.0.1|[10.0.0.1, 10.0.1.1]»}
              n2: {address: «10.0.0.2|[10.0.0.2, 10.0.1.2]»}
              n3: {address: «10.0.0.3|[10.0.0.3, 10.0.1.3]»}

            """ + Pdu + App, "name two 'networks'",
            "{at: 40s, «unplug: n1|fail-network: {network: lan, node: n1}»}", "fenced(n1)"),
    ];

    /// <summary>
    /// The mistakes that only a CIB can have. Pacemaker's own simulator or a real Pacemaker shows their harm, and
    /// the near cluster of the claim follows the advice.
    /// </summary>
    public static string[] OfPacemaker { get; } =
    [
        "duplicate-monitor", "fence-without-fencing", "ignored-stop-failure", "invalid-value", "leftover-move",
        "misspelt-option", "order-circle", "other-node-name", "role-without-promotion", "unfenced-node",
        "unknown-fenced-node", "unknown-node", "unknown-resource", "unwatched-role",
    ];

    /// <summary>The checks whose harm no condition of a scenario shows, each with the reason.</summary>
    public static (string Kind, string Reason)[] NotSimulated { get; } =
    [
        ("address-of-node", "A simulated agent changes no interface of its node."),
        ("used-twice", "Simulated resources share no address or device."),
        ("missing-parameter", "A simulated agent reads no parameter. A live claim shows it with a real agent."),
        ("unknown-parameter", "A simulated agent reads no parameter. A live claim shows it with a real agent."),
        ("missing-notify", "A simulated agent finds its primary without notifications."),
        ("asynchronous-replication", "No condition names a lost write. HazardTests shows it by the invariant S14."),
        ("missing-agent", "It is about the files of this machine."),
        ("missing-device", "It is about the files of this machine."),
        ("unlinked-tool", "It is about the files of this machine."),
        ("unsupported-call", "A simulated agent calls no tool."),
        ("unknown-arbiter", "A simulated arbiter has no certificate."),
        ("arbiter-on-node", "A simulated arbiter always has a machine of its own."),
        ("two-quorum-disks", "The advice of one disk removes a second point of failure, but not the outage."),
        ("idle-witness", "It reports a useless witness, which does no harm."),
        ("incomplete-input", "It is about what the doctor could not read, and not about the cluster."),
    ];
}
