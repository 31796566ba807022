using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Records a snapshot of the cluster's actual state, as the simulator knows it, at each key event of a run.
/// </summary>
internal sealed class DemoRecorder(Scenario scenario)
{
    private readonly List<DemoFrame> _frames = [];

    public IReadOnlyList<DemoFrame> Frames => _frames;

    public void OnKeyEvent(KeyEvent keyEvent, IFacts facts)
    {
        var subject = keyEvent.Node is { } node ? $"{scenario.Cluster.NameOf(node)} " : "";
        var text = subject + keyEvent.Text;
        // A power cut is reported for the machine and then for its daemon. Keep only the second frame, whose state is
        // complete.
        if (_frames.Count > 0 && _frames[^1].Description == text) _frames.RemoveAt(_frames.Count - 1);
        AddFrame(TimeSpan.FromTicks(keyEvent.Time), facts, keyEvent.What, text);
    }

    /// <summary>Extends the last frame until the end of the run.</summary>
    public void Finish(TimeSpan end)
    {
        if (_frames.Count == 0 || _frames[^1].At >= end) return;
        _frames.Add(_frames[^1] with { At = end, EventKind = null, Description = "" });
    }

    private void AddFrame(TimeSpan at, IFacts facts, Happening eventKind, string text)
    {
        var nodes = new List<DemoNode>();
        foreach (var node in facts.Nodes) nodes.Add(CaptureNode(node, facts));
        _frames.Add(new DemoFrame(at, nodes, eventKind, text));
    }

    private DemoNode CaptureNode(NodeId node, IFacts facts)
    {
        var activeResources = scenario.Cluster.Resources
            .Where(resource => facts.ActiveOn(resource.Index).Contains(node))
            .Select(resource => resource.Id);
        return new DemoNode(
            scenario.Cluster.NameOf(node),
            facts.HasPower(node),
            facts.IsUp(node),
            facts.Quorate(node),
            facts.Fenced(node),
            facts.ViewOf(node) is { } view ? JoinNames(view.Nodes) : "",
            string.Join(' ', activeResources));
    }

    private string JoinNames(NodeSet nodes) => string.Join(' ', nodes.Select(scenario.Cluster.NameOf));
}
