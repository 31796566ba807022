using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>What a fence agent is sent. A '|' separates parameters here.</summary>
public sealed class FenceAgentTests
{
    private const string All = "on off reboot status monitor";

    [Theory]
    [InlineData("action=reboot|Action=off|--action=on|OPTION=reboot| action=off")]
    [InlineData("ip=1\naction=reboot|login=a\raction=reboot|help=1|version=true")]
    [InlineData("pcmk_host_argument=Action|pcmk_status_action=REBOOT")]
    [InlineData("pcmk_host_argument=a\naction|pcmk_status_action=\"off\"")]
    [InlineData("pcmk_off_action=zap|pcmk_status_action=zap")]
    public void No_parameter_makes_a_check_switch(string parameters) =>
        Assert.Equal("action=status|disable_timeout=true|nodename=bob|plug=bob", Check(parameters));

    [Fact]
    public void A_value_that_overflows_a_line_sets_no_action() =>
        Assert.Equal(Check(""), Check($"ip={new string('x', 1020)}action=off"));

    [Theory]
    [InlineData("plug=7", "nodename=bob|plug=7")]
    [InlineData("port=7\n", "nodename=bob|port=7")]
    [InlineData("nodename=host", "nodename=host|plug=bob")]
    [InlineData("pcmk_host_map=al:1;BOB:2,3", "nodename=bob|plug=2,3")]
    [InlineData("pcmk_host_map=al=1\tbob=a:b=c ;\n", "nodename=bob|plug=a:b=c")]
    [InlineData(@"pcmk_host_map=bob:my\ vm\;2 al:1", "nodename=bob|plug=my vm;2")]
    [InlineData("pcmk_host_map=al:1;bob:2|port=1", "nodename=bob|plug=2")]
    [InlineData("pcmk_host_map=bob:2|pcmk_host_argument=key", "nodename=bob|key=2")]
    [InlineData("pcmk_host_map=bob:2|pcmk_host_argument=nodename", "nodename=2")]
    [InlineData("pcmk_host_argument=none|plug=7", "plug=7|nodename=bob")]
    public void The_target_is_named_as_configured(string parameters, string expected) =>
        Assert.Equal($"action=status|{expected}", Check(parameters).Replace("|disable_timeout=true", ""));

    [Theory]
    [InlineData("disable-timeout=false", "")]
    [InlineData("power_timeout=3", "")]
    [InlineData("login_timeout=3", "|power_timeout=60")]
    public void A_configured_limit_stands(string parameter, string added) =>
        Assert.Equal($"action=status|{parameter}{added}|nodename=bob|plug=bob", Check(parameter));

    [Theory]
    [InlineData("fence_x", All, "", "off status on")]
    [InlineData("fence_x", "", "", "off status on")]
    [InlineData("fence_kdump", "off monitor", "", "off")]
    [InlineData("fence_rcd_serial", "reboot monitor", "", "reboot")]
    [InlineData("fence_sbd", All, "", "reboot")]
    [InlineData("fence_aws_vpc_net", All, "", "off status")]
    [InlineData("fence_azure_arm", All, "network-fencing=on", "off status")]
    [InlineData("fence_x", All, "pcmk_reboot_action=off", "off status")]
    [InlineData("fence_x", All, "pcmk_reboot_action=diag", "diag")]
    [InlineData("fence_x", All, "pcmk_off_action=reboot", "reboot")]
    [InlineData("fence_x", All, "pcmk_off_action=metadata", "off status on")]
    [InlineData("fence_x", "", "pcmk_status_action=metadata", "off on")]
    [InlineData("fence_x", "", "pcmk_off_action=a|pcmk_status_action=b|pcmk_on_action=c", "a b c")]
    [InlineData("fence_heuristics_ping", "on off reboot", "", "refused")]
    public void A_reboot_uses_what_the_agent_can_do(string agent, string actions, string parameters, string expected) =>
        Assert.Equal(expected, Reboot(actions, Device(agent, parameters)));

    [Theory]
    [InlineData("pcmk_reboot_action=reboot", "off off status status on on")]
    [InlineData("pcmk_off_action=reboot", "refused")]
    public void Two_power_supplies_do_not_reboot_each_by_itself(string parameters, string expected) => Assert.Equal(
        expected, Reboot(All, Device("fence_x", parameters), Device("fence_x", parameters) with { Id = "other" }));

    /// <returns>The actions that the agents got until the fencing was confirmed.</returns>
    private static string Reboot(string actions, params FencingDevice[] devices)
    {
        var level = new FencingLevel(new NodeId(1), devices);
        var cluster = TestConfiguration.Of(3, new QuorumOptions()) with { Fencing = devices, Topology = [level] };
        var view = TestViews.View(1, 0, 2);
        var node = new ComponentBench(new Fencer(default, cluster), default).Deliver(new Started(1, []))
            .Deliver(new Ocf.Nodes.QuorumDecided(view, true))
            .Deliver(new FenceExecute(view.Id, 1, level.Target, 1, level.Id, 1));
        var abilities = new FenceAbilities(actions.Split(' ', StringSplitOptions.RemoveEmptyEntries), []);
        var sent = new List<string>();
        while (node.Take<PowerCall>() is { Length: > 0 } calls)
            foreach (var call in calls)
            {
                var (action, isStateless, forbidsOn, refusal) = new FenceAgent(call.Device, abilities).StepFor(call);
                if (refusal is not null) return "refused";
                sent.Add(action);
                var reply = new PowerReply(call.Id, PowerOutcome.Off, "");
                node.Deliver(reply with { IsStateless = isStateless, ForbidsOn = forbidsOn });
            }

        Assert.Equal(FenceOutcome.Confirmed, Assert.Single(node.Take<FenceExecuted>()).Outcome);
        return string.Join(' ', sent);
    }

    private static string Check(string parameters)
    {
        var device = Device("fence_x", parameters);
        var agent = new FenceAgent(device, FenceAbilities.Unknown);
        var step = agent.StepFor(new PowerCall(1, device, default, PowerAction.Check, device.Timeout));
        return agent.InputFor(step.Action, "bob").TrimEnd('\n').Replace('\n', '|');
    }

    private static FencingDevice Device(string agent, string parameters) => new(
        0, "device", agent, NodeSet.FirstNodes(2),
        [
            .. from text in parameters.Split('|', StringSplitOptions.RemoveEmptyEntries)
               let pair = text.Split('=', 2)
               select KeyValuePair.Create(pair[0], pair[1]),
        ],
        TimeSpan.FromMinutes(1), []) { Reboots = true };
}
