using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Ocf.Alerts;
using static Ocf.Monitoring.ChangeKind;

namespace Ocf.Tests;

/// <summary>Pacemaker's sample agents, as Debian ships them.</summary>
[Needs(Need.Pacemaker)]
public sealed class SampleAgentTests : IAsyncDisposable
{
    private readonly AlertBench _bench = new();

    public ValueTask DisposeAsync() => _bench.DisposeAsync();

    [Fact]
    public async Task The_file_agent_prints_every_kind()
    {
        await _bench.AssignAsync(Sample("file") with { TimestampFormat = "%D" });
        _bench.Add(NodeLeft, QuorumLost, NodeSuspected, QuorumGained, NodeUnresponsive);
        _bench.Observer.Add(Samples.Change(FenceConfirmed, subject: "pdu"));
        _bench.Observer.Add(Samples.Change(OperationEnded, "node1", "vip", "ok"));
        _bench.Observer.Add(Samples.Change(AttributeChanged, subject: "site") with { Value = "north" });
        Assert.Equal(
            [
                "01/01/26: Node 'node2' is now 'lost'",
                "01/01/26: Node 'node1' is now 'quorum-lost'",
                "01/01/26: Node 'node1' is now 'quorate'",
                "01/01/26: Node 'node1' is now 'unresponsive'",
                "01/01/26: Fencing Operation off of node2 by node1 for node1 with pdu: OK",
                "01/01/26: Resource operation 'start' for 'vip' on 'node1': ok",
                "01/01/26: Attribute 'site' on node 'node2' was updated to 'north'",
            ],
            await _bench.ReceivedAsync("file", 7));
    }

    [Fact]
    public async Task The_mail_agent_names_the_cluster()
    {
        Executable.Write(_bench.At("bin/sendmail"), $"#!/bin/sh\ncat > {_bench.At("smtp")}");
        var target = Sample("smtp", $"PATH={_bench.At("bin")}:/usr/bin:/bin", "email_sender=ocf@example.com");
        await _bench.AssignAsync(target with { Recipient = "admin@example.com" });
        _bench.Add(QuorumLost);
        Assert.Equal(
            [
                "From: ocf@example.com", "To: admin@example.com", "Return-Path: ocf@example.com",
                "Subject: 12:00:00.000000 sample: Node 'node1' is now 'quorum-lost'",
            ],
            (await _bench.ReceivedAsync("smtp", 1)).Take(4));
    }

    [Fact, Needs(Need.Snmp)]
    public async Task The_snmp_agent_reaches_snmptrapd()
    {
        string address;
        using (var free = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0)))
            address = $"{free.Client.LocalEndPoint}";
        using var receiver = Process.Start(
            "env",
            [
                $"SNMP_PERSISTENT_DIR={_bench.At("state")}", "MIBS=", "/usr/sbin/snmptrapd", "-f", "-C", "-X", "-n",
                "-On", "--authCommunity=log private", "-Lf", _bench.At("traps"), $"udp:{address}",
            ]);
        try
        {
            await _bench.UntilAsync(() => Has("NET-SNMP version"));
            var mibs = $"MIBDIRS=+{Directory.GetDirectories("/usr/lib/erlang/lib", "snmp-*")[0]}/mibs";
            var target = Sample("snmp", mibs, "trap_community=private", "trap_add_hires_timestamp_oid=false");
            await _bench.AssignAsync(target with { Recipient = address });
            _bench.Add(QuorumLost);
            _bench.Observer.Add(Samples.Change(FenceFailed, subject: new string('ä', 200)));
            _bench.Observer.Add(Samples.Change(AttributeChanged, subject: "site", state: "removed"));
            _bench.Observer.Add(Samples.Change(OperationEnded, subject: "vip"));
            await _bench.ReceivedAsync("snmp", 4);
            Assert.DoesNotContain("printed", _bench.Log);
            await _bench.UntilAsync(() => Has("\"quorum-lost\"") && Has("\"off\"") && Has("\"start\""));
        }
        finally
        {
            receiver.Kill();
        }

        bool Has(string text) => _bench.Read("traps").Any(line => line.Contains(text));
    }

    private AlertTarget Sample(string name, params string[] parameters) => _bench.Target(
        name, File.ReadAllText($"/usr/share/pacemaker/alerts/alert_{name}.sh.sample")[..^1], parameters);
}
