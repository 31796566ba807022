using System.Formats.Tar;
using System.IO.Compression;

namespace Ocf.Tests;

/// <summary>What a real node shows and logs when things go wrong, and that no secret is among it.</summary>
[Slow]
public sealed class EvidenceTests : ChangingCluster
{
    [Fact]
    public async Task A_failure_leaves_evidence_and_advice_but_no_secret()
    {
        File.WriteAllText(Folder.At("secret"), "sesame-file\n");
        var text = Text("a", "web").Replace(
            "state: web",
            $"state: web, pin@file: {Folder.At("secret")}, password: sesame-plain, url: \"db://u:sesame-url@h\"");
        await StartAsync("a", text + "# sesame-comment\n");
        Folder.Script("a/ocf/resource.d/test/still", $$"""
            case $1 in
                monitor) [ -e {{Folder.At("a/running-web")}} ] || [ -e {{Folder.At("up")}} ] || exit 7 ;;
                start) echo "$OCF_RESKEY_pin" > {{Folder.At("given")}}
                    echo "ocf-exit-reason:$OCF_RESKEY_pin $OCF_RESKEY_password $OCF_RESKEY_url" >&2
                    [ -e {{Folder.At("fixed")}} ] && touch {{Folder.At("up")}} ;;
            esac
            """);
        await RunAsync("state", "set", "sesame-key", "sesame-value");
        await RunAsync("resource", "disable", "web");
        File.Delete(Folder.At("a/running-web"));
        File.Delete(Folder.At("secret"));
        await RunAsync("resource", "enable", "web", "--no-wait");
        await Nodes["a"].UntilLoggedAsync("error: resource: web has failed: start");
        Assert.Equal("sesame-file\n", File.ReadAllText(Folder.At("given")));
        Assert.DoesNotContain("sesame-file", Nodes["a"].Error);
        await UntilStatusSaysAsync($"pin@file: {Folder.At("secret")} is missing");
        await UntilStatusSaysAsync("after fixing the cause: ocf resource cleanup web\n");
        Assert.Matches("(?s)<last_change time=\"\\w.* last-failure=\"\\w", await RunAsync("status", "-o", "xml"));

        await AssertMonitorServesNoSecretAsync();
        var report = await ReportAsync();
        Assert.All(report.Values, content => Assert.DoesNotContain("sesame", content));
        Assert.Matches("user=\"uid=\\d+ pid=\\d+.*\" command=\"disable web\" outcome=\"done\"", report["audit.txt"]);
        Assert.Matches(@"\(1 failure\) at .* UTC", report["status.txt"]);
        Assert.Contains("web has failed", report["node.log"]);
        Assert.Contains("ocf:test:still", report["cluster.yaml"]);

        File.WriteAllText(Folder.At("secret"), "changed");
        File.WriteAllText(Folder.At("fixed"), "");
        await RunAsync("resource", "cleanup", "web");
        await UntilStartedAsync("web");
        Assert.Equal("changed\n", File.ReadAllText(Folder.At("given")));
    }

    [Fact]
    public async Task A_report_of_all_nodes_has_one_timeline_and_names_the_node_that_it_lacks()
    {
        var text = Text("a b c", "web").Replace("state: web", "state: web, password: sesame-plain");
        await StartAsync("a b", text.Replace("freeze", "freeze, startup-fencing: false"));
        Folder.Script("bin/ocf", $"exec {OcfProgram.Tested} \"$@\"");
        Folder.Script("bin/journalctl", $"cat {Folder.At("journal-a")}");
        Folder.Script("b/journalctl", $"cat {Folder.At("journal-b")}; echo \"$*\"");
        Folder.Script("bin/ssh", $"""
            if [ $1 = c ]; then echo 'ssh: No route to host' >&2; exit 255; fi
            printf 'Welcome'; PATH={Folder.Path}/$1:$PATH OCF_SOCKET={Folder.Path}/$1.sock exec sh -c "$2"
            """);
        File.WriteAllText(Folder.At("journal-a"), "2027-01-01T10:00:01.5+0000 one\n2027-01-01T10:00:03+0000 three\n");
        File.WriteAllText(Folder.At("journal-b"), "2027-01-01T10:00:02+00:00 two sesame-plain\n");
        const string since = "it's $now";
        using var run = new OcfProgram(
            "env", new DirectoryInfo(Folder.Path), $"PATH={Folder.At("bin")}:/usr/bin:/bin", "ocf", "report",
            "all.tar.gz", "--all", "--ssh", "bin/ssh {node}", "--since", since, "--config", "a/cluster.yaml",
            "--socket", Socket);
        Assert.True(await run.EndAsync(240) == 0, $"{run}");
        Assert.Equal("warning: the report lacks node c: ssh: No route to host\n", run.Error);
        var report = Unpack(Folder.At("all.tar.gz"));
        Assert.All(report.Values, content => Assert.DoesNotContain("sesame", content));
        Assert.Contains("missing: node c: ssh: No route to host", report["summary.txt"]);
        Assert.Matches(@"(?s)^a \| \S+ one\nb \| \S+ two \(hidden\)\n.*a \| \S+ three\n", report["timeline.log"]);
        Assert.Contains($"--since={since}\n", report["b/node.log"]);
        Assert.Matches("\"local\": ?\"a\"", report["a/status.json"]);
        Assert.Matches("\"local\": ?\"b\"", report["b/status.json"]);
    }

