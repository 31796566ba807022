using System.Xml.Linq;
using System.Xml.XPath;
using Ocf.Cli;
using Ocf.Resources;
using Ocf.StandIns;

namespace Ocf.Tests;

/// <summary>The stand-ins for Pacemaker's tools, on a running node.</summary>
[Needs(Need.ResourceAgents)]
[Slow]
public sealed class StandInTests : IDisposable
{
    private const string Compared = """
        crm_attribute -N n1 -n a -G
        crm_attribute -N n1 -n a -G -d none
        crm_attribute -N n1 -n site
        crm_attribute -N n2 -n a -v b
        crm_attribute --node=n2 --name a -l forever -Gq
        crm_attribute -N n2 -n a -l reboot -G
        crm_attribute -N n2 -n a -D
        crm_attribute -N n2 -n a -D
        crm_attribute -N n9 -n a -v b
        crm_attribute -N n1 -n t -l reboot -v rabbit@n1
        crm_attribute -N n1 -n t -t status
        crm_attribute -N n1 -z -n cpu -v 2
        crm_attribute -N n1 -z -n cpu
        crm_attribute --type crm_config --name info -s replication -v n1
        crm_attribute --name info --query
        crm_attribute --name info -D
        crm_attribute --type=crm_config --name=stonith-enabled --query --quiet --default=true
        crm_attribute -N n1 -p -G
        crm_attribute -n
        crm_master --lifetime forever --node n2 --quiet --get-value
        crm_master --lifetime forever --node n2 --quiet --update -1000
        crm_master --node n2 --get-value
        crm_resource --resource db --locate
        crm_resource -r db-clone -W -Q
        crm_resource -r none -W
        crm_resource -r vm -W
        cibadmin -Ql -o resources
        crm_resource -r db --meta --get-parameter notify
        crm_resource -r db -g state
        crm_resource -Q -r vm -z -g cpu
        crm_resource -r vm -z -p cpu -v 4
        crm_resource -Q -r vm -z -g cpu
        crm_resource --resource=vm --utilization --delete-parameter=cpu
        cibadmin -Q --xpath //node_state[@crmd='online']//nvpair[@name='t']
        cibadmin -Q --xpath //op/@name
        cibadmin -Q --xpath //nothing
        cibadmin -Q --xpath //[
        cibadmin --replace -o constraints -X BAN
        cibadmin -C -o constraints -X BAN
        cibadmin -C -o constraints -X BAN
        cibadmin -Q -o constraints
        crm_mon --as-xml
        crm_mon -1X
        crm_mon -1 --include none,nodes
        crm_mon -1 --include none,nodes --node n1
        crm_mon -1 --exclude=all -I nodes --node n2
        crm_mon -1 --include none,nodes --node n9
        crm_mon -1 --output-as=xml --include none,nodes --node n2
        crm_mon -1 -r --output-as=xml
        cibadmin -D -X BAN
        cibadmin -D -X BAN
        cibadmin -Q -o constraints
        """;

    private readonly StandInNode _node = new();

    public void Dispose() => _node.Dispose();

    [Fact, Needs(Need.Pacemaker)]
    public async Task Output_and_exit_codes_are_those_of_the_real_tools_on_a_node_and_on_a_file()
    {
        await _node.StartAsync();
        var (theirs, ours) = (await _node.SaveCibAsync("theirs.xml"), await _node.SaveCibAsync("ours.xml"));
        var differences = new List<string>();
        foreach (var line in Compared.Split('\n'))
        {
            var words = StandInNode.WordsOf(line);
            using var real = new OcfProgram(
                "env", new DirectoryInfo("/"), [$"CIB_file={theirs}", "OCF_RESOURCE_INSTANCE=db", .. words]);
            var expected = Essence(words[0], (await real.EndAsync(120), real.Output.TrimEnd()));
            foreach (var cib in new[] { null, ours })
                if (Essence(words[0], await _node.RunAsync(words, cib)) is var found && found != expected)
                    differences.Add($"{line} on {cib ?? "the node"}:\n{found}\ninstead of\n{expected} {real.Error}");
        }

        Assert.True(differences.Count == 0, string.Join('\n', differences));
    }

