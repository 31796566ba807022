using System.Text;

namespace Ocf.Monitor;

internal static class PlainText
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
}
