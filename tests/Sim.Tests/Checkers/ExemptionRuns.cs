using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>
/// For each exemption a scenario that needs it: a file under <c>scenarios</c>, or a text. Further cases of an
/// exemption follow its name after a slash.
/// </summary>
internal static class ExemptionRuns
{
    public const string Pill = "fencing: [{id: pill, agent: fence_poison_pill, timeout: 30s, params: {disk: /dev/a}}]";

    private const string Switch = "fencing: [{id: pdu, agent: 'sim:power-switch'}]";
    private const string Unfenced = "properties: {fencing-enabled: false}";
    private const string Pair = $"nodes: [n1, n2], quorum: {{two-node: true}}, {Switch}";
    private const string Trio = $"nodes: [n1, n2, n3], {Switch}";
    private const string Reckless =
        "nodes: [n1, n2, n3], properties: {no-quorum-policy: ignore, fencing-enabled: false}";

    private const string Shrinking =
        $"{Trio}, quorum: {{auto-tie-breaker: true, last-man-standing: true, last-man-standing-window: 1s}}";

    private const string Dummy = "agent: 'ocf:heartbeat:Dummy'";
    private const string Later = "{at: 4m, heal: all}";
    private const string Dies = "{at: 5s, fail-resource: {id: app, how: die}}";

