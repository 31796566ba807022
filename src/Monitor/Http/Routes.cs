namespace Ocf.Monitor;

/// <summary>The class of a route. Each class has its own request limit, so that one cannot starve another.</summary>
internal enum RouteKind
{
    Document,
    Stream,
    HealthCheck,
}

internal sealed record Route(RequestDelegate Handle, RouteKind Kind);

/// <summary>The table of served paths. It is filled before the server starts.</summary>
internal sealed class Routes
{
    private readonly Dictionary<string, Route> _routes = [];

    /// <param name="path">An exact path, or <c>/name/*</c> for all paths below <c>/name/</c>.</param>
    public void Map(string path, RequestDelegate handle, RouteKind kind = RouteKind.Document) =>
        _routes.Add(path, new Route(handle, kind));

    /// <summary>Returns the route for the exact path, or else the wildcard route above it, or else null.</summary>
    public Route? Find(string path)
    {
        if (_routes.TryGetValue(path, out var exact)) return exact;
        return path.Split('/', 3) is ["", var name, _] ? _routes.GetValueOrDefault($"/{name}/*") : null;
    }
}
