namespace Ocf.Tests;

/// <summary>The warnings before a node detaches under the DLM. Its agent is a script without a kernel.</summary>
[Slow]
public sealed class DlmMaintenanceTests : ChangingCluster
{
    [Fact]
    public async Task Maintenance_warns_on_a_node_with_the_DLM_and_so_does_a_leave_under_it()
    {
        Folder.Script("a/ocf/resource.d/pacemaker/controld", "exit 0");
        Folder.Script("b/ocf/resource.d/pacemaker/controld", "[ $1 != monitor ] || exit 7");
        await StartAsync(
            "a b", Text("a b", "web") + "  - {id: dlm, agent: 'ocf:pacemaker:controld', prefer: {a: 100}}\n");
        await UntilStatusSaysAsync("(ocf:pacemaker:controld):\t Started a");
        Assert.DoesNotContain("DLM", await RunAsync("node", "maintenance", "b", "--dry-run"));
        Assert.DoesNotContain("DLM", await RunAsync("node", "leave", "a", "--dry-run"));
        Assert.Contains("DLM on all nodes until a is fenced", await RunAsync("node", "maintenance", "--dry-run"));
        using var maintenance = await OcfProgram.RunAsync(90, "node", "maintenance", "--socket", Socket);
        Assert.Equal(0, await maintenance.EndAsync(1));
        Assert.Contains("use 'systemctl restart ocf' without maintenance", maintenance.Error);
        Assert.Contains("DLM until the fencing of a", await RunAsync("node", "leave", "a", "--dry-run"));
        Assert.Contains("DLM until the fencing of a", await RunAsync("cluster", "stop", "--all", "--dry-run"));
    }
}
