using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the timeline of one run as a self-contained HTML page. The page needs no network, and its content security
/// policy allows only its own script, by hash. The essential facts are also included as plain text, for readers without
/// a screen or without scripts.
/// </summary>
internal static class TimelinePage
{
    private static readonly string[] Scripts =
    [
        "model.js", "view.js", "rows.js", "arrows.js", "marks.js", "overview.js", "filter.js", "detail.js", "keys.js",
        "start.js",
    ];

    public static void Write(TimelineRun run, TextWriter page)
    {
        var style = ReadResource("timeline.css");
        var script = string.Concat(Scripts.Select(name => ReadResource(name)));
        var eventColumns = new EventColumns(run);
        var template = ReadResource("timeline.html");
        // Copy the template, and replace each {{placeholder}}.
        var position = 0;
        while (true)
        {
            var open = template.IndexOf("{{", position, StringComparison.Ordinal);
            if (open < 0) break;
            var close = template.IndexOf("}}", open, StringComparison.Ordinal);
            page.Write(template.AsSpan(position, open - position));
            page.Write(template[(open + 2)..close] switch
            {
                "script-hash" => PolicyHash(script),
                "style-hash" => PolicyHash(style),
                "style" => style,
                "script" => script,
                "title" => HtmlEncode($"{run.Scenario.Name}, seed {run.Result.Seed}"),
                // The "frame" is the overview that the page shows before it has unpacked the events.
                "frame" => RenderFrameJson(run, eventColumns),
                "events" => DeflateToBase64(eventColumns.Write),
                "changes" => DeflateToBase64(stream => ChangeColumns.Write(stream, run, eventColumns)),
                var name => TimelineText.RenderPart(name, run, eventColumns),
            });
            position = close + 2;
        }

        page.Write(template.AsSpan(position));
    }

    public static string HtmlEncode(string text) => WebUtility.HtmlEncode(text);

    private static string RenderFrameJson(TimelineRun run, EventColumns eventColumns)
    {
        using var bytes = new MemoryStream();
        // The default encoder escapes '<', so the JSON cannot end the HTML element that contains it.
        using (var json = new Utf8JsonWriter(bytes)) TimelineFrame.Write(json, run, eventColumns);
        return Encoding.UTF8.GetString(bytes.ToArray());
    }

    private static string DeflateToBase64(Action<Stream> write)
    {
        using var bytes = new MemoryStream();
        using (var deflated = new DeflateStream(bytes, CompressionLevel.Optimal, true)) write(deflated);
        return Convert.ToBase64String(bytes.GetBuffer(), 0, (int)bytes.Length);
    }

    /// <summary>Returns the hash by which the content security policy allows an inline script or style.</summary>
    private static string PolicyHash(string text) =>
        $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)))}'";

    private static string ReadResource(string name)
    {
        var resource = $"Ocf.TestbedCli.Timeline.{name}";
        using var stream = typeof(TimelinePage).Assembly.GetManifestResourceStream(resource);
        if (stream is null) throw new InvalidOperationException($"{resource} is not in the program");
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }
}
