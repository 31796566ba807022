using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;

[assembly: Plugin(PluginAttribute.CurrentLevel, "Apache-2.0", typeof(Ocf.Unanimous.UnanimousPlugin))]

namespace Ocf.Unanimous;

/// <summary>A plug-in for the tests: a partition may act only while every configured node is in it.</summary>
public sealed class UnanimousPlugin : IPlugin
{
    public ComponentKind Kind { get; } = new("quorum", "unanimous", 4)
    {
        Create = node => new UnanimousQuorum(node.Configuration.AllNodes),
        Hears = [typeof(ViewInstalled), typeof(NodesKnownOff)],
        Raises = [typeof(QuorumDecided)],
    };
}

internal sealed class UnanimousQuorum(NodeSet all) : IQuorum
{
    public bool IsQuorate { get; private set; }

    public void Step(in Input input, Effects effects)
    {
        if (input.Event is not ViewInstalled installed) return;
        IsQuorate = installed.View.Nodes == all;
        effects.Raise(new QuorumDecided(installed.View, IsQuorate));
    }
}
