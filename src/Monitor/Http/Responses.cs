using System.Text;

namespace Ocf.Monitor;

/// <summary>Extension methods that write HTTP responses.</summary>
internal static class Responses
{
    /// <summary>Answers with a status code and one line that explains it.</summary>
    public static async Task AnswerAsync(this HttpContext context, int code, string line)
    {
        var body = HttpMethods.IsOptions(context.Request.Method) ? [] : Encoding.UTF8.GetBytes(line + "\n");
        context.Response.StatusCode = code;
        context.Response.ContentType = "text/plain; charset=utf-8";
        context.Response.ContentLength = body.Length;
        await context.Response.Body.WriteAsync(body, context.RequestAborted);
    }

    /// <summary>
    /// Writes a large body in chunks. Kestrel copies a whole write before it waits, and would keep that copy for each
    /// slow reader.
    /// </summary>
    public static async Task WriteInChunksAsync(this Stream body, ReadOnlyMemory<byte> bytes, CancellationToken aborted)
    {
        for (var offset = 0; offset < bytes.Length; offset += HttpLimits.BufferBytes)
            await body.WriteAsync(bytes[offset..Math.Min(offset + HttpLimits.BufferBytes, bytes.Length)], aborted);
    }
}
