using Ocf.Client;

namespace Ocf.Monitor;

/// <summary>
/// Serves <c>/status</c>, the output of <c>ocf status -o json</c>. The JSON is rendered once for each snapshot.
/// </summary>
internal sealed class StatusRoute(IClusterObserver observer)
{
    private readonly Lock _gate = new();
    private ClusterStatus? _renderedStatus;
    private ReadOnlyMemory<byte> _json;

    public async Task ServeAsync(HttpContext context)
    {
        var snapshot = await observer.GetAsync(context.RequestAborted);
        if (!snapshot.IsAnswering)
        {
            await context.AnswerAsync(code: 503, snapshot.Problem);
            return;
        }

        var json = GetOrRenderJson(snapshot);
        context.Response.ContentType = "application/json";
        context.Response.ContentLength = json.Length;
        await context.Response.Body.WriteInChunksAsync(json, context.RequestAborted);
    }

    private ReadOnlyMemory<byte> GetOrRenderJson(Snapshot snapshot)
    {
        lock (_gate)
        {
            if (ReferenceEquals(_renderedStatus, snapshot.Status)) return _json;
            using var stream = new MemoryStream();
            StatusJson.Write(snapshot.Status with { Survival = snapshot.Survival }, snapshot.TakenAt, stream);
            _renderedStatus = snapshot.Status;
            _json = stream.GetBuffer().AsMemory(0, (int)stream.Length);
            return _json;
        }
    }
}
