using System.Globalization;
using System.Text;
using System.Xml;
using Ocf.Scenarios;

namespace Ocf.Cli;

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
        var frameLines = NotableEvents(frames);
        var axis = Top + frames[0].Nodes.Count * RowHeight;
        var height = axis + 56 + frameLines.Count * LineHeight;
        using var svg = XmlWriter.Create(stream, XmlOutput.Settings);
        svg.WriteStartElement("svg", "http://www.w3.org/2000/svg");
        Attributes(svg, ("viewBox", $"0 0 {Width} {height}"), ("font-family", "sans-serif"), ("font-size", "13"));
        Rectangle(svg, 0, 0, Width, height, "#ffffff", title: "");
        DrawLegend(svg);
        for (var node = 0; node < frames[0].Nodes.Count; node++) DrawNode(svg, frames, node);
        DrawAxis(svg, frames[^1].At, axis);
        for (var i = 0; i < frameLines.Count; i++) DrawEvent(svg, frames, frameLines[i], i, axis);
        svg.WriteEndElement();
    }

    /// <summary>
    /// Selects the events that interest a newcomer: faults, power changes, and where the resource runs.
    /// </summary>
    private static List<DemoFrame> NotableEvents(IEnumerable<DemoFrame> frames) =>
        [.. frames.Where(frame => frame.What is not null && !IsDefault(frame.What, frame.At))];

    /// <summary>Returns whether an event is a new view, the start of a daemon, or the initial power-on.</summary>
    private static bool IsDefault(Happening what, TimeSpan at)
    {
        var isInitialPowerOn = what is PowerChanged { IsOn: true } && at == TimeSpan.Zero;
        return isInitialPowerOn || what is ViewChanged { IsNew: true } or DaemonChanged { IsRunning: true };
    }

    private static void DrawLegend(XmlWriter svg)
    {
        var x = Left;
        foreach (var (state, color, height) in Legend)
        {
            Rectangle(svg, x, 12, width: 14, height, color, title: "");
            Text(svg, x + 20, 24, state, "start");
            x += 110;
        }
    }

    /// <summary>Draws the bands of a node, with one segment for the time between each frame and the next.</summary>
    private static void DrawNode(XmlWriter svg, IReadOnlyList<DemoFrame> frames, int node)
    {
        var y = Top + node * RowHeight;
        Text(svg, Left - 10, y + 18, frames[0].Nodes[node].Name, "end");
        for (var i = 0; i + 1 < frames.Count; i++)
        {
            var shown = frames[i].Nodes[node];
            var from = X(frames, frames[i].At);
            var width = X(frames, frames[i + 1].At) - from;
            if (width <= 0) continue;
            Rectangle(svg, from, y, width, height: 26, ColorOf(shown), $"{shown.Name}: {shown.State}");
            if (shown.Runs != "")
                Rectangle(svg, from, y + 30, width, height: 8, "#332288", $"{shown.Name} runs {shown.Runs}");
        }
    }

    private static void DrawAxis(XmlWriter svg, TimeSpan end, int y)
    {
        for (var second = 0; second <= end.TotalSeconds; second += 5)
            Text(svg, Left + (Width - Left - Right) * second / end.TotalSeconds, y + 14, $"{second} s", "middle");
    }

    /// <summary>Draws the dashed line of an event, and its entry in the list below the axis.</summary>
    private static void DrawEvent(XmlWriter svg, IReadOnlyList<DemoFrame> frames, DemoFrame frame, int index, int axis)
    {
        var x = X(frames, frame.At);
        svg.WriteStartElement("line");
        Attributes(svg, ("x1", Number(x)), ("x2", Number(x)), ("y1", Number(Top - 4)), ("y2", Number(axis)));
        Attributes(svg, ("stroke", "#555555"), ("stroke-width", "0.7"), ("stroke-dasharray", "3 3"));
        svg.WriteEndElement();
        var y = axis + 44 + index * LineHeight;
        Text(svg, Left, y, Words.Moment(frame.At), "end");
        Text(svg, Left + 14, y, frame.Description, "start");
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
    private static double X(IReadOnlyList<DemoFrame> frames, TimeSpan at) =>
        Left + (Width - Left - Right) * (at / frames[^1].At);

    private static void Rectangle(
        XmlWriter svg, double x, double y, double width, double height, string color, string title)
    {
        svg.WriteStartElement("rect");
        Attributes(svg, ("x", Number(x)), ("y", Number(y)), ("width", Number(width)), ("height", Number(height)));
        Attributes(svg, ("fill", color));
        if (title != "") svg.WriteElementString("title", title);
        svg.WriteEndElement();
    }

    private static void Text(XmlWriter svg, double x, double y, string text, string anchor)
    {
        svg.WriteStartElement("text");
        Attributes(svg, ("x", Number(x)), ("y", Number(y)), ("text-anchor", anchor), ("fill", "#222222"));
        svg.WriteString(text);
        svg.WriteEndElement();
    }

    private static void Attributes(XmlWriter svg, params (string Name, string Value)[] attributes)
    {
        foreach (var (name, value) in attributes) svg.WriteAttributeString(name, value);
    }

    private static string Number(double value) => value.ToString("0.##", CultureInfo.InvariantCulture);
}
