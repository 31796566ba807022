using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>Prints the demo when there is no terminal: one line for each event, without animation.</summary>
internal static class DemoText
{
    public static void Write(IEnumerable<DemoFrame> frames, TextWriter writer)
    {
        DemoFrame? last = null;
        foreach (var frame in frames)
        {
            if (frame.Description != "") writer.WriteLine($"{HumanFormat.RunTime(frame.At),11}  {frame.Description}");
            last = frame;
        }

        if (last is null) return;
        writer.WriteLine();
        foreach (var node in last.Nodes)
            writer.WriteLine($"{node.Name,-8}{node.State,-14}{node.View,-22}{node.ActiveResources}".TrimEnd());
    }
}
