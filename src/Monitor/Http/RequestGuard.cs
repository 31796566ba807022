using System.Net;

namespace Ocf.Monitor;

/// <summary>Checks each request's authentication, method and limits, and then passes it to its route.</summary>
internal sealed class RequestGuard(
    HttpSettings settings, Routes routes, ConnectionTable connections, TextWriter log, CancellationToken stopping)
{
    private const string ContentSecurityPolicy =
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
            + "img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private readonly SemaphoreSlim _documentSlots = new(HttpLimits.Documents), _streamSlots = new(HttpLimits.Streams);

    public async Task HandleAsync(HttpContext context)
    {
        var headers = context.Response.Headers;
        headers.ContentSecurityPolicy = ContentSecurityPolicy;
        headers.XContentTypeOptions = "nosniff";
        headers.CacheControl = "no-store";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";
        var route = routes.Find(context.Request.Path.Value ?? "");
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        if (route?.Kind != RouteKind.Stream) deadline.CancelAfter(settings.Limits.ResponseTimeout);
        await using var abort = deadline.Token.Register(context.Abort);
        try
        {
            await DispatchAsync(context, route);
        }
        catch (Exception bug) when (bug is not OperationCanceledException)
        {
            await log.WriteLineAsync($"ocf: internal error in {context.Request.Path}: {bug}");
            throw;
        }
    }

    private Task DispatchAsync(HttpContext context, Route? route)
    {
        var request = context.Request;
        if (settings.Token?.Accepts(request.Headers.Authorization.ToString()) == false)
        {
            context.Response.Headers.WWWAuthenticate = new(["Basic realm=\"ocf\"", "Bearer realm=\"ocf\""]);
            return context.AnswerAsync(
                code: 401, "send the monitor's token, as a bearer token or as any user's password");
        }

        if (settings is { IsLoopback: true, Token: null } && AllowsDnsRebinding(request.Headers.Host.ToString()))
            return context.AnswerAsync(
                code: 421, "without --token-file, the Host header must be localhost or an IP address");
        if (route is null) return context.AnswerAsync(code: 404, "no such route; docs/operate/http.md lists them");
        string[] methods = route.Kind == RouteKind.HealthCheck ? ["GET", "HEAD", "OPTIONS"] : ["GET", "HEAD"];
        context.Response.Headers.Allow = string.Join(", ", methods);
        if (!methods.Contains(request.Method))
            return context.AnswerAsync(code: 405, "the monitor is read-only; use GET");
        if (request.ContentLength > 0 || request.Headers.TransferEncoding.Count > 0)
            return context.AnswerAsync(code: 413, "a request may have no body");
        if (route.Kind == RouteKind.HealthCheck) return route.Handle(context);
        return HandleWithinLimitAsync(context, route, route.Kind == RouteKind.Stream ? _streamSlots : _documentSlots);
    }

    /// <summary>
    /// Whether the Host header allows DNS rebinding, in which a web site points its own name at loopback and then reads
    /// the monitor through a visitor's browser.
    /// </summary>
    private static bool AllowsDnsRebinding(string header)
    {
        var name = new HostString(header).Host.ToLowerInvariant();
        return name is not ("" or "localhost") && !IPAddress.TryParse(name, out _);
    }

    private async Task HandleWithinLimitAsync(HttpContext context, Route route, SemaphoreSlim slots)
    {
        if (!await slots.WaitAsync(0))
        {
            context.Response.Headers.RetryAfter = "1";
            await context.AnswerAsync(code: 429, "too many requests of this kind are open; try again");
            return;
        }

        try
        {
            await connections.HoldAsync(context, route.Handle);
        }
        finally
        {
            slots.Release();
        }
    }
}
