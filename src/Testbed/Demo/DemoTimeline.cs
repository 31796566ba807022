using System.Globalization;
using System.Text;
using System.Xml;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Draws the demo run as an SVG timeline, with time running from left to right. Each node has a band for its state and
/// a thin band below for the resources it runs. Each event is a vertical line, and is also listed in words. The colours
/// suit colour-blind readers.
/// </summary>
internal static class DemoTimeline
{
    // The layout, in pixels. Left, Right and Top are the margins around the bands.
    private const int Width = 960;
    private const int Left = 80;
    private const int Right = 20;
    private const int Top = 46;
    private const int RowHeight = 52;
    private const int LineHeight = 18;

    /// <summary>The entries of the legend: a label, and the colour and height of its swatch.</summary>
    private static readonly (string State, string Color, int Height)[] Legend =
    [
        ("quorate", "#44aa99", 14), ("no quorum", "#ddcc77", 14), ("starting", "#88ccee", 14), ("off", "#cc6677", 14),
        ("runs vip", "#332288", 6),
    ];

    public static void Write(IReadOnlyList<DemoFrame> frames, Stream stream)
    {
        var events = SelectNotableEvents(frames);
        var axisY = Top + frames[0].Nodes.Count * RowHeight;
        var height = axisY + 56 + events.Count * LineHeight;
        using var svg = XmlWriter.Create(stream, XmlOutput.Settings);
        svg.WriteStartElement("svg", "http://www.w3.org/2000/svg");
        WriteAttributes(svg, ("viewBox", $"0 0 {Width} {height}"), ("font-family", "sans-serif"), ("font-size", "13"));
        WriteRectangle(svg, 0, 0, Width, height, "#ffffff", title: "");
        DrawLegend(svg);
        for (var node = 0; node < frames[0].Nodes.Count; node++) DrawNode(svg, frames, node);
        DrawAxis(svg, frames[^1].At, axisY);
        for (var i = 0; i < events.Count; i++) DrawEvent(svg, frames, events[i], i, axisY);
        svg.WriteEndElement();
    }

    /// <summary>
    /// Selects the events that interest a newcomer: faults, power changes, and where the resource runs.
    /// </summary>
    private static List<DemoFrame> SelectNotableEvents(IEnumerable<DemoFrame> frames) =>
        [.. frames.Where(frame => frame.EventKind is not null && !IsRoutineEvent(frame.EventKind, frame.At))];

    /// <summary>Returns whether an event is a new view, the start of a daemon, or the initial power-on.</summary>
    private static bool IsRoutineEvent(Happening eventKind, TimeSpan at)
    {
        var isInitialPowerOn = eventKind is PowerChanged { IsOn: true } && at == TimeSpan.Zero;
        return isInitialPowerOn || eventKind is ViewChanged { IsNew: true } or DaemonChanged { IsRunning: true };
    }

    private static void DrawLegend(XmlWriter svg)
    {
        var x = Left;
        foreach (var (state, color, height) in Legend)
        {
            WriteRectangle(svg, x, 12, width: 14, height, color, title: "");
            WriteText(svg, x + 20, 24, state, "start");
            x += 110;
        }
    }

    /// <summary>Draws the bands of a node, with one segment for the time between each frame and the next.</summary>
    private static void DrawNode(XmlWriter svg, IReadOnlyList<DemoFrame> frames, int node)
    {
        var y = Top + node * RowHeight;
        WriteText(svg, Left - 10, y + 18, frames[0].Nodes[node].Name, "end");
        for (var i = 0; i + 1 < frames.Count; i++)
        {
            var nodeState = frames[i].Nodes[node];
            var startX = TimeToX(frames, frames[i].At);
            var width = TimeToX(frames, frames[i + 1].At) - startX;
            if (width <= 0) continue;
            WriteRectangle(
                svg, startX, y, width, height: 26, ColorOf(nodeState), $"{nodeState.Name}: {nodeState.State}");
            if (nodeState.ActiveResources != "")
                WriteRectangle(svg, startX, y + 30, width, height: 8, "#332288",
                    $"{nodeState.Name} runs {nodeState.ActiveResources}");
        }
    }

    private static void DrawAxis(XmlWriter svg, TimeSpan end, int y)
    {
        for (var second = 0; second <= end.TotalSeconds; second += 5)
            WriteText(svg, Left + (Width - Left - Right) * second / end.TotalSeconds, y + 14, $"{second} s", "middle");
    }

    /// <summary>Draws the dashed line of an event, and its entry in the list below the axis.</summary>
    private static void DrawEvent(XmlWriter svg, IReadOnlyList<DemoFrame> frames, DemoFrame frame, int index, int axisY)
    {
        var x = TimeToX(frames, frame.At);
        svg.WriteStartElement("line");
        WriteAttributes(svg, ("x1", FormatNumber(x)), ("x2", FormatNumber(x)), ("y1", FormatNumber(Top - 4)),
            ("y2", FormatNumber(axisY)));
        WriteAttributes(svg, ("stroke", "#555555"), ("stroke-width", "0.7"), ("stroke-dasharray", "3 3"));
        svg.WriteEndElement();
        var y = axisY + 44 + index * LineHeight;
        WriteText(svg, Left, y, HumanFormat.RunTime(frame.At), "end");
        WriteText(svg, Left + 14, y, frame.Description, "start");
    }

    private static string ColorOf(DemoNode node) => node switch
    {
        { HasPower: false } => LegendColor("off"),
        { IsUp: false } => LegendColor("starting"),
        { IsQuorate: true } => LegendColor("quorate"),
        _ => LegendColor("no quorum"),
    };

    private static string LegendColor(string state) => Array.Find(Legend, entry => entry.State == state).Color;

    /// <summary>Converts a virtual time to a horizontal position. The last frame lies at the right margin.</summary>
    private static double TimeToX(IReadOnlyList<DemoFrame> frames, TimeSpan at) =>
        Left + (Width - Left - Right) * (at / frames[^1].At);

    private static void WriteRectangle(
        XmlWriter svg, double x, double y, double width, double height, string color, string title)
    {
        svg.WriteStartElement("rect");
        WriteAttributes(svg, ("x", FormatNumber(x)), ("y", FormatNumber(y)), ("width", FormatNumber(width)),
            ("height", FormatNumber(height)));
        WriteAttributes(svg, ("fill", color));
        if (title != "") svg.WriteElementString("title", title);
        svg.WriteEndElement();
    }

    private static void WriteText(XmlWriter svg, double x, double y, string text, string anchor)
    {
        svg.WriteStartElement("text");
        WriteAttributes(
            svg, ("x", FormatNumber(x)), ("y", FormatNumber(y)), ("text-anchor", anchor), ("fill", "#222222"));
        svg.WriteString(text);
        svg.WriteEndElement();
    }

    private static void WriteAttributes(XmlWriter svg, params (string Name, string Value)[] attributes)
    {
        foreach (var (name, value) in attributes) svg.WriteAttributeString(name, value);
    }

    private static string FormatNumber(double value) => value.ToString("0.##", CultureInfo.InvariantCulture);
}
