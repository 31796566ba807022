using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// What the program of a node does with a change that the members have agreed on. MODEL: it waits for a token. To
/// write the cluster file then mostly takes milliseconds, and now and then up to three seconds. The file outlives every
/// crash and every disk.
/// </summary>
internal sealed class SimFollower(World world, SimNode node) : IWorldPart
{
    private const int Read = 0;
    private const int Restart = 1;

    private static readonly SpanDistribution Quick = SpanDistribution.Uniform(default, TimeSpan.FromMilliseconds(50));
    private static readonly SpanDistribution Slow = SpanDistribution.Uniform(default, TimeSpan.FromSeconds(3));

    private readonly Dice _dice = new(world.Choices, "changes", world.Configuration.NameOf(node.Id));
    private long _newest;

    public NodeId? Owner => node.Id;

    public void Follow(ConfigurationAgreed change)
    {
        _newest = (long)change.Number;
        var next = world.Files[(int)_newest];
        world.JudgeBy(next);
        var goesOn = LifeSettings.Between(node.Program.File, next).Count == 0;
        if (!goesOn) node.Schedule(0, NodeInput.Command, 0, new RestartAnnounced());
        var takes = node.Program.File.Timing.Token.Ticks + _dice.Draw(goesOn && _dice.Below(8) == 0 ? Slow : Quick);
        world.Simulation.Schedule(takes, new Occurrence(this, goesOn ? Read : Restart, node.Life, _newest));
    }

    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Life != node.Life || occurrence.Number != _newest) return;
        var (last, next) = (node.Program.File, world.Files[(int)_newest]);
        var taken = next with { Agreed = next.Agreed with { IsNew = true } };
        world.Tell(node.Id, new Told("reconfigure", $"takes up change {_newest} of the configuration"));
        world.Truth.Changed |= Aspect.Scenario;
        if (occurrence.Code == Restart)
        {
            node.Program.File = taken;
            node.StopDaemon("starts again for the change");
            node.StartDaemon();
        }
        else if (!SettingList.AreSame(last, next))
        {
            node.Schedule(0, NodeInput.Command, 0, new Reconfigured(taken, node.Date));
        }

        node.Program.File = next;
    }
}
