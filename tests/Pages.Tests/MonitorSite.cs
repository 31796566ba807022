using System.Net;
using Microsoft.AspNetCore.Http;
using Ocf.Monitor;

namespace Ocf.Tests;

/// <summary>The live page on the monitor's server, below a path prefix as behind a proxy.</summary>
internal sealed class MonitorSite(Snapshot snapshot) : IAsyncDisposable
{
    private const string Prefix = "/ha";

    private readonly CancellationTokenSource _stop = new();
    private Task _work = Task.CompletedTask;
    private HttpServer? _server;

    public FakeObserver Observer { get; } = new(snapshot);

    /// <summary>Answers instead of the monitor.</summary>
    public RequestDelegate? Fault { get; set; }

    public string Address => $"{_server?.Address.GetLeftPart(UriPartial.Authority)}{Prefix}/";

    public async Task<Window> OpenAsync(Browser browser, bool script = true, bool dark = false)
    {
        var (routes, proxy, work) = (new Routes(), new Routes(), new List<Func<CancellationToken, Task>>());
        new LivePage(Observer, TimeProvider.System).AddTo(routes, work);
        proxy.Map($"{Prefix}/*", context =>
            (Fault ?? routes.Find(context.Request.Path.ToString()[Prefix.Length..])?.Handle)?.Invoke(context)
            ?? context.AnswerAsync(404, "no such route"));
        _work = Task.WhenAll(work.Select(run => run(_stop.Token)));
        _server = await HttpServer.StartAsync(new HttpSettings(new(IPAddress.Loopback, 0)), proxy, Console.Error);
        return await browser.Open(Address, script: script, dark: dark);
    }

    public async ValueTask DisposeAsync()
    {
        if (_server is not null) await _server.DisposeAsync();
        await _stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _work);
        _stop.Dispose();
    }
}
