using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>What agents are told beyond their parameters.</summary>
public sealed class AgentEnvironmentTests
{
    private static readonly AgentInvocation Monitor =
        new(new AgentName("heartbeat", "redis"), "db", "monitor", TimeSpan.FromSeconds(30));

    [Fact]
    public void The_commands_come_before_those_of_the_system()
    {
        var told = ToldTo(Monitor);
        Assert.Contains("HA_SBIN_DIR=/commands", told);
        Assert.Contains(told, line => line.StartsWith("PATH=/commands:/usr/"));
    }

    [Fact]
    public void A_probe_has_no_interval()
    {
        Assert.Contains("OCF_RESKEY_CRM_meta_interval=0", ToldTo(Monitor));
        Assert.Contains(
            "OCF_RESKEY_CRM_meta_interval=10000", ToldTo(Monitor with { Interval = TimeSpan.FromSeconds(10) }));
    }

    [Fact]
    public void An_instance_of_a_promotable_clone_knows_that_it_is_one() => Assert.Equal(
        """
        clone=0
        clone_max=3
        clone_node_max=1
        notify=true
        promotable=true
        promoted_max=1
        promoted_node_max=1
        master_max=1
        master_node_max=1
        """,
        Added(Monitor with { InClone = new CloneOptions(3, 1, false, false) { Notifies = true } }));

    [Fact]
    public void A_notification_names_the_peers_by_what_they_are_and_by_what_happens() => Assert.Equal(
        """
        name=notify
        notify_type=pre
        notify_operation=promote
        notify_all_uname=n1 n2 n3
        notify_start_resource=
        notify_start_uname=
        notify_stop_resource=
        notify_stop_uname=
        notify_promote_resource=db
        notify_promote_uname=n2
        notify_demote_resource=
        notify_demote_uname=
        notify_active_resource=db db
        notify_active_uname=n1 n2
        notify_inactive_resource=db
        notify_inactive_uname=n3
        notify_promoted_resource=db
        notify_promoted_uname=n1
        notify_master_resource=db
        notify_master_uname=n1
        notify_unpromoted_resource=db
        notify_unpromoted_uname=n2
        notify_slave_resource=db
        notify_slave_uname=n2
        """.Replace("=\n", "= \n"),
        Added(Monitor with
        {
            Action = "notify",
            Notification = new AgentNotification(IsBefore: true, "promote",
            [
                new("db", "n1", IsActive: true, IsPromoted: true, IsSubject: false),
                new("db", "n2", IsActive: true, IsPromoted: false, IsSubject: true),
                new("db", "n3", IsActive: false, IsPromoted: false, IsSubject: false),
            ]),
        }));

    [Fact]
    public void An_action_is_told_of_the_peers_but_is_no_notification()
    {
        NotifiedInstance primary = new("db", "n2", IsActive: true, IsPromoted: true, IsSubject: false);
        var told = Added(Monitor with { Action = "start", Notification = new(IsBefore: true, "start", [primary]) });
        Assert.Contains("notify_master_uname=n2", told);
        Assert.DoesNotContain("notify_type", told);
    }

    private static List<string> ToldTo(AgentInvocation call) =>
        new AgentEnvironment("/usr/lib/ocf", "n1", "/commands").Build(call);

    private static string Added(AgentInvocation call) => string.Join(
        '\n', ToldTo(call).Except(ToldTo(Monitor)).Select(line => line.Replace("OCF_RESKEY_CRM_meta_", "")));
}
