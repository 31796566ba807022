using System.IO.Compression;
using Ocf.Client;
using Prometheus;

namespace Ocf.Monitor;

/// <summary>
/// Serves <c>/metrics</c>. The text is rendered once for each snapshot of the node, and shared between scrapes.
/// </summary>
/// <param name="monitorFamilies">Metrics of the monitor, which are served also while the node does not answer.</param>
internal sealed class MetricsRoute(
    IClusterObserver observer, IReadOnlyList<MetricFamily> monitorFamilies, TimeProvider clock)
{
    private readonly SemaphoreSlim _renderLock = new(1);
    private (ClusterStatus? Reading, FamilyText[] Texts) _cache = (null, []);

    public static IReadOnlyList<MetricFamily> NodeFamilies { get; } =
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
        await using var compressed = new GZipStream(response.Body, CompressionLevel.Fastest, leaveOpen: true);
        await WriteAsync(compressed, context.RequestAborted);
    }

    private async Task WriteAsync(Stream output, CancellationToken cancellation)
    {
        var startTimestamp = clock.GetTimestamp();
        var snapshot = await observer.GetAsync(cancellation);
        var nodeTexts = snapshot.IsAnswering ? await GetOrRenderNodeTextsAsync(snapshot, cancellation) : [];
        var monitorTexts = await RenderAsync(
            [.. monitorFamilies, .. ExporterMetrics.ForScrape(clock.GetElapsedTime(startTimestamp))], snapshot,
            previousTexts: []);
        foreach (var text in monitorTexts.Concat(nodeTexts)) await output.WriteInChunksAsync(text.Bytes, cancellation);
    }

    /// <summary>Renders the node's metrics, unless the cache already has the texts for this snapshot.</summary>
    private async Task<FamilyText[]> GetOrRenderNodeTextsAsync(Snapshot snapshot, CancellationToken cancellation)
    {
        await _renderLock.WaitAsync(cancellation);
        try
        {
            if (!ReferenceEquals(_cache.Reading, snapshot.Status))
                _cache = (snapshot.Status, await RenderAsync(NodeFamilies, snapshot, _cache.Texts));
            return _cache.Texts;
        }
        finally
        {
            _renderLock.Release();
        }
    }

    /// <summary>Renders each family. A family whose samples are unchanged reuses its previous text.</summary>
    private static async Task<FamilyText[]> RenderAsync(
        IReadOnlyList<MetricFamily> families, Snapshot snapshot, FamilyText[] previousTexts)
    {
        var texts = new FamilyText[families.Count];
        foreach (var (i, family) in families.Index())
            texts[i] = await family.RenderAsync(snapshot, previousTexts.ElementAtOrDefault(i));
        return texts;
    }
}
