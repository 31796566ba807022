using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>A small scenario with a place for what a test is about.</summary>
internal static class Sample
{
    public const string ClusterFile = """
        name: demo
        key-file: /etc/ocf/cluster.key
        nodes:
          alice: {address: 10.0.0.1}
          bob: {address: "fd00::2", port: 6000, votes: 1}
        quorum: {two-node: true}
        timing: {token: 2s, join: 20ms}
        properties:
          no-quorum-policy: freeze
          fencing-timeout: 45s
          startup-fencing: false
          dc-deadtime: 5s
          resource-stickiness: 10
        fencing:
          - id: ipmi
            agent: fence_ipmilan
            targets: [alice]
            timeout: 12s
            delay: {bob: 1500ms}
            params: {ip: 10.0.1.1, username: admin}
          - {id: pdu, agent: fence_apc_snmp, targets: [bob]}
        resources:
          - id: web
            group:
              - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 192.0.2.10, cidr_netmask: 24}, monitor: 3s}
              - id: httpd
                agent: ocf:heartbeat:apache
                start-timeout: 40s
                stop-timeout: 60s
                monitor-timeout: 5s
                meta: {failure-timeout: 1m}
            meta: {migration-threshold: 3, resource-stickiness: INFINITY}
            prefer: {alice: 100}
            avoid: {bob: INFINITY}
          - {id: solo, agent: "ocf:heartbeat:Dummy", monitor: 0s, meta: {target-role: Stopped}}
        """;

    /// <summary>
    /// Nodes alice, bob and carol; resource vip (0), group web of store (1) and httpd (2); steps cut and fix.
    /// </summary>
    public static string Text(
        string expect = "always:\n    - {that: \"true\"}", string steps = "", string cluster = "", string top = "") =>
            $$"""
        ocf: 1
        name: sample
        {{top}}
        cluster:
          nodes: [alice, bob, carol]
          fencing:
            - {id: pdu, agent: "sim:power-switch", targets: all}
          resources:
            - {id: vip, agent: "ocf:heartbeat:Dummy"}
            - {id: web, group: [{id: store, agent: "ocf:heartbeat:Dummy"}, {id: httpd, agent: "ocf:heartbeat:Dummy"}]}
          {{cluster}}
        steps:
          - {at: 30s, id: cut, partition: [[alice], [bob, carol]]}
          - {after: 10s, id: mend, heal: all}
          {{steps}}
        expect:
          {{expect}}
        """;

    public static Scenario Read(string text)
    {
        var result = ScenarioReader.Read(text, "sample.yaml");
        Assert.Equal("", string.Join("\n", result.Diagnostics));
        return result.Value ?? throw new InvalidOperationException("a scenario without a complaint is missing");
    }

    public static Scenario WithClaims(string claims) => Read(Text(expect: claims));

    public static Scenario WithStep(string step) => Read(Text(steps: $"- {step}"));

    public static Verb Verb(string step) => WithStep($"{{after: 1s, {step}}}").Steps[2].Verb;

    public static Condition Condition(string text) =>
        WithClaims($"always: [{{that: \"{text}\"}}]").Expect.Claims[0].That;

    /// <summary>The one error that a text has, without the source line.</summary>
    public static string ErrorOf(string text)
    {
        var result = ScenarioReader.Read(text, "sample.yaml");
        Assert.Null(result.Value);
        return Assert.Single(result.Diagnostics).Message;
    }
}