    [Fact]
    public async Task Without_quorum_an_agent_reads_its_own_writes_and_changes_nothing_else()
    {
        await _node.StartAsync(hasQuorum: false);
        await ExpectAsync("crm_node -q", 0, "0");
        await ExpectAsync("crm_node -l -p", 0, "n1");
        await ExpectAsync("crm_node -l", 0, "1 n1 member\n2 n2 lost");
        await ExpectAsync("attrd_updater --private --lifetime reboot --name a --update b", 0);
        await ExpectAsync("attrd_updater -n a -QA", 0, "name=\"a\" host=\"n1\" value=\"b\"");
        await ExpectAsync("attrd_updater -n a -D -d 5s", 0);
        // The node has never had the cluster's attributes, so it cannot say that one does not exist.
        await ExpectAsync("attrd_updater -n a -Q", 102);
        await ExpectAsync("crm_attribute -N n1 -n site -G -q", 0, "east");
        await ExpectAsync("crm_attribute -n primary -G", 102);
        await ExpectAsync("crm_attribute -n primary -G -d none", 102);
        await ExpectAsync("crm_master -N n2 -v -1", 113);
        await ExpectAsync("cibadmin -C -o constraints -X BAN", 113);
        await ExpectAsync("cibadmin -Q --xpath //node_state[@expected='down']", 102);
        await ExpectAsync("crmadmin -S n2", 102);
        await ExpectAsync("crm_attribute -t status -N n1 -n terminate -v 1", 113); // No device reaches it.
        await ExpectAsync("attrd_updater -n a/b -v c", 64);
        await ExpectAsync("attrd_updater -n a -v c -d soon", 64);
        await ExpectAsync($"attrd_updater -n a -v {new string('x', 40_000)}", 64);
        await ExpectAsync("cibadmin -C -X <a", 78);
    }

    [Fact]
    public async Task A_write_takes_effect_or_fails_and_an_unsupported_one_shows_in_the_status()
    {
        await _node.StartAsync();
        await ExpectAsync("crm_attribute -n maintenance-mode -v true", 3);
        Assert.Equal(3, (await _node.RunAsync(["cibadmin", "-CX", StandInNode.Ban.Replace("'ne'", "'eq'")])).Code);
        await ExpectAsync("crm_resource -r db -p password -v secret", 3);
        await Shell.ExpectAsync(
            0, "the agent of db called 'crm_resource --resource --set-parameter --parameter-value'",
            $"status --socket {_node.Socket}");

        var (before, after) = (await _node.SaveCibAsync("before.xml"), await _node.SaveCibAsync("after.xml"));
        await _node.RunAsync(StandInNode.WordsOf("cibadmin -M -c -o constraints -X BAN"), after);
        var patch = (await _node.RunAsync($"crm_diff -o {before} -n {after}")).Output;
        Assert.Equal(0, (await _node.RunAsync(["cibadmin", "--patch", "--xml-pipe"], input: patch)).Code);
        Assert.Equal(103, (await _node.RunAsync(["cibadmin", "--patch", "--xml-pipe"], input: patch)).Code);

        await ExpectAsync("crm_attribute -N n2 -n standby -v on", 0);
        await ExpectAsync("crm_attribute -N n2 -n standby -Gq", 0, "on");
        var cluster = new Ocf.Client.Cluster(_node.Socket);
        Assert.True((await cluster.GetStatusAsync()).Nodes[1].IsStandby);
        await ExpectAsync("crm_resource --fail --resource vm", 3);
        await ExpectAsync("crm_resource --fail --resource db", 0);
        await Polling.UntilAsync(
            async () => (await cluster.GetStatusAsync())["db"].Instances is [{ FailCount: 1 }], "the failure counts");
    }

    [Fact]
    public async Task An_action_that_is_under_way_is_a_pending_operation()
    {
        await _node.StartAsync();
        var status = await new Ocf.Client.Cluster(_node.Socket).GetStatusAsync();
        foreach (var (state, operation, read) in ((ResourceState, string, ResourceState)[])
            [
                (ResourceState.Starting, "start", ResourceState.Starting),
                (ResourceState.Promoting, "promote", ResourceState.Started),
                (ResourceState.Started, "", ResourceState.Started),
            ])
        {
            var db = status["db"] with { Instances = [new("n1", state, 0, "")] };
            var cib = XElement.Parse("<cib><configuration><nodes><node uname='n1'/></nodes></configuration></cib>");
            CibStatus.Write(cib, status with { Resources = [db] }, []);
            Assert.Equal(operation, cib.XPathEvaluate(
                "string(//node_state[@uname='n1']//lrm_resource[@id='db']/lrm_rsc_op[@op-status='-1']/@operation)"));
            Assert.Equal(read, Assert.Single(CibStatus.ReadInstances(cib, "db")).State);
        }
    }

    /// <summary>Of a failure the code, and of <c>crm_mon</c> what agents read, in its order.</summary>
    private static string Essence(string tool, (int Code, string Output) result)
    {
        if (result.Code != 0) return $"exit {result.Code}";
        if (tool != "crm_mon" || !result.Output.StartsWith('<')) return result.Output;
        var xml = XDocument.Parse(result.Output);
        var read = (IEnumerable<object>)xml.XPathEvaluate(
            "//current_dc/@with_quorum | //nodes/node/@*[contains('name id online standby is_dc type', name())]"
            + " | //resource[@active='true']//@*[name() != 'target_role'] | //ban/@*");
        return $"{xml.Root?.Name} {string.Join(' ', read)}";
    }

    private async Task ExpectAsync(string line, int code, string output = "") =>
        Assert.Equal((code, output), await _node.RunAsync(line));
}
