using Ocf.Real;

namespace Ocf.Tests;

/// <summary>The folder of the commands that agents call.</summary>
public sealed class AgentCommandsTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_new_process_of_the_node_belongs_to_the_same_boot_until_the_node_leaves()
    {
        var first = new AgentCommands(_folder.Path, "n1");
        Assert.Equal(first.Boot, new AgentCommands(_folder.Path, "n1").Boot);
        first.ResetBootId();
        Assert.NotEqual(first.Boot, new AgentCommands(_folder.Path, "n1").Boot);
    }

    [Fact]
    public void The_links_follow_a_program_that_has_moved()
    {
        Directory.CreateDirectory(_folder.At("sbin"));
        var link = File.CreateSymbolicLink(_folder.At("sbin/cibadmin"), _folder.At("gone")).FullName;
        _ = new AgentCommands(_folder.Path, "n1");
        Assert.Equal(OcfProgram.Managed, new FileInfo(link).LinkTarget);
    }

    [Fact]
    public async Task Linking_can_be_repeated_and_replaces_no_other_program()
    {
        await Shell.ExpectAsync(0, "now run", $"agent link {_folder.At("tools")}");
        await Shell.ExpectAsync(0, "now run", $"agent link {_folder.At("tools")}");
        await File.WriteAllTextAsync(_folder.At("crm_mon"), "");
        await Shell.ExpectAsync(108, "crm_mon exists", $"agent link {_folder.Path}");
        Assert.False(Path.Exists(_folder.At("cibadmin")));
    }
}
