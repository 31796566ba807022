namespace Ocf.Tests;

[Slow]
public sealed class AlertTests : ChangingCluster
{
    [Fact]
    public async Task An_applied_alert_is_sent_by_one_of_two_monitors_even_when_the_node_dies()
    {
        var text = Text("a", "web");
        await StartAsync("a", text);
        Folder.Script("alert", "echo $CRM_alert_node_sequence $CRM_alert_task $CRM_alert_desc >> $CRM_alert_recipient");
        text += $"alerts: [{{id: log, path: {Folder.At("alert")}, recipients: [{Folder.At("sent")}]}}]\n";
        await File.WriteAllTextAsync(Folder.At("next"), text);
        Assert.Contains("+ alerts.log.recipients.1: (a secret)", await RunAsync("config", "apply", Folder.At("next")));
        await UntilStatusSaysAsync("a delivers no alerts: no monitor");

        using var first = StartMonitor();
        await first.UntilLoggedAsync("the next number is 1");
        using var second = StartMonitor();
        await second.UntilLoggedAsync("another monitor delivers");
        Assert.Equal("log#1: the agent succeeded\n", await RunAsync("alert", "test"));
        Assert.DoesNotContain("no monitor", await RunAsync("status"));

        await RunAsync("resource", "disable", "web");
        await Polling.UntilAsync(() => Sent().Any(line => line.EndsWith(" stop ok")), "the stop is reported");
        await RunAsync("node", "standby");
        await Polling.UntilAsync(() => Sent().Any(line => line.EndsWith(" health:warning")), "the health is reported");
        Nodes["a"].Kill();
        await Polling.UntilAsync(() => Sent()[^1].EndsWith(" unresponsive"), "the death is reported");
        var numbers = Sent().Select(line => int.Parse(line.Split(' ')[0])).Order().ToList();
        Assert.Equal(Enumerable.Range(0, numbers.Count), numbers);
    }

    private string[] Sent() => File.ReadAllLines(Folder.At("sent"));

    private OcfProgram StartMonitor() => new(
        $"{OcfProgram.Managed}-monitor", new DirectoryInfo("/"), "--socket", Socket, "--listen", "127.0.0.1:0",
        "--state-dir", Folder.At(Path.GetRandomFileName()));
}
