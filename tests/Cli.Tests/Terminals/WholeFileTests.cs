using Ocf.Cli;

namespace Ocf.Tests;

public sealed class WholeFileTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-whole-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_folder_given_for_a_trace_is_refused_and_stays_empty()
    {
        var run = await ProgramRun.Of(
            "sim", "run", "scenarios/two-node-split-brain.yaml", "--seed", "1", "--record", $"{_folder}/.");
        Assert.Equal(ExitCode.CannotCreate, run.ExitCode);
        Assert.Empty(_folder.GetFiles());
    }

    [Fact]
    public void A_failed_write_leaves_the_old_file_and_no_other()
    {
        var path = Path.Combine(_folder.FullName, "report");
        File.WriteAllText(path, "old");
        Assert.Throws<CommandFailure>(
            () => AtomicOutputFile.Write(path, _ => throw new IOException("the disk is full")));
        Assert.Equal("old", File.ReadAllText(Assert.Single(_folder.GetFiles()).FullName));
    }
}
