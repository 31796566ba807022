using System.Diagnostics;
using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary><c>ocf export</c> gives files that Pacemaker accepts, and that import to the same cluster.</summary>
public sealed class ExportCommandTests : IDisposable
{
    private const string Head = "name: t\nkey-file: k\nnodes: {a: {address: 10.0.0.1}, b: {address: 10.0.0.2}}\n";

    private readonly string _folder = Directory.CreateTempSubdirectory("ocf-export-").FullName;

    public static TheoryData<string> Imports =>
    [
        .. from folder in new DirectoryInfo(Path.Combine(ProgramRun.Root, "tests/Shared/Vendors")).GetDirectories()
           select $"tests/Shared/Vendors/{folder.Name}/cib.xml tests/Shared/Vendors/{folder.Name}/corosync.conf",
        "samples/pacemaker/drbd-pair.xml samples/pacemaker/drbd-pair.conf",
        "samples/pacemaker/web.xml samples/pacemaker/corosync.conf",
        "samples/pacemaker/instances.xml",
    ];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory, MemberData(nameof(Imports)), Needs(Need.Pacemaker)]
    public async Task An_imported_cluster_returns_as_the_same_text(string files)
    {
        var file = (await ProgramRun.Of(["import", .. files.Split(' ')])).Output;
        var (back, remarks) = await RoundTripAsync(file);
        Assert.Equal(file, back);
        Assert.DoesNotContain("-: warning", remarks);
    }

    [Theory, MemberData(nameof(SampleClusters.Examples), MemberType = typeof(SampleClusters)), Needs(Need.Pacemaker)]
    public async Task A_sample_returns_with_the_same_settings_but_for_its_zones(string example)
    {
        var file = await File.ReadAllTextAsync(Path.Combine(ProgramRun.Root, "samples/clusters", example));
        var (back, remarks) = await RoundTripAsync(file);
        Assert.Equal(Settings(file).Where(each => !remarks.Contains($"{each} is lost")), Settings(back));
        Assert.DoesNotMatch("warning: (?!.*(has no zones|runs only under Ocf))", remarks);

        // An import leaves out the default action of an order.
        static IEnumerable<string> Settings(string text) => SettingList
            .Of(ClusterFileReader.Read(System.Text.Encoding.UTF8.GetBytes(text), "").Value!.Cluster).All
            .Select(each => $"{each.Path}={each.Value}".Replace("start ", "")).Order();
    }

    [Fact, Needs(Need.Pacemaker)]
    public async Task What_the_files_cannot_hold_is_named()
    {
        var (back, remarks) = await RoundTripAsync(await File.ReadAllTextAsync(ImportCaseTests.At("own.yaml")));
        await Verify(remarks + back);
    }

    [Fact, Needs(Need.Pacemaker)]
    public async Task The_environment_of_agents_is_named_as_lost_and_its_values_are_not_written()
    {
        var (_, remarks) = await RoundTripAsync(
            Head + "properties:\n  fencing-enabled: false\n  agent-environment: {PGPASSWORD: sesame}");
        Assert.Contains("PGPASSWORD", remarks);
        Assert.DoesNotContain("sesame", remarks + await File.ReadAllTextAsync($"{_folder}/cib"));
    }

    [Fact]
    public void The_cib_of_a_running_node_keeps_the_action_of_each_device()
    {
        var cluster = ClusterFileReader.Read(File.ReadAllBytes(ImportCaseTests.At("own.yaml")), "").Value!.Cluster;
        var back = Pacemaker.ImportedCluster.Read(("", Pacemaker.CibWriter.Write(cluster)), null).Cluster;
        Assert.Equal([true, false, false, false], back.Fencing.Select(device => device.Reboots));
    }

    [Theory]
    [InlineData("node 1: ash\nprimitive a Dummy ", "cib", "'ocf import' makes one")]
    [InlineData(Head, "sbd", "needs no SBD")]
    [InlineData(Head + "resources: [{id: r, agent: 'ocf:x:y', params: {p: \"\\u0001\"}}]", "cib", "'p' has a control")]
    [InlineData(
        Head + "resources: [{id: r, agent: 'ocf:x:y', params: {p: '${instance}'}, "
        + "clone: {globally-unique: true, promotable: true}}]", "cib", "the instances of r differ")]
    public async Task What_has_no_export_is_refused(string file, string part, string message)
    {
        var run = await ProgramRun.Of(new StringReader(file), "export", "-", "--part", part);
        Assert.NotEqual(ExitCode.Success, run.ExitCode);
        Assert.Empty(run.Output);
        Assert.Contains(message, run.Error);
    }

    private async Task<(string Back, string Remarks)> RoundTripAsync(string file)
    {
        var remarks = await ExportAsync("cib");
        await ExportAsync("corosync");
        if (remarks.Contains("--part sbd")) await ExportAsync("sbd");
        using var check = Process.Start(
            new ProcessStartInfo("crm_verify", ["-V", "-x", $"{_folder}/cib"]) { RedirectStandardError = true })!;
        var faults = await check.StandardError.ReadToEndAsync();
        await check.WaitForExitAsync();
        Assert.True(check.ExitCode == 0, faults);
        var back = await ProgramRun.Of(["import", .. Directory.GetFiles(_folder)]);
        Assert.True(back.ExitCode == ExitCode.Success, back.Error);
        return (back.Output, remarks);

        async Task<string> ExportAsync(string part)
        {
            var run = await ProgramRun.Of(new StringReader(file), "export", "-", "--part", part);
            Assert.True(run.ExitCode == ExitCode.Success, run.Error);
            await File.WriteAllTextAsync($"{_folder}/{part}", run.Output);
            return run.Error;
        }
    }
}
