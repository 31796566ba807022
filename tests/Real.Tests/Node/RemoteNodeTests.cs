namespace Ocf.Tests;

/// <summary>An administrator of a cluster with a remote node and a globally unique clone.</summary>
[Slow]
public sealed class RemoteNodeTests : ChangingCluster
{
    /// <summary>Another one than that of the tests that run at the same time.</summary>
    [Fact]
    public async Task A_remote_node_takes_up_a_new_configuration_and_runs_the_instances_of_a_clone()
    {
        var text = Text("a edge", "web").Replace("edge: {", "edge: {remote: true, ");
        (await OcfProgram.RunAsync(90, "node", "keygen", Folder.At("key"))).Dispose();
        Folder.Script("fence/fence_test", "exit 0");
        await StartNodeAsync("a", text);
        await StartNodeAsync("edge", text);
        await UntilStatusSaysAsync("RemoteOnline: [ edge ]");
        text = await ReplaceKeyAsync(text); // Refused if the remote node has not heard of the new key.
        const string Clone = """
              - id: ip
                agent: "ocf:test:still"
                params: {state: "ip${instance}"}
                clone: {globally-unique: true, clone-node-max: 2}

            """;
        await File.WriteAllTextAsync(Folder.At("a/next.yaml"), text + Clone);
        await RunAsync("config", "apply", Folder.At("a/next.yaml"));
        await UntilStatusSaysAsync("RemoteOnline: [ edge ]");
        await RunAsync("resource", "ban", "ip", "a");
        await UntilStatusSaysAsync("* ip-0\t(ocf:test:still):\t Started edge");
        await UntilStatusSaysAsync("* ip-1\t(ocf:test:still):\t Started edge");
        Assert.True(File.Exists(Folder.At("edge/running-ip1")));
        using var refused = await OcfProgram.RunAsync(90, "state", "get", "x", "--socket", Folder.At("edge.sock"));
        Assert.Contains("ask on a member", refused.Error);
        await LeaveAsync("edge");
        await UntilStatusSaysAsync("RemoteOFFLINE: [ edge ]");
        Assert.False(File.Exists(Folder.At("edge/running-ip1")));
    }
}
