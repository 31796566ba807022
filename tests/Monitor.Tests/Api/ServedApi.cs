using System.Net;
using Ocf.Monitor;

namespace Ocf.Tests;

/// <summary>The routes on a free port, with a snapshot and a clock that the test controls.</summary>
public abstract class ServedApi : IAsyncLifetime
{
    private protected static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);

    private readonly StringWriter _log = new();
    private HttpServer? _server;

    private protected FakeObserver Observer { get; } = new(Samples.Snapshot());

    private protected ManualTimers Time { get; } = new();

    private protected HttpClient Client { get; } = new() { Timeout = Limit };

    public async ValueTask InitializeAsync()
    {
        var routes = new Routes();
        HealthRoutes.Map(routes, Observer);
        routes.Map("/status", new StatusRoute(Observer).ServeAsync);
        routes.Map("/events", new EventsRoute(Observer, Time).ServeAsync, RouteKind.Stream);
        var limits = new HttpLimits { RequestTimeout = Limit, ResponseTimeout = Limit };
        _server = await HttpServer.StartAsync(new(new(IPAddress.Loopback, 0)) { Limits = limits }, routes, _log);
        Client.BaseAddress = _server.Address;
    }

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        if (_server is not null) await _server.DisposeAsync();
        Assert.Empty(_log.ToString());
    }

    private protected async Task<int> CodeAsync(string route, string method = "GET")
    {
        using var response = await Client.SendAsync(new(new HttpMethod(method), route));
        return (int)response.StatusCode;
    }
}
