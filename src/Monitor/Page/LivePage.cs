using System.Numerics;
using Ocf.Charts;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>
/// Serves the live status page. The server renders it; the script only fetches it again and merges the differences.
/// </summary>
internal sealed class LivePage(IClusterObserver observer, TimeProvider time)
{
    /// <summary>
    /// The most resources that can be expanded at once, because each explanation costs the node a plan. The script has
    /// the same limit.
    /// </summary>
    private const int MaxExpandedResources = 8;

    /// <summary>A slow explanation must not make the whole page stale.</summary>
    private static readonly TimeSpan ExplanationTimeout = TimeSpan.FromSeconds(1);

    private static readonly (string Name, string Type, string Text)[] Assets =
    [
        ("page.css", "text/css", BandChart.StyleSheet + ReadEmbeddedText("page.css")),
        ("page.js", "text/javascript", ReadEmbeddedText("page.js")),
        ("merge.js", "text/javascript", ReadEmbeddedText("merge.js")),
    ];

    /// <summary>
    /// Identifies the version of the assets. It is a CRC, because a cryptographic digest would load OpenSSL.
    /// </summary>
    private static readonly uint AssetsChecksum =
        Assets.SelectMany(each => each.Text).Aggregate(0u, (sum, letter) => BitOperations.Crc32C(sum, (ushort)letter));

    private readonly HistoryRecorder _recorder = new(observer, time);

    /// <summary>Registers the routes of the page and its assets, and the loops that record its history.</summary>
    public void AddTo(Routes routes, List<Func<CancellationToken, Task>> backgroundLoops)
    {
        backgroundLoops.Add(_recorder.FollowAsync);
        backgroundLoops.Add(_recorder.SampleAsync);
        routes.Map("/", ServeAsync);
        foreach (var (name, type, text) in Assets)
            routes.Map($"/page/{name}", context =>
            {
                context.Response.ContentType = $"{type}; charset=utf-8";
                return context.Response.WriteAsync(text, context.RequestAborted);
            });
    }

    private async Task ServeAsync(HttpContext context)
    {
        var parameters = context.Request.Query;
        var aborted = context.RequestAborted;
        if (parameters["open"].Count > MaxExpandedResources)
        {
            await context.AnswerAsync(code: 400, $"at most {MaxExpandedResources} resources can be open at once");
            return;
        }

        var (snapshot, history) = await _recorder.ReadAsync(aborted);
        var openIds = snapshot.Status.Resources.Select(each => each.Id).Intersect(parameters["open"].OfType<string>());
        var explanations = await Task.WhenAll(openIds.Select(id => ExplainAsync(id, aborted)));
        var query = new ResourceQuery(
            parameters["filter"].ToString(), parameters.ContainsKey("all"), explanations.ToDictionary());
        var page = PageDocument.Render(new Assessment(snapshot), history, query, AssetsChecksum);
        context.Response.ContentType = "text/html; charset=utf-8";
        await using var writer = new StreamWriter(context.Response.Body, bufferSize: 8192, leaveOpen: true);
        await page.WriteAsync(writer, aborted);
    }

    /// <summary>Returns a resource's id and the explanation of its placement, which is null after a timeout.</summary>
    private async Task<(string, IReadOnlyList<PlaceSummary>?)> ExplainAsync(string id, CancellationToken aborted)
    {
        try
        {
            return (id, await observer.ExplainAsync(id, aborted).WaitAsync(ExplanationTimeout, time, aborted));
        }
        catch (TimeoutException)
        {
            return (id, null);
        }
    }

    private static string ReadEmbeddedText(string name)
    {
        using var reader = new StreamReader(typeof(LivePage).Assembly.GetManifestResourceStream($"Page.{name}")
            ?? throw new InvalidOperationException($"{name} is not in the program"));
        return reader.ReadToEnd();
    }
}
