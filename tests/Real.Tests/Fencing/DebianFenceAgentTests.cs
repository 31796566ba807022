using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>
/// Debian's own fence agents, unmodified, switch a machine through management boards, a power switch
/// and a network switch, all on the loopback. They need the packages that <c>./test</c> installs. With
/// <c>OCF_FIGURES=1</c> each device is also measured for the simulator.
/// </summary>
[Needs(Need.FenceAgents)]
[Slow]
public sealed class DebianFenceAgentTests : IDisposable
{
    private static readonly IPAddress Address = IPAddress.Loopback;

    private readonly TemporaryFolder _folder = new();
    private readonly ChildRunner _children = new();
    private readonly int _port = FreePort.Take();
    private Process? _switch;

    public void Dispose()
    {
        _switch?.Kill(entireProcessTree: true);
        _switch?.Dispose();
        _children.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Fence_ipmilan_switches_a_management_board()
    {
        var power = StartBoard();
        var device = Device(
            "fence_ipmilan", "alice", ("username", "ocf"), ("password", "secret"), ("lanplus", "1"), ("cipher", "3"));
        await AssertSwitches(device, () => File.ReadAllText(power).Trim() == "1");
        var wrong = device with { Parameters = [.. device.Parameters, new("password", "wrong")] };
        Assert.Equal(PowerOutcome.Failed, (await Ask(wrong, PowerAction.Status)).Outcome);
    }

    [Fact]
    public async Task Fence_dummy_switches_a_file_and_fails_when_told_to()
    {
        var power = _folder.At("power");
        File.WriteAllText(power, "on");
        var device = Device("fence_dummy", "alice") with { Parameters = [new("status_file", power)] };
        await AssertSwitches(device, () => File.ReadAllText(power) == "on");
        var broken = device with { Parameters = [new("type", "fail"), new("power_timeout", "1")] };
        Assert.Equal(PowerOutcome.Failed, (await Ask(broken, PowerAction.Off)).Outcome);
    }

    [Fact]
    [Needs(Need.Namespaces, Need.NetworkTools)]
    public async Task Fence_kdump_confirms_a_node_whose_crash_kernel_reports()
    {
        var agent = _folder.Script("fence_kdump", $"""
            exec unshare --net --pid --fork --kill-child sh -c 'ip link set lo up
                /usr/libexec/fence-agents/fence_kdump_send -i 1 {Address} > /dev/null &
                /usr/sbin/fence_kdump'
            """);
        var device = Device(agent, "") with { Parameters = [new("nodename", $"{Address}"), new("ACTION", "wrong")] };
        var reply = await Ask(device, PowerAction.Off);
        Assert.Equal((PowerOutcome.Off, true, ""), (reply.Outcome, reply.IsStateless, reply.Reason));
    }

    [Fact]
    public async Task The_reason_of_a_failure_is_what_the_agent_misses_and_not_its_hint_at_the_usage()
    {
        var reply = await Ask(Device("fence_ipmilan", "alice") with { Parameters = [] }, PowerAction.Off);
        Assert.Contains("You have to enter fence address", reply.Reason);
    }

    [Fact]
    public async Task Fence_apc_snmp_switches_an_outlet()
    {
        var outlet = StartPowerSwitch();
        var device = Device(
            "fence_apc_snmp", "2", ("community", "private"), ("snmp_version", "2c"));
        await AssertSwitches(device, () => File.ReadAllText(outlet).Trim() == "1");
    }

    [Fact]
    public async Task Fence_redfish_switches_a_system()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=board", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow, DateTimeOffset.UtcNow.AddDays(1));
        File.WriteAllLines(_folder.At("pem"), [key.ExportPkcs8PrivateKeyPem(), certificate.ExportCertificatePem()]);
        File.WriteAllText(_folder.At("power"), "On");
        Start("/usr/bin/python3", Beside.Me("redfish.py"), $"{_port}", _folder.At("pem"), _folder.At("power"));
        var device = Device(
            "fence_redfish", "alice", ("username", "ocf"), ("password", "secret"), ("ssl_insecure", "1"));
        await AssertSwitches(device, () => File.ReadAllText(_folder.At("power")) == "On");
        var wrong = device with { Parameters = [.. device.Parameters, new("password", "wrong")] };
        Assert.Equal(PowerOutcome.Failed, (await Ask(wrong, PowerAction.Off)).Outcome);
    }

    /// <summary>The switch is a network namespace with an SNMP agent, and its port is a real interface.</summary>
    [Fact]
    [Needs(Need.Namespaces, Need.NetworkTools)]
    public async Task Fence_ifmib_shuts_the_port_of_a_network_switch()
    {
        File.WriteAllText(_folder.At("snmpd.conf"), "rwcommunity private\n");
        Start("unshare", "--net", "--mount", _folder.Script("switch", $"""
            mount -t sysfs sysfs /sys
            ip link add port1 type veth peer name alice
            for link in lo port1 alice; do ip link set $link up; done
            exec snmpd -f -Lf {_folder.At("log")} -C -c {_folder.At("snmpd.conf")} udp:{Address}:{_port}
            """));
        var agent = _folder.Script("fence_ifmib", $"exec nsenter --net --target {_switch?.Id} /usr/sbin/fence_ifmib");
        await AssertSwitches(
            Device(agent, "port1", ("community", "private"), ("snmp_version", "2c")) with
            {
                Cuts = FencingScope.Network,
            },
            () => File.ReadAllText($"/proc/{_switch?.Id}/root/sys/class/net/alice/carrier") == "1\n");
    }

