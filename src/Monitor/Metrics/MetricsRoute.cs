using System.IO.Compression;
using Ocf.Client;
using Prometheus;

namespace Ocf.Monitor;

/// <summary>
/// Serves <c>/metrics</c>. The text is rendered once for each snapshot of the node, and shared between scrapes.
/// </summary>
/// <param name="own">Metrics of the monitor, which are served also while the node does not answer.</param>
internal sealed class MetricsRoute(IClusterObserver observer, IReadOnlyList<Family> own, TimeProvider clock)
{
    private readonly SemaphoreSlim _rendering = new(1);
    private (ClusterStatus? Reading, FamilyText[] Texts) _last = (null, []);

    public static IReadOnlyList<Family> OfNode { get; } =
    [
        .. MembershipMetrics.All, .. ResourceMetrics.All, .. DatabaseMetrics.All, .. RedundancyMetrics.All,
        .. DaemonMetrics.All, .. ExporterMetrics.All,
    ];

    public async Task HandleAsync(HttpContext context)
    {
        var response = context.Response;
        response.ContentType = PrometheusConstants.TextContentTypeWithVersionAndEncoding;
        var encodings = context.Request.GetTypedHeaders().AcceptEncoding;
        var acceptsGzip = encodings.Any(each => each.Value == "gzip" && each.Quality != 0);
        if (!acceptsGzip)
        {
            await WriteAsync(response.Body, context.RequestAborted);
            return;
        }

        response.Headers.ContentEncoding = "gzip";
        await using var packed = new GZipStream(response.Body, CompressionLevel.Fastest, leaveOpen: true);
        await WriteAsync(packed, context.RequestAborted);
    }

    private async Task WriteAsync(Stream output, CancellationToken cancellation)
    {
        var began = clock.GetTimestamp();
        var snapshot = await observer.GetAsync(cancellation);
        var shared = snapshot.IsAnswering ? await RenderOnceAsync(snapshot, cancellation) : [];
        var fresh = await RenderAsync(
            [.. own, .. ExporterMetrics.OfScrape(clock.GetElapsedTime(began))], snapshot, last: []);
        foreach (var text in fresh.Concat(shared)) await output.WriteInChunksAsync(text.Bytes, cancellation);
    }

    private async Task<FamilyText[]> RenderOnceAsync(Snapshot snapshot, CancellationToken cancellation)
    {
        await _rendering.WaitAsync(cancellation);
        try
        {
            if (!ReferenceEquals(_last.Reading, snapshot.Status))
                _last = (snapshot.Status, await RenderAsync(OfNode, snapshot, _last.Texts));
            return _last.Texts;
        }
        finally
        {
            _rendering.Release();
        }
    }

    private static async Task<FamilyText[]> RenderAsync(
        IReadOnlyList<Family> families, Snapshot snapshot, FamilyText[] last)
    {
        var texts = new FamilyText[families.Count];
        foreach (var (i, family) in families.Index())
            texts[i] = await family.RenderAsync(snapshot, last.ElementAtOrDefault(i));
        return texts;
    }
}