    [Fact]
    public async Task A_world_readable_password_has_a_warning_until_that_is_fixed()
    {
        var secret = Folder.At("secret");
        File.WriteAllText(secret, "sesame\n");
        File.SetUnixFileMode(secret, UnixFileMode.UserRead | UnixFileMode.OtherRead);
        await StartAsync(
            "a", Text("a", "web").Replace("fence_test", $"fence_test, params: {{password@file: {secret}}}"));
        await UntilStatusSaysAsync($"is world-readable and has the 'password' of pdu: chmod o-r {secret}");
        File.SetUnixFileMode(secret, UnixFileMode.UserRead);
        await Polling.UntilAsync(async () => !(await RunAsync("status")).Contains("chmod"), "the warning ends");
    }

    [Theory]
    [InlineData("pin@file: pin", "'pin@file' must be an absolute path")]
    [InlineData("pin@file: /pin, pin: 1", "'pin' and 'pin@file' are the same parameter")]
    public async Task A_wrong_parameter_file_is_refused(string parameters, string expected)
    {
        File.WriteAllText(Folder.At("next"), Text("a", "web").Replace("state: web", parameters));
        using var check = await OcfProgram.RunAsync(90, "config", "check", Folder.At("next"));
        Assert.Contains(expected, check.Error);
    }

    [Fact, Needs(Need.Root)]
    public async Task Agents_that_the_user_may_not_see_are_an_error_and_no_empty_list()
    {
        var closed = Directory.CreateDirectory(Folder.At("closed"), UnixFileMode.None).FullName;
        using var list = new OcfProgram(
            "setpriv", new DirectoryInfo(Folder.Path), "--bounding-set=-dac_override,-dac_read_search",
            OcfProgram.Tested, "agent", "list", "--agents", closed);
        Assert.Equal(69, await list.EndAsync(90));
        Assert.Contains("is denied", list.Error);
    }

    private async Task AssertMonitorServesNoSecretAsync()
    {
        const string masked = "(a secret) (a secret) $url";
        using var monitor = new OcfProgram("monitor", "--socket", Socket, "--listen", "127.0.0.1:0");
        await Polling.UntilAsync(() => monitor.Output != "" || monitor.HasExited, "the monitor listens");
        using var client = new HttpClient { BaseAddress = new Uri(monitor.Output.Split(' ')[^1]) };
        await Polling.UntilAsync(async () => (await GetAsync("status")).Contains(masked), "the failure is served");
        foreach (var route in new[] { "status", "metrics", "?open=web", "running/web" })
            Assert.DoesNotMatch("sesame|db://|no such route", await GetAsync(route));
        using var limit = new CancellationTokenSource(Polling.Limit);
        using var events = new StreamReader(await client.GetStreamAsync("events?after=0"));
        for (var line = ""; !line.Contains(masked); Assert.DoesNotContain("sesame", line))
            line = Assert.IsType<string>(await events.ReadLineAsync(limit.Token));

        async Task<string> GetAsync(string route) => await (await client.GetAsync(route)).Content.ReadAsStringAsync();
    }

    private async Task<Dictionary<string, string>> ReportAsync()
    {
        var (path, log) = (Folder.At("report.tar.gz"), Folder.At("log"));
        File.WriteAllText(log, Nodes["a"].Error);
        await RunAsync("report", path, "--config", Folder.At("a/cluster.yaml"), "--log", log);
        return Unpack(path);
    }

    private static Dictionary<string, string> Unpack(string path)
    {
        var files = new Dictionary<string, string>();
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(path));
        using var archive = new TarReader(new GZipStream(File.OpenRead(path), CompressionMode.Decompress));
        while (archive.GetNextEntry() is { } entry)
            files[entry.Name.Split('/', 2)[1]] = new StreamReader(entry.DataStream ?? Stream.Null).ReadToEnd();
        return files;
    }
}
