using System.Collections.Concurrent;
using Ocf.Monitor;
using Ocf.Monitoring;

namespace Ocf.Tests;

/// <summary>A subagent in this process, and the lines that it logs.</summary>
internal sealed class RunningSubagent : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _running;

    public RunningSubagent(string master, IClusterObserver observer, string? state = null, TimeProvider? time = null)
    {
        var address = MasterAddress.Parse(master, isInsecure: false);
        _running = new Subagent(address, observer, state, time ?? TimeProvider.System, new Lines(Log))
            .RunAsync(_stop.Token);
    }

    public ConcurrentQueue<string> Log { get; } = [];

    /// <summary>A change that has just happened.</summary>
    public static Change Recent(ChangeKind kind, string subject = "", string state = "") =>
        Samples.Change(kind, "node2", subject, state) with { At = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() };

    public async Task LoggedAsync(string text)
    {
        for (var polls = 0; !Log.Any(line => line.Contains(text)); polls++)
        {
            Assert.True(polls < 9000 && !_running.IsCompleted, $"no '{text}' in:\n{string.Join('\n', Log)}");
            await Task.Delay(20);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running.WaitAsync(TimeSpan.FromMinutes(3));
    }

    private sealed class Lines(ConcurrentQueue<string> lines) : StringWriter
    {
        public override void WriteLine(string? value) => lines.Enqueue(value ?? "");
    }
}
