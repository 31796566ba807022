using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.Time.Testing;
using Ocf.Alerts;
using Ocf.Configuration;
using Ocf.Monitor;
using Ocf.Monitoring;

namespace Ocf.Tests;

/// <summary>The alerts of node1 with real agents, a hand-made feed, and a clock that the test advances.</summary>
internal sealed class AlertBench : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ocf-alerts-").FullName;
    private readonly Lines _log = new();

    public AlertBench() => Delivery = Start();

    public FakeObserver Observer { get; set; } = new(Samples.Snapshot());

    public FakeTimeProvider Time { get; } = new(Samples.Now);

    public AlertDelivery Delivery { get; private set; }

    public string Log => string.Join('\n', _log.All);

    public string At(string name) => Path.Combine(_folder, name);

    /// <summary>An alert for all kinds, whose recipient is the file <paramref name="id"/>.</summary>
    public AlertTarget Target(string id, string script, params string[] parameters)
    {
        Executable.Write(At($"{id}.sh"), script.StartsWith("#!") ? script : $"#!/bin/sh\n{script}");
        return new AlertTarget(
            id, 1, At($"{id}.sh"), At(id), Enum.GetValues<AlertKind>(), [], TimeSpan.FromSeconds(30),
            AlertOptions.Default.TimestampFormat, ["TZ=UTC", .. parameters]);
    }

    public Task AssignAsync(params AlertTarget[] targets) =>
        Delivery.AssignAsync(new AlertsAssigned("sample", "node1", 0, IsRemote: false, targets));

    public void Add(params ChangeKind[] kinds) => Array.ForEach(kinds, kind => Observer.Add(Samples.Change(kind)));

    public AlertDelivery Start() => Delivery = new AlertDelivery(Observer, _folder, null, Time, _log);

    /// <summary>Waits until the alert has had so many calls in this run, and returns what its recipient got.</summary>
    public async Task<string[]> ReceivedAsync(string id, int calls)
    {
        await UntilAsync(() => Delivery.Counts.Any(each => each.Alert == id && each.Delivered + each.Failed >= calls));
        return Read(id);
    }

    public string[] Read(string name) => File.Exists(At(name)) ? File.ReadAllLines(At(name)) : [];

    public async Task UntilAsync(Func<bool> condition)
    {
        for (var watch = Stopwatch.StartNew(); !condition(); await Task.Delay(20))
            Assert.True(watch.Elapsed.TotalMinutes < 3, $"timed out after:\n{Log}{Delivery.Failure.Exception}");
    }

    /// <summary>The time passes until hanging agents are killed.</summary>
    public async Task StopAsync()
    {
        for (var stopped = Delivery.DisposeAsync().AsTask(); !stopped.IsCompleted; await Task.Delay(20))
            Time.Advance(TimeSpan.FromSeconds(5));
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        Directory.Delete(_folder, recursive: true);
    }

    private sealed class Lines : StringWriter
    {
        public ConcurrentQueue<string?> All { get; } = [];

        public override void WriteLine(string? value) => All.Enqueue(value);
    }
}
