using System.Diagnostics;
using Ocf.Groups;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>The commands that agents call, in the forms in which the agents that exist call them.</summary>
public sealed class AgentCommandsTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly AgentCommands _commands;

    public AgentCommandsTests() => _commands = new AgentCommands(_folder.Path, "n1", ["n1", "n2"]);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("crm_master -l reboot -v 5", "5")]
    [InlineData("crm_master -v 100 -l reboot", "100")]
    [InlineData("crm_master -Q -l reboot -v 7", "7")]
    [InlineData("crm_master -N n1 -l forever -v -1", "-1")]
    [InlineData("crm_attribute --promotion -v 10", "10")]
    [InlineData("crm_attribute -p -v 10", "10")]
    [InlineData("crm_attribute -pdb -v 11", "11")]
    [InlineData("crm_attribute --promotion=db --lifetime=reboot --update=12", "12")]
    [InlineData("attrd_updater -n master-db -v 13 -d 5s", "13")]
    [InlineData("attrd_updater -n master-db -B 14 -d 5s", "14")]
    [InlineData("crm_master -v -INFINITY", "-INFINITY")]
    [InlineData("crm_master -N n2 -v 5", null)]
    public void A_promotion_score_is_where_the_manager_finds_it(string command, string? score)
    {
        var name = AttributeName.PromotionScore("n1", "db");
        var file = Path.Combine(_commands.Home, "attributes", name.Scope, name.Owner, name.Name);
        Assert.Equal((0, ""), Run(command));
        Assert.Equal(score, File.Exists(file) ? File.ReadAllText(file).TrimEnd() : null);
        Run("crm_master -D -l reboot");
        Assert.False(File.Exists(file));
    }

    [Theory]
    [InlineData("crm_master -v 5", "crm_master -G --quiet", "5")]
    [InlineData("crm_master -v 5", "crm_master -N n1 -l reboot -Gq", "5")]
    [InlineData("crm_master -v 5", "crm_master -G", "scope=status  name=master-db value=5")]
    [InlineData("crm_attribute -N n1 -l reboot -n a -v b", "crm_attribute -n a -l reboot -G -q", "b")]
    [InlineData("crm_attribute -N n2 -l forever -n a -v b", "crm_attribute -N n2 -n a -G -q", "b")]
    [InlineData("crm_attribute --node n1 --name a --update b", "crm_attribute -l reboot -n a -G -d none -q", "none")]
    [InlineData(
        "crm_attribute --type crm_config --name db_REPL_INFO -s redis_replication -v n1",
        "crm_attribute --type crm_config --name db_REPL_INFO -s redis_replication --query -q", "n1")]
    [InlineData("attrd_updater -n a -v b -d 5s", "attrd_updater -n a -Q", "name=\"a\" host=\"n1\" value=\"b\"")]
    [InlineData("attrd_updater -n a -U b -N n2", "attrd_updater -n a -QA", "name=\"a\" host=\"n2\" value=\"b\"")]
    [InlineData("crm_resource -r vm -z -p cpu -v 4", "crm_resource -Q -r vm -z -g cpu", "4")]
    [InlineData(
        "crm_resource -r vm -z -p cpu -v 4 && crm_resource --resource=vm --utilization --delete-parameter=cpu",
        "crm_resource -Q -r vm -z -g cpu 2>&1; echo $?", "crm_resource: there is no cpu\n105")]
    [InlineData("true", "crm_node -n", "n1")]
    [InlineData("true", "crm_node -l", "1 n1 member\n2 n2 member")]
    [InlineData("true", "crm_node -i", "1")]
    public void What_one_command_writes_another_reads(string write, string read, string answer)
    {
        Assert.Equal((0, ""), Run(write));
        Assert.Equal((0, answer + "\n"), Run(read));
    }

    [Theory]
    [InlineData("crm_attribute -n a -G -q", 105)]
    [InlineData("attrd_updater -n a -Q", 105)]
    [InlineData("crm_attribute -n ../../etc -v x", 64)]
    [InlineData("crm_attribute -N .. -n a -v x", 64)]
    [InlineData("crm_attribute -n", 64)]
    [InlineData("crm_attribute --colour red", 64)]
    [InlineData("crm_mon -1", 3)]
    [InlineData("crm_resource --locate -r db", 3)]
    [InlineData("crm_resource -r db -p port -v 1", 3)]
    [InlineData("crm_resource -B -N n1", 64)]
    public void What_cannot_be_done_says_so(string command, int code)
    {
        var (exit, output) = Run(command + " 2>&1");
        Assert.Equal(code, exit);
        Assert.StartsWith(command.Split(' ')[0] + ": ", output);
    }

    [Fact]
    public void A_new_process_of_the_node_belongs_to_the_same_boot_until_the_node_leaves()
    {
        Assert.Equal(_commands.Boot, new AgentCommands(_folder.Path, "n1", []).Boot);
        _commands.ForgetBoot();
        Assert.NotEqual(_commands.Boot, new AgentCommands(_folder.Path, "n1", []).Boot);
    }

    [Fact]
    public void A_reader_never_sees_half_a_value()
    {
        var longText = new string('x', 30_000);
        var (code, output) = Run(
            $"crm_attribute -n a -v {new string('y', 30_000)}; " +
            $"(i=0; while [ $i -lt 30 ]; do crm_attribute -n a -v {longText}; i=$((i + 1)); done) & " +
            "i=0; while [ $i -lt 30 ]; do crm_attribute -n a -G -q | wc -c; i=$((i + 1)); done | sort -u; wait");
        Assert.Equal((0, "30001\n"), (code, output));
    }

    private (int Code, string Output) Run(string command)
    {
        var start = new ProcessStartInfo("/bin/sh", ["-c", command]) { RedirectStandardOutput = true };
        start.Environment["PATH"] = $"{_commands.Folder}:{start.Environment["PATH"]}";
        start.Environment["OCF_RESOURCE_INSTANCE"] = "db";
        using var process = Process.Start(start) ?? throw new InvalidOperationException("no shell");
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return (process.ExitCode, output);
    }
}
