using System.CommandLine;
using System.Diagnostics;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf group bench</c>: how many messages a second a program can send to a group, and how soon it hears its own.
/// </summary>
internal static class GroupBench
{
    private const int Pings = 500;

    /// <summary>Bytes that have been sent and not heard, whatever the window is.</summary>
    private const int MaxUnheard = 4 << 20;

    public static Command Create(Terminal terminal)
    {
        var group = new Argument<string>("GROUP") { Description = "A group that nothing else uses" };
        var size = Number("--size", "BYTES", "Bytes of each message, from 8 on", 1024, least: sizeof(long));
        var seconds = Number("--seconds", "SECONDS", "How long it sends", 5, least: 1);
        var window = Number("--window", "N", "Messages under way. More give a higher rate and longer delays", 4096, 1);
        var csv = new Option<bool>("--csv") { Description = "Print: how, messages a second, p50 and p99 in us" };
        var command = ClientCommand.CreateEndless(
            "bench", "Measure how many messages a second the nodes can carry", [group],
            async (parsed, cluster, stop) =>
            {
                await using var place = await cluster.JoinAsync(parsed.GetRequiredValue(group), "", stop);
                var content = new byte[parsed.GetValue(size)];
                var delays = new List<TimeSpan>();
                using var mayAsk = new SemaphoreSlim(1);
                var hearing = HearAsync(place, delays, mayAsk, stop);
                var start = Stopwatch.GetTimestamp();
                for (var i = 0; i < Pings; i++) await SendAsync(place, content, mayAsk, stop);
                Report("one at a time");
                // The last of these messages gives one place of the window back.
                if (Math.Min(MaxUnheard / content.Length, parsed.GetValue(window)) is > 1 and var unheard)
                    mayAsk.Release(unheard - 1);
                start = Stopwatch.GetTimestamp();
                while (Stopwatch.GetElapsedTime(start).TotalSeconds < parsed.GetValue(seconds))
                    await SendAsync(place, content, mayAsk, stop);
                Report("as fast as it can");
                await place.DisposeAsync();
                await hearing;
                return ExitCode.Success;

                void Report(string how)
                {
                    var (count, half, most) = Take(delays);
                    var rate = (long)(count / Stopwatch.GetElapsedTime(start).TotalSeconds);
                    terminal.Output.WriteLine(
                        parsed.GetValue(csv)
                            ? $"{how},{rate},{half.TotalMicroseconds:0},{most.TotalMicroseconds:0}"
                            : $"{how}: {Words.Number(rate)} messages a second, heard after {Words.Span(half)} (half "
                            + $"of them), {Words.Span(most)} (99 of 100)");
                }
            });
        command.Add(size);
        command.Add(seconds);
        command.Add(window);
        command.Add(csv);
        return command;
    }

    private static Option<int> Number(string name, string unit, string description, int usual, int least)
    {
        var option = new Option<int>(name)
        {
            Description = description, HelpName = unit, DefaultValueFactory = _ => usual,
        };
        option.Validators.Add(result =>
        {
            if (result.GetValueOrDefault<int>() < least) result.AddError($"{name} is at least {least}");
        });
        return option;
    }

    private static async Task SendAsync(
        Group place, byte[] content, SemaphoreSlim mayAsk, CancellationToken stop)
    {
        await mayAsk.WaitAsync(stop);
        var message = content.ToArray();
        BitConverter.TryWriteBytes(message, Stopwatch.GetTimestamp());
        _ = place.SendAsync(message);
    }

    private static async Task HearAsync(
        Group place, List<TimeSpan> delays, SemaphoreSlim mayAsk, CancellationToken stop)
    {
        await foreach (var happened in place.ReadAsync(stop))
        {
            if (happened is not GroupMessage message || message.From != place.Own) continue;
            lock (delays) delays.Add(Stopwatch.GetElapsedTime(BitConverter.ToInt64(message.Content.Span)));
            mayAsk.Release();
        }
    }

    /// <summary>How many messages were heard, and how soon half of them and 99 of 100 were.</summary>
    private static (int Count, TimeSpan Half, TimeSpan Most) Take(List<TimeSpan> delays)
    {
        lock (delays)
        {
            delays.Sort();
            var taken = (delays.Count, delays[delays.Count / 2], delays[delays.Count * 99 / 100]);
            delays.Clear();
            return taken;
        }
    }
}
