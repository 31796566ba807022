using System.Diagnostics;
using System.Net.Sockets;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;

namespace Ocf.Tests;

/// <summary>
/// Members of a group that are killed, are stopped or never read cost the others no message, on three real
/// nodes. With <c>OCF_FIGURES=1</c> the delays of the others are measured in a lab, for
/// <c>artifacts/reports/sick-clients.md</c>.
/// </summary>
[Slow]
public sealed class DegradedClientTests : ChangingCluster
{
    private const int Rate = 2000;

    private static readonly bool IsMeasured = Environment.GetEnvironmentVariable("OCF_FIGURES") == "1";

    /// <summary>Of a message. The socket of a member holds up to 8 MiB.</summary>
    private static readonly int Length = IsMeasured ? 1024 : 20 << 10;

    private readonly List<(string Name, TimeSpan Half, TimeSpan Most)> _phases = [];

    [Fact]
    public async Task The_others_hear_every_message()
    {
        // A busy test machine must not change the view, which would part the two that are healthy.
        var text = Text("a b c", "web") + "timing: {token: 10s}\n";
        if (IsMeasured) (Lab, text) = (new NodeNamespaces(), NodeNamespaces.Readdress(text));
        await StartAsync("a b c", text);
        using OcfProgram killed = Member("a"), stopped = Member("b");
        await using var sender = await new Cluster(Folder.At("b.sock")).JoinAsync("g");
        await using var hearer = await new Cluster(Folder.At("c.sock")).JoinAsync("g");
        await UntilGroupHasAsync(4);
        await PhaseAsync("to warm up", 5);
        await PhaseAsync("all read", 20);
        killed.Kill();
        await PhaseAsync("a member is killed with SIGKILL", 20);
        await UntilGroupHasAsync(3);
        Signals.Send("STOP", $"{stopped.Id}");
        await PhaseAsync("a member is stopped with SIGSTOP", 60);
        stopped.Kill();
        await UntilGroupHasAsync(2);
        using var deaf = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await deaf.ConnectAsync(new UnixDomainSocketEndPoint(Folder.At("b.sock")));
        await deaf.SendAsync(ClientFrames.Encode(new ClientAsk(1, new JoinGroup("g", "", IsMember: true))));
        await UntilGroupHasAsync(3);
        await PhaseAsync("a member never reads", 40);
        if (IsMeasured) Report();

        // Each phase sends more than the socket of a degraded member holds.
        async Task PhaseAsync(string name, int seconds)
        {
            var count = IsMeasured ? seconds * Rate : 500;
            var hearing = Task.WhenAll(ReceiveAsync(sender, count), ReceiveAsync(hearer, count));
            await Task.Factory.StartNew(() => Send(sender, count), TaskCreationOptions.LongRunning);
            TimeSpan[] delays = [.. (await hearing.WaitAsync(TimeSpan.FromMinutes(2))).SelectMany(all => all).Order()];
            _phases.Add(($"{name}, for {seconds} s", delays[delays.Length / 2], delays[delays.Length * 99 / 100]));
        }
    }

    private static void Send(Group sender, int count)
    {
        var start = Stopwatch.GetTimestamp();
        for (var sent = 0; sent < count; sent++)
        {
            while (sent > Stopwatch.GetElapsedTime(start).TotalSeconds * Rate) Thread.Sleep(1);
            _ = sender.SendAsync($"{sent} {Stopwatch.GetTimestamp()} ".PadRight(Length, '.'));
        }
    }

    private static async Task<List<TimeSpan>> ReceiveAsync(Group member, int count)
    {
        var delays = new List<TimeSpan>(count);
        await foreach (var message in member.ReadAsync().OfType<GroupMessage>().Take(count).ConfigureAwait(false))
        {
            var words = message.Text.Split(' ');
            Assert.Equal(delays.Count, int.Parse(words[0]));
            delays.Add(Stopwatch.GetElapsedTime(long.Parse(words[1])));
        }

        return delays;
    }

    /// <summary>What it prints is thrown away, so that this process does not have to keep it.</summary>
    private OcfProgram Member(string node) => new(
        "/bin/sh", new DirectoryInfo(Folder.Path), "-c", "exec \"$0\" group join g --socket $1.sock > /dev/null",
        OcfProgram.Tested, node);

    private async Task UntilGroupHasAsync(int members)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        while ((await new Cluster(Socket).ListGroupsAsync(timeout.Token)).GetValueOrDefault("g") != members)
            await Task.Delay(20, timeout.Token);
    }

    private void Report()
    {
        var before = _phases[1].Most;
        File.WriteAllLines(
            ReportFiles.Output("sick-clients.md"),
            [
                "# What a failed member of a group costs the others", "",
                $"Written by `DegradedClientTests` with `OCF_FIGURES=1`: three nodes on {Environment.ProcessorCount} "
                + "processors, each in a network namespace of",
                $"its own. One member sends {Rate} messages of 1 KiB a second. The delays are those of this member and "
                + "of one on",
                "another node. Both received every message. The members that hang are on the node of the sender.", "",
                "| phase | p50 | p99 | times the first p99 |", "|---|--:|--:|--:|",
                .. from phase in _phases.Skip(1)
                   select $"| {phase.Name} | {phase.Half.TotalMicroseconds:0} us | "
                       + $"{phase.Most.TotalMicroseconds:0} us | {phase.Most / before:F2} |",
            ]);
        Assert.All(_phases.Skip(1), phase => Assert.InRange(phase.Most, TimeSpan.Zero, 2 * before));
    }
}
