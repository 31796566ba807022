using System.Net;
using Ocf.Monitor;

namespace Ocf.Tests;

public sealed class HttpServerTests : IDisposable
{
    private static readonly TimeSpan Long = TimeSpan.FromMinutes(10), Short = TimeSpan.FromMilliseconds(1);
    private static readonly HttpLimits Untimed = new() { RequestTimeout = Long, ResponseTimeout = Long };

    private readonly List<RawRequest> _requests = [];
    private readonly Routes _routes = new();
    private readonly StringWriter _log = new();

    [Theory]
    [InlineData("GET / HTTP/1.1\nHost: LocalHost:80\n\n", 200)]
    [InlineData("HEAD / HTTP/1.1\nHost: [::1]:9664\n\n", 200)]
    [InlineData("OPTIONS /check/db HTTP/1.0\n\n", 200)]
    [InlineData("GET / HTTP/1.1\nHost: localhost.example.org\n\n", 421)]
    [InlineData("GET / HTTP/1.1\nHost: xn--\n\n", 421)]
    [InlineData("GET /check/../../ocf-monitor.dll HTTP/1.0\n\n", 404)]
    [InlineData("OPTIONS * HTTP/1.0\n\n", 404)]
    [InlineData("DELETE / HTTP/1.0\n\n", 405)]
    [InlineData("GET / HTTP/1.0\nContent-Length: 9999999999\n\n", 413)]
    [InlineData("GET / HTTP/1.1\nHost: localhost\nTransfer-Encoding: chunked\n\n", 413)]
    [InlineData("GET /%00 HTTP/1.0\n\n", 400)]
    [InlineData("GET / HTTP/1.0\nno colon\n\n", 400)]
    [InlineData("hello\n\n", 400)]
    public async Task A_request_gets_its_code(string request, int code)
    {
        await using var server = await StartAsync(Untimed);
        Assert.Equal(code, await SendAsync(server, request));
        Assert.Empty(_log.ToString());
    }

    [Fact]
    public async Task Oversized_requests_are_refused()
    {
        await using var server = await StartAsync(Untimed);
        Assert.Equal(414, await SendAsync(server, $"GET /{new string('a', 8192)} HTTP/1.0\n\n"));
        Assert.Equal(431, await SendAsync(server, $"GET / HTTP/1.0\nA: {new string('a', 16384)}\n\n"));
        Assert.Equal(431, await SendAsync(server, $"GET / HTTP/1.0\n{string.Concat(Enumerable.Repeat("A: a\n", 65))}"));
        Assert.Equal(200, await SendAsync(server, $"GET / HTTP/1.0\nA: {new string('a', 16000)}\n\n"));
    }

    [Fact]
    public async Task Silent_and_unfinished_requests_are_closed()
    {
        await using var server = await StartAsync(Untimed with { RequestTimeout = Short });
        var codes = await Task.WhenAll(SendAsync(server, ""), SendAsync(server, "GET / HTTP/1.1\nHo"));
        Assert.All(codes, code => Assert.True(code is 0 or 408));
    }

    [Fact]
    public async Task A_response_has_a_deadline()
    {
        _routes.Map("/stuck", context => Task.Delay(Timeout.Infinite, context.RequestAborted));
        await using var server = await StartAsync(Untimed with { ResponseTimeout = Short });
        Assert.Equal(0, await SendAsync(server, "GET /stuck HTTP/1.0\n\n"));
    }

    [Fact]
    public async Task A_health_check_passes_when_every_limit_is_reached()
    {
        foreach (var kind in new[] { RouteKind.Stream, RouteKind.Document })
            _routes.Map($"/{kind}", async context =>
            {
                await context.Response.Body.FlushAsync();
                await Task.Delay(Timeout.Infinite, context.RequestAborted);
            }, kind);
        await using var server = await StartAsync(Untimed);
        foreach (var path in new[] { "/Stream", "/Document" })
            for (var open = 0; open <= 32; open++)
                Assert.Equal(open < 32 ? 200 : 429, await SendAsync(server, $"GET {path} HTTP/1.0\n\n"));
        Assert.Equal(0, await await Task.WhenAny(Enumerable.Range(0, 200).Select(_ => SendAsync(server, ""))));
        Assert.Equal(200, await SendAsync(server, "GET /check/db HTTP/1.0\n\n"));
        Assert.Equal(429, await SendAsync(server, "GET /Stream HTTP/1.0\n\n"));
    }

    [Fact]
    public async Task A_bug_is_logged_and_not_served()
    {
        _routes.Map("/bug", _ => throw new InvalidOperationException("planted"));
        await using var server = await StartAsync(Untimed);
        using var client = new HttpClient { BaseAddress = server.Address, Timeout = Long };
        using var failed = await client.GetAsync("bug");
        Assert.Equal((500, ""), ((int)failed.StatusCode, await failed.Content.ReadAsStringAsync()));
        Assert.Contains("planted", _log.ToString());
        using var next = await client.GetAsync("");
        Assert.StartsWith("default-src 'none';", next.Headers.GetValues("Content-Security-Policy").Single());
    }

    [Fact]
    public async Task A_port_in_use_is_named()
    {
        await using var server = await StartAsync(Untimed);
        var same = new HttpSettings(new(IPAddress.Loopback, server.Address.Port));
        var failure = await Assert.ThrowsAsync<MonitorFailure>(() => HttpServer.StartAsync(same, _routes, _log));
        Assert.StartsWith($"cannot listen on {same.Listen}: Address already in use", failure.Message);
    }

    public void Dispose() => _requests.ForEach(request => request.Dispose());

    private Task<HttpServer> StartAsync(HttpLimits limits)
    {
        _routes.Map("/", context => context.AnswerAsync(200, "page"));
        _routes.Map("/check/*", context => context.AnswerAsync(200, "healthy"), RouteKind.HealthCheck);
        return HttpServer.StartAsync(new HttpSettings(new(IPAddress.Loopback, 0)) { Limits = limits }, _routes, _log);
    }

    private Task<int> SendAsync(HttpServer server, string text)
    {
        _requests.Add(new RawRequest(server, text));
        return _requests[^1].CodeAsync();
    }
}