    private async Task AssertSwitches(FencingDevice device, Func<bool> isOn)
    {
        await Polling.UntilAsync(
            async () => (await Ask(device, PowerAction.Check)).Outcome == PowerOutcome.On, "the device has started");
        Assert.Equal(PowerOutcome.Off, (await Ask(device, PowerAction.Off)).Outcome);
        Assert.False(isOn());
        Assert.Equal(PowerOutcome.Off, (await Ask(device, PowerAction.Status)).Outcome);
        Assert.Equal(PowerOutcome.On, (await Ask(device, PowerAction.On)).Outcome);
        Assert.True(isOn());
        if (Environment.GetEnvironmentVariable("OCF_FIGURES") == "1") await MeasureAsync(device);
    }

    private async Task MeasureAsync(FencingDevice device)
    {
        var parameters = string.Join(", ", device.Parameters.Select(each => $"{each.Key}: \"{each.Value}\""));
        await File.WriteAllTextAsync(_folder.At("cluster.yaml"), $$$"""
            name: measured
            key-file: key
            nodes: {alice: {address: 127.0.0.1}}
            fencing: [{id: device, agent: {{{Path.GetFileName(device.Agent)}}}, params: { {{{parameters}}} }}]
            """);
        var agents = Path.GetDirectoryName(Path.Combine(FenceRunner.DefaultFolder, device.Agent)) ?? "";
        using var run = await OcfProgram.RunAsync(
            600, "fence", "device", "measure", "device", "--node", "alice", "--times", "10", "--fence-agents", agents,
            "--config", _folder.At("cluster.yaml"),
            "--to", Beside.Me("../../../src/Config/ClusterFile/measured-devices.yaml"));
        Assert.True(await run.EndAsync(0) == 0, $"{run}");
    }

    /// <summary>The simulator of OpenIPMI; gives back the file with the state of the power.</summary>
    private string StartBoard()
    {
        var power = _folder.At("power");
        File.WriteAllText(power, "1");
        var chassis = _folder.Script(
            "chassis", $"case \"$1 $2\" in get*) echo power:$(cat {power});; 'set power') echo $3 > {power};; esac");
        Start(Beside.Me("board.sh"), _folder.Path, $"{_port}", chassis);
        return power;
    }

    /// <summary>
    /// An SNMP agent with the objects of a rack power switch (PowerNet-MIB); gives back its second outlet.
    /// </summary>
    private string StartPowerSwitch()
    {
        for (var i = 1; i <= 2; i++) File.WriteAllText(_folder.At($"outlet{i}"), "1");
        const string root = ".1.3.6.1.4.1.318.1.1.12.3";
        var mib = _folder.Script("outlets", $$"""
            objects=$(for each in 3.1.1.4 5.1.1.2 5.1.1.4; do echo {{root}}.$each.1 {{root}}.$each.2; done | xargs)
            wanted=$2
            if [ "$1" = -s ]; then echo "$4" > {{_folder.At("outlet")}}${2##*.}; exit; fi
            if [ "$1" = -n ]; then
                wanted=$(for each in $objects $2; do echo $each; done | sort -Vu | grep -Fx -A1 -- "$2" | sed -n 2p)
            fi
            case " $objects " in *" $wanted "*) ;; *) exit;; esac
            echo $wanted
            case $wanted in
                *.5.1.1.2.*) echo string; echo outlet${wanted##*.};;
                *) echo integer; cat {{_folder.At("outlet")}}${wanted##*.};;
            esac
            """);
        File.WriteAllText(_folder.At("snmpd.conf"), $"""
            rwcommunity private
            sysobjectid .1.3.6.1.4.1.318.1.3.4.5
            pass {root} {mib}

            """);
        Start(
            "snmpd", "-f", "-Lf", _folder.At("log"), "-C", "-c", _folder.At("snmpd.conf"), "-I", "-smux", "-p",
            _folder.At("pid"), $"udp:{Address}:{_port}");
        return _folder.At("outlet2");
    }

    private void Start(string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["SNMP_PERSISTENT_DIR"] = _folder.At("state");
        Directory.CreateDirectory(_folder.At("state"));
        _switch = Process.Start(start);
    }

    private FencingDevice Device(string agent, string plug, params (string Key, string Value)[] parameters) => new(
        0, "device", agent, NodeSet.Of(new NodeId(0)),
        [
            new("ip", $"{Address}"), new("ipport", $"{_port}"), new("pcmk_host_map", $"alice:{plug}"),
            .. parameters.Select(each => KeyValuePair.Create(each.Key, each.Value)),
        ],
        TimeSpan.FromSeconds(30), [TimeSpan.Zero]);

    private async Task<PowerReply> Ask(FencingDevice device, PowerAction action)
    {
        var cluster = new ClusterConfiguration(
            "c", [new NodeConfiguration("alice")], new QuorumOptions(), TimingOptions.Default,
            ClusterProperties.Default, [device], []);
        var answered = new TaskCompletionSource<PowerReply>(TaskCreationOptions.RunContinuationsAsynchronously);
        var runner = new FenceRunner(default, cluster, _children, (_, reply) => answered.SetResult(reply));
        runner.Ask(0, new PowerCall(1, device, new NodeId(0), action, device.Timeout));
        return await answered.Task.WaitAsync(TimeSpan.FromSeconds(60));
    }
}