    public static Dictionary<string, string> All { get; } = new()
    {
        ["lying-disk"] = Text(Trio,
            "{at: 0s, disk: {node: all, how: lose-sync}}, {when: members == all, crash: {node: all, down-for: 1s}}"),
        ["unheard-node"] = Text(Trio,
            "{at: 5s, for: 20s, power-off: n3}, {at: 20s, partition: [[n1, n2], [n3]]}, {at: 90s, standby: n2}"),
        ["unheard-node/storage"] = Text("nodes: [n1, n2, n3], fencing: [{id: port, agent: fence_ifmib}]",
            "{at: 1s, disk: {node: n2, how: replaced, takes: 2s}}, {at: 3500ms, power-off: n2}"),
        ["unheard-device"] = Text($"nodes: [n1, n2, n3], {Pill}", "{at: 20s, power-off: n3}", "prefer: {n1: 100}"),
        ["unmonitored-resource"] = Text(Trio, Dies, "monitor: 0s"),
        ["by-hand"] = "a-replica-that-promoted-itself-does-not-displace-the-primary",
        ["left-alone"] = "a-primary-is-recovered-beside-its-unmanaged-user",
        ["unseen-change"] = Text($"{Trio}, constraints: [{{order: app then user}}]",
            $"{Dies}, {{at: 6s, config: {{restart: user}}}}", "monitor: 30s", $"{{id: user, {Dummy}}}"),
        ["out-of-reach"] = Text($"{Trio}, constraints: [{{order: app then user}}]",
            "{at: 5s, for: 10s, partition: [n1, n2, n3]}", more: $"{{id: user, {Dummy}}}"),
        ["lying-fence-device"] = Text(Trio, "{at: 5s, fail-device: {device: pdu, how: lie}}, {at: 6s, kill: n1}"),
        ["lying-agent"] = Text(Trio,
            "{at: 5s, fail-resource: {id: app, action: stop, how: lie}}, {at: 6s, standby: owner(app)}"),
        ["replicated-state-lost/pair"] = Text(Pair,
            "{at: 1s, power-off: n1}, {at: 10s, power-on: n1}, {at: 11s, disk: {node: n2, how: replaced}}"),
        ["founded-anew"] = Text(Trio,
            "{at: 0s, power-off: n3}, {at: 5s, power-off: n1}, {at: 6s, disk: {node: n2, how: reinstalled}}, "
            + "{at: 7s, power-on: n3}"),
        ["replicated-state-lost/majority"] = Text(Trio,
            "{at: 3s, power-off: n1}, {at: 10s, config: {disable: app}}, {at: 15s, power-off: [n2, n3]}, "
            + "{at: 16s, disk: {node: [n2, n3], how: replaced}}, {at: 20s, power-on: n1}, {at: 40s, standby: n2}"),
        ["unseen-node"] = Text($"{Trio}, properties: {{startup-fencing: false}}",
            "{at: 5s, kill: n1}, {at: 5s, crash: {node: [n2, n3], down-for: 1s}}, {at: 60s, heal: all}"),
        ["lost-nodes-serve"] = Text(Trio,
            "{at: 5s, power-off: [n2, n3]}, {at: 15s, recover: n1}, {at: 30s, partition: [n1, [n2, n3]]}, "
            + "{at: 31s, power-on: all}, " + Later),
        ["lying-disk/rollback-before-quorum"] = Text($"{Trio}, quorum: {{wait-for-all: true}}",
            "{at: 0s, power-off: n1}, {at: 3s, disk: {node: n2, how: snapshot}}, {at: 5s, kill: n3}, "
            + "{at: 10s, disk: {node: n2, how: rolled-back}}, {at: 60s, heal: all}",
            workload: "{id: w, kind: quorum-members, clients: 6, keys: 4, think: 300ms, until: 20s}"),
        ["lying-disk/newcomer-below-level-4"] = Text($"{Trio}, quorum: {{wait-for-all: true}}",
            "{at: 0s, crash: {node: n3, down-for: 20s, boots-in: 1s}}, {at: 10s, disk: {node: n1, how: snapshot}}, "
            + "{at: 20s, disk: {node: n1, how: rolled-back, takes: 1s}}",
            workload: "{id: w, kind: quorum-members, clients: 24, keys: 12, until: 35s}")
            + "\nprotocol-levels: {from: 3}",
        ["lying-disk/rollback"] = Text(Trio,
            "{at: 3s, power-off: n3}, {at: 10s, disk: {node: n2, how: snapshot}}, {at: 12s, config: {disable: app}}, "
            + "{at: 15s, power-off: n1}, {at: 15s, disk: {node: n2, how: rolled-back}}, {at: 16s, power-on: n3}, "
            + "{at: 40s, standby: n2}"),
        ["replicated-state-lost/winners"] = Text($"nodes: [n1, n2], quorum: {{auto-tie-breaker: true}}, {Switch}",
            "{at: 3s, power-off: n2}, {at: 10s, config: {disable: app}}, {at: 15s, disk: {node: n1, how: replaced}}, "
            + "{at: 20s, power-on: n2}, {at: 40s, standby: n2}"),
        ["founded-anew/beside-winner"] = Text(Shrinking,
            "{at: 0s, power-off: n3}, {at: 30s, partition: [n1, [n2, n3]]}, {at: 40s, power-on: all}, "
            + "{at: 50s, disk: {node: n2, how: reinstalled}}, " + Later),
        ["survivor-given-up/views"] = Text($"nodes: [n1, n2], quorum: {{auto-tie-breaker: true}}, {Switch}",
            "{at: 5s, power-off: n2}, {at: 15s, power-off: n1}, {at: 16s, power-on: n2}, {at: 50s, recover: n2}, "
            + Later),
        ["zones-not-stored"] = Text(
            $"nodes: {{n1: {{zone: a}}, n2: {{zone: a}}, n3: {{zone: a}}, n4: {{zone: b}}, n5: {{zone: c}}}}, {Switch}",
            "{at: 0s, power-off: [n4, n5]}, {at: 30s, power-on: all}"),
        ["quorum-moved"] = Text(Shrinking,
            "{at: 5s, power-off: n3}, {at: 15s, power-off: n2}, {at: 25s, power-off: n1}, "
            + "{at: 26s, power-on: [n2, n3]}"),
        ["definition-lost"] = Text(Trio,
            "{at: 3s, for: 20s, maintenance-mode: true}, {at: 7s, for: 12s, reconfigure: {remove: app}}, "
            + "{at: 10s, leave: n1}",
            app: "prefer: {n1: 100}", more: $"{{id: web, {Dummy}, prefer: {{n2: 100}}}}"),
        ["removed-publisher"] = Text($"nodes: [n1, n2, n3, n4], {Switch}",
            "{at: 8s, reconfigure: {without: [n1]}}, {at: 20s, kill: {node: n2, down-for: 100ms}}",
            workload: "{id: w, kind: cluster-topics, clients: 12, think: 200ms, until: 40s}"),
        ["votes-in-transition/proposal"] = Text(Trio, "{at: 5s, reconfigure: {votes: [2, 1, 1]}}",
            workload: "{id: w, kind: voters, clients: 6, keys: 3, think: 20ms, from: 4s, until: 9s}"),
        ["detached-node"] = Text($"nodes: [n1, n2, n3], {Pill}",
            "{at: 5s, for: 10s, maintenance: n1}, {at: 8s, leave: n1}, {at: 20s, power-off: n1}",
            app: "prefer: {n1: 100}"),
        ["frozen-node/ticket"] = TicketBugTests.Text("{at: 10s, for: 90s, pause: n1}"),
        ["slow-lease-clock"] = TicketBugTests.Text("{at: 10s, for: 90s, suspend: n1}"),
        ["departed-holder"] = "a-move-does-not-wait-for-a-node-that-was-let-go",
        ["failed-stop/ticket"] = TicketBugTests.Text(
            "{at: 9s, fail-resource: {id: app, action: stop}}, {at: 10s, fail-witness: {how: cut, from: n1}}"),
        ["founded-anew/removed"] = "a-single-node-on-a-new-disk-keeps-its-former-peer-out",
        ["state-not-current/unfenced"] = "a-pair-without-fencing-promotes-nothing-on-one-node",
        ["no-store-left"] = "an-existing-cluster-that-loses-every-disk-is-not-founded-again",
        ["empty-disks/former-votes"] = "a-majority-waits-for-a-last-winner-that-lost-its-disk",
        ["split-pair"] = Text($"nodes: [n1, n2], quorum: {{two-node: true}}, {Unfenced}",
            "{at: 5s, for: 20s, partition: halves}", app: "clone: {}"),
        ["founded-anew/level"] = "a-majority-on-new-disks-founds-a-cluster-at-its-own-level",
        ["surplus-copy"] = "a-lost-node-that-is-wiped-behind-a-split-keeps-its-service",
        ["surplus-copy/unseen"] = Text($"{Trio}, properties: {{startup-fencing: false}}",
            "{at: 5s, kill: n1}, {at: 5s, crash: {node: [n2, n3], down-for: 1s}}", app: "prefer: {n1: 100}"),
        ["diverged-histories"] = "an-operator-ends-the-dispute-of-two-recoveries",
        ["diverged-histories/fenced"] = "a-rolled-back-member-is-fenced-after-a-recovery",
        ["state-not-current/score"] = "the-last-node-of-an-unfenced-pair-promotes-after-a-confirmation",
        ["state-not-current/unseen"] = Text(
            $"nodes: [n1, n2], quorum: {{two-node: true, wait-for-all: false}}, {Switch}, "
            + "properties: {startup-fencing: false}",
            "{at: 5s, power-off: all}, {at: 10s, power-on: n2}",
            more: "{id: db, agent: 'ocf:heartbeat:pgsql', clone: {promotable: true}}"),
        ["replicated-state-lost/change"] = Text(Pair,
            "{at: 3s, power-off: n2}, {at: 20s, edit: resource update app port=1}, {at: 25s, power-off: n1}, "
            + "{at: 25s, disk: {node: n1, how: replaced}}, {at: 26s, power-off: n1}, {at: 30s, power-on: n2}, "
            + "{at: 60s, fence-confirm: {node: n1, without-quorum: true}}", app: "prefer: {n2: 100}"),
        ["fencing-unavailable/heuristic"] = Text(
            "nodes: {n1: {votes: 3}, n2: {}, n3: {}}, fencing-topology: {all: [[ping, pdu]]}, "
            + "fencing: [{id: ping, agent: fence_heuristics_ping}, {id: pdu, agent: 'sim:power-switch'}]",
            "{at: 10s, unplug: n1}", app: "prefer: {n2: 100}"),
        ["fence-loop-allowed"] = "a-slow-node-is-fenced-again-without-a-fence-loop-window",
        ["unconfirmed-fencing"] = Text(
            "nodes: [n1, n2, n3], properties: {fencing-timeout: 2s, dc-deadtime: 1ms}, "
            + "fencing: [{id: pdu, agent: 'sim:power-switch', fails: 40%}]",
            "{at: 0s, disk: {node: n3, how: full}}, {at: 0s, restart: n3}"),
        ["failed-stop/storage"] = "a-node-whose-stop-hangs-gets-its-storage-after-a-repair",
        ["open-election/replaying"] = "a-dry-run-does-not-know-which-standby-finishes-its-replay-first",
        ["open-election"] = "a-dry-run-does-not-know-the-winner-of-an-election",
        ["quorum-ignored"] = Text(Reckless, "{at: 0s, power-off: [n1, n2]}, " + Later),
        ["unfenced-pair"] = Text($"nodes: [n1, n2], quorum: {{two-node: true}}, {Unfenced}",
            "{at: 5s, for: 20s, partition: halves}",
            workload: "{id: w, kind: dlm-locks, clients: 3, keys: 1, think: 1s, until: 11s}"),
        ["frozen-node"] = Text($"nodes: [n1, n2, n3], {Unfenced}", "{at: 5s, for: 15s, pause: n1}",
            workload: "{id: w, kind: dlm-locks, clients: 6, keys: 1, think: 300ms, until: 25s}"),
        ["no-decider"] = Text(Trio, "{at: 5s, power-off: [n1, n2]}",
            workload: "{id: w, kind: transactions, clients: 6, think: 5ms, from: 4s, until: 6s}"),
        ["client-of-degraded-node"] = Text(Trio, "{at: 5s, disk: {node: all, how: stall}}",
            workload: "{id: w, kind: barrier-parties, clients: 6, keys: 1, think: 100ms, from: 4s, until: 6s}"),
        ["asynchronous-lag"] = Text(Pair, "{at: 10s, power-off: primary(db)}",
            more: "{id: db, agent: 'ocf:heartbeat:pgsql', params: {rep_mode: async}, monitor: 2s, "
                + "clone: {promotable: true}}"),
        ["forced-promotion"] = "an-operator-forces-an-outdated-copy",
        ["replicated-state-lost"] = Text(Pair,
            "{at: 3s, power-off: n2}, {at: 20s, config: {disable: app}}, {at: 25s, disk: {node: n1, how: replaced}}, "
            + "{at: 30s, power-on: n2}"),
        ["survivor-given-up"] = Text(Pair,
            "{at: 10s, power-off: n2}, {at: 40s, power-off: n1}, {at: 41s, power-on: n2}, "
            + "{at: 60s, fence-confirm: {node: n1, without-quorum: true}}",
            more: "{id: db, agent: 'ocf:heartbeat:pgsql', params: {rep_mode: sync}, monitor: 2s, "
                + "clone: {promotable: true}}"),
        ["survivor-given-up/commands"] = Text(Pair + ", constraints: [{ticket: app needs site}]",
            "{at: 3s, for: 27s, grant: {ticket: site}}, {at: 10s, power-off: n2}, {at: 40s, power-off: n1}, "
            + "{at: 41s, power-on: n2}, {at: 60s, fence-confirm: {node: n1, without-quorum: true}}"),
        ["quorum-ignored/commands"] = Text(Reckless,
            "{at: 5s, power-off: n3}, {at: 20s, config: {disable: app}}, {at: 25s, power-off: [n1, n2]}, "
            + "{at: 26s, power-on: n3}, {at: 45s, every: 5s, times: 4, kill: {node: n3, down-for: 1s}}, " + Later),
        ["weighed-placement/primary"] = "a-database-on-a-remote-node-is-promoted-by-its-own-score",
        ["stale-decision"] = Text($"nodes: [n1, n2, n3], {Unfenced}",
            "{at: 3s, standby: all}, {at: 5s, disk: {node: n1, how: slow, takes: 400ms}}, {at: 6s, unstandby: n1}, "
            + "{at: 6s..8s, for: 15s, suspend: n1}, {at: 14s, config: {disable: app}}"),
        ["survivor-given-up/majority"] = Text(Trio,
            "{at: 3s, power-off: n1}, {at: 15s, power-off: [n2, n3]}, {at: 16s, power-on: n1}, "
            + "{at: 50s, recover: n1}, " + Later,
            more: "{id: db, agent: 'ocf:heartbeat:pgsql', params: {rep_mode: sync}, clone: {promotable: true}}"),
        ["survivor-given-up/log"] = Text(Trio,
            "{at: 3s, power-off: n1}, {at: 10s, config: {disable: app}}, {at: 15s, power-off: [n2, n3]}, "
            + "{at: 16s, power-on: n1}, {at: 50s, recover: n1}, " + Later),
        ["survivor-given-up/promotion-ban"] = Text(Trio,
            "{at: 3s, power-off: n1}, {at: 10s, for: 3m, attribute: {node: n2, name: promotion-ban/db}}, "
            + "{at: 15s, power-off: [n2, n3]}, {at: 16s, power-on: n1}, {at: 50s, recover: n1}, " + Later,
            more: "{id: db, agent: 'ocf:pacemaker:Stateful', clone: {promotable: true}}"),
        ["before-level-3/numbering"] = Text(Pair,
            "{at: 3s, every: 4s, times: 6, disk: {node: all, how: replaced, takes: 2s}}, {at: 1m, upgrade: all}",
            workload: "{id: w, kind: quorum-members, clients: 8, keys: 8, think: exp(500ms), until: 30s}")
            + "\nprotocol-levels: {from: 2}",
        ["before-level-3/reboot"] = Text(
            $"{Pair}, constraints: [{{location: app if not_defined ready, score: -INFINITY}}]",
            "{at: 3s, attribute: {node: n2, name: ready, value: '1', until-boot: true}}, "
            + "{at: 6s, disk: {node: n2, how: slow, takes: 100ms}}, {at: 8s, crash: {node: all, down-for: 1s}}, "
            + "{at: 1m, upgrade: all}") + "\nprotocol-levels: {from: 2, to: 3}",
        ["before-level-3/recovery"] = Text(Trio,
            "{at: 5s, power-off: [n2, n3]}, {at: 10s, upgrade: n1}, {at: 11s, kill: {node: n1, down-for: 1s}}, "
            + "{at: 40s, recover: n1}, " + Later)
            + "\nprotocol-levels: {from: 2, to: 3}",
        ["empty-disks/founder"] = Text(Trio,
            "{at: 0s, power-off: n3}, {when: quorate(n2), kill: {node: n2, down-for: 1s}}")
            + "\nprotocol-levels: {from: 2, to: 6}",
        ["fencing-unavailable/doubt"] = "an-operator-confirms-a-node-whose-watchdog-is-in-doubt",
        ["fencing-unavailable/never-attached"] = Text(
            "nodes: {n1: {}, n2: {}, n3: {}, x1: {remote: true}}, "
            + "fencing: [{id: dog, agent: fence_watchdog, timeout: 12s}]",
            "{at: 0s, power-off: [n2, n3]}, {at: 10s, power-on: n2}, {when: up(n2), power-off: x1}"),
        ["command-in-doubt/stop"] = Text(
            "nodes: [n1, n2], quorum: {two-node: true}, properties: {fencing-enabled: false}",
            "{at: 5s, for: 10s, standby: n2}, {at: 10s, crash: {node: n1, down-for: 20s}}, " + Later,
            app: "clone: {}"),
        ["removed-primary"] = "a-group-starts-afresh-when-its-only-primary-node-is-removed",
        ["lossy-member"] = "a-status-lags-behind-beside-a-lossy-member",
        ["unclear-core"] = Text(Trio, "{at: 5s, link: {from: all, loss: 99%}}"),
        ["missed-change"] = Text($"nodes: [n1, n2, n3, n4], {Switch}",
            "{at: 5s, reconfigure: {without: [n4]}}, {when: change(n1) == 1, power-off: all}, "
            + "{after: 1s, power-on: [n2, n3]}"),
        ["missed-change/votes"] = Text($"nodes: {{n1: {{votes: 2}}, n2: {{}}, n3: {{}}}}, {Switch}",
            "{at: 5s, reconfigure: {votes: [1, 1, 1]}}, {when: change(n1) == 1, power-off: all}, "
            + "{after: 1s, power-on: [n2, n3]}"),
        ["missed-change/removal"] = "a-member-that-restarts-needs-proof-of-a-removal",
        ["empty-disks/never-joined"] = Text(Trio, "{at: 0s, for: 10s, power-off: n3}, {at: 5s, power-off: n1}"),
        ["pill-not-registered"] = Text("nodes: [n1, n2, n3], " + Pill, "{at: 0s, power-off: n3}"),
        ["primary-in-doubt"] = Text(Trio,
            "{at: 5s, power-off: n3}, {at: 10s, disk: {node: n1, how: replaced}}, " + Later,
            workload: "{id: w, kind: quorum-members, clients: 6, keys: 1, think: 5s, until: 40s}"),
        ["inherited-rule"] = "groups-regain-their-quorum-after-random-faults",
        ["waits-for-all"] = Text(Pair, "{at: 0s, power-off: n2}"),
        ["waits-for-all/missed-change"] = Text($"{Trio}, quorum: {{wait-for-all: true}}",
            "{at: 5s, reconfigure: {quorum: {}}}, {when: change(n1) == 1, power-off: all}, "
            + "{after: 1s, power-on: [n2, n3]}"),
        ["empty-disks"] = Text(Trio, "{at: 5s, power-off: n1}, {at: 20s, disk: {node: n3, how: replaced}}"),
        ["empty-disks/recovered-elsewhere"] = Text(Trio,
            "{at: 0s, disk: {node: n2, how: misdirect}}, {at: 1s, power-off: n2}, "
            + "{at: 1s, disk: {node: n1, how: replaced}}"),
        ["fencing-unavailable"] = Text(Trio,
            "{at: 5s, fail-device: {device: pdu, how: error}}, {at: 6s, power-off: owner(app)}"),
        ["fencing-disabled"] = Text($"nodes: [n1, n2, n3], {Unfenced}", "{at: 5s, kill: owner(app)}"),
        ["state-not-current"] = Text(Pair,
            "{at: 5s, id: away, restart: {node: n2, down-for: 10s}}, "
            + "{when: done(away) and members == all, power-off: n1}"),
        ["awaits-cleanup"] = Text(Trio, Dies, app: "monitor: 1s, on-fail: {monitor: stop}"),
        ["failed-stop"] = "what-depends-on-a-resource-that-cannot-stop-stays-stopped",
        ["unnoticed-death"] = Text(Trio, Dies, app: "monitor: 0s"),
        ["broken-agent"] = Text(Trio,
            "{at: 4s, fail-resource: {id: app, action: monitor, how: lie, rc: 0}}, " + Dies),
        ["frozen-by-ticket"] = Text(
            $"{Trio}, constraints: [{{ticket: app needs site, loss-policy: freeze}}, {{order: app then web}}]",
            "{at: 3s, for: 5s, grant: {ticket: site, node: n1}}, {at: 10s, fail-resource: {id: web, how: die}}",
            more: $"{{id: web, {Dummy}, monitor: 1s}}"),
        ["shutdown-lock"] = Text($"{Trio}, properties: {{shutdown-lock: true}}", "{at: 5s, leave: owner(app)}"),
        ["command-in-doubt"] = Text(Pair,
            "{at: 3s, for: 17s, standby: n2}, {at: 8s, power-off: n2}, {at: 25s, disk: {node: n1, how: replaced}}, "
            + "{at: 30s, power-on: n2}", app: "clone: {clone-max: 2}"),
        ["waits-in-place"] = Text(
            $"nodes: {{n1: {{utilization: {{cpu: 1}}}}}}, {Switch}, properties: {{placement-strategy: utilization}}, "
            + "constraints: [{order: idle then web}]",
            "{at: 5s, heal: all}",
            more: $"{{id: web, {Dummy}, utilization: {{cpu: 1}}, meta: {{priority: 10}}}}, "
                + $"{{id: idle, {Dummy}, meta: {{target-role: Stopped}}}}, "
                + $"{{id: ip, {Dummy}, utilization: {{cpu: 1}}, clone: {{globally-unique: true, clone-max: 1}}}}"),
        ["unevaluated-rule"] = Text(
            $"{Trio}, constraints: [{{location: app if date-spec weeks=1-53, score: -INFINITY}}]",
            "{at: 5s, heal: all}"),
        ["switchover-without-stop"] = "a-switchover-waits-for-no-stop",
        ["command-in-doubt/ban"] = Text(
            Pair, "{at: 3s, standby: n2}, {at: 5s, ban: {resource: app, node: n1, lifetime: 1h}}"),
        ["not-admitted"] = "a-primary-follows-its-address-off-an-unadmitted-node",
        ["not-admitted/dry-run"] = "a-dry-run-cannot-know-when-a-node-is-admitted",
        ["lossy-link"] = "a-loss-of-a-quarter-may-be-seen-too-late",
        ["degraded-member"] = "the-end-of-a-healed-link-may-still-lose-its-quorum",
        ["fenced-once-more"] = "a-broken-live-migration-leaves-one-copy",
        ["degraded-member/stop"] = "the-end-of-a-healed-link-may-still-lose-its-quorum",
        ["waits-for-all/restart"] = "a-restarted-node-waits-for-a-stalled-disk-without-quorum",
        ["missed-change/stop"] = Text($"nodes: [n1, n2, n3, n4], {Switch}",
            "{at: 20s, reconfigure: {votes: [2, 1, 1, 1]}}, {at: 20100ms, kill: [n3, n4]}"),
        ["weighed-placement"] = Text($"{Trio}, constraints: [{{colocation: web with app, score: -100}}]",
            "{at: 0s, for: 20s, standby: [n2, n3]}", more: $"{{id: web, {Dummy}}}"),
    };

    public static string NameOf(string key) => key.Split('/')[0];

    public static Scenario Of(string name, string root) => All[name].Contains('\n')
        ? ScenarioTexts.Read(All[name])
        : ScenarioTexts.File(Directory
            .GetFiles(Path.Combine(root, "scenarios"), $"{All[name]}.yaml", SearchOption.AllDirectories).Single());

    /// <param name="app">Options of the resource that every cluster here has.</param>
    /// <param name="more">Further resources.</param>
    public static string Text(
        string cluster, string steps, string app = "monitor: 5s", string more = "", string workload = "") => $$"""
        ocf: 1
        name: exempt
        limit: 10m
        cluster: { {{cluster}}, resources: [{id: app, {{Dummy}}, {{app}} }, {{more}}]}
        {{(workload == "" ? "" : $"workload: [{workload}]")}}
        steps: [{{steps}}]
        expect: {sometimes: [{id: runs, that: active(app) > 0}]}
        """;
}
