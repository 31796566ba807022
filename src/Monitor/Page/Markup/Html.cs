using System.Net;
using System.Runtime.CompilerServices;
using System.Text;
using Ocf.Charts;

namespace Ocf.Monitor;

/// <summary>
/// Markup, written as an interpolated string. Every string in a hole is escaped, and no string converts to markup, so a
/// name or an agent's message cannot become an element.
/// </summary>
[InterpolatedStringHandler]
internal sealed class Html(int literalLength, int formattedCount)
{
    private readonly StringBuilder _text = new(literalLength + 16 * formattedCount);

    public static Html Empty => new(literalLength: 0, formattedCount: 0);

    public static Html If(bool condition, Html markup) => condition ? markup : Empty;

    public static Html Each<T>(IEnumerable<T> items, Func<T, Html> render)
    {
        var all = Empty;
        foreach (var item in items) all.AppendFormatted(render(item));
        return all;
    }

    public void AppendLiteral(string markup) => _text.Append(markup);

    public void AppendFormatted(string? text) => AppendLiteral(WebUtility.HtmlEncode(text ?? ""));

    public void AppendFormatted(long number) => _text.Append(number);

    public void AppendFormatted(bool? flag) => _text.Append(flag is null ? "unknown" : flag.Value ? "true" : "false");

    public void AppendFormatted(Enum value) => _text.Append(value.ToString().ToLowerInvariant());

    public void AppendFormatted(Html markup) => _text.Append(markup._text);

    public void AppendFormatted(BandChart chart) => _text.Append(chart.ToHtml());

    public Task WriteAsync(TextWriter writer, CancellationToken cancellation) => writer.WriteAsync(_text, cancellation);
}
