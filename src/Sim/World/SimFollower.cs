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
    private const int Prepare = 2;

    private static readonly SpanDistribution Quick = SpanDistribution.Uniform(default, TimeSpan.FromMilliseconds(50));
    private static readonly SpanDistribution Slow = SpanDistribution.Uniform(default, TimeSpan.FromSeconds(3));

    private readonly Dice _dice = new(world.Choices, "changes", world.Configuration.NameOf(node.Id));
    private long _newest;
    private int _life;
    private (int Life, NodeRemoval Its)? _removal;

    public NodeId? Owner => node.Id;

    public void Follow(ConfigurationAgreed change)
    {
        var (last, next) = (node.Program.File, world.Files[(int)change.Number]);
        if (!next.AllNodes.Contains(node.Id)) return;
        (_newest, _life) = ((long)change.Number, node.Life);
        // Other nodes count once some node has taken them up: a node that is not off holds up its removal.
        if (next.AllNodes == last.AllNodes && next.AllNodes == world.Configuration.AllNodes - world.Removed)
            world.JudgeBy(next);
        After(GoesOn(last, next) ? last.Timing.Token.Ticks : 0, Prepare);
    }

    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Life != node.Life || occurrence.Number != _newest) return;
        var (last, next) = (node.Program.File, world.Files[(int)_newest]);
        if (occurrence.Code == Prepare)
        {
            if (!TryPrepare(next)) After(last.Timing.Heartbeat.Ticks, Prepare);
            else if (GoesOn(last, next)) After(_dice.Draw(_dice.Below(8) == 0 ? Slow : Quick), Read);
            else AnnounceRestart(last);
            return;
        }

        world.JudgeBy(next);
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

    private static bool GoesOn(ClusterConfiguration last, ClusterConfiguration next) =>
        LifeSettings.Between(last, next).Count == 0;

    private void AnnounceRestart(ClusterConfiguration last)
    {
        node.Schedule(0, NodeInput.Command, 0, new RestartAnnounced());
        After(last.Timing.Token.Ticks + _dice.Draw(Quick), Restart);
    }

    private void After(long ticks, int code) =>
        world.Simulation.Schedule(ticks, new Occurrence(this, code, _life, _newest));

    private bool TryPrepare(ClusterConfiguration next)
    {
        if (node.StandsStill || node.Stack is not { } stack) return false;
        if (_removal?.Life != node.Life)
            _removal = (node.Life, new NodeRemoval(
                stack, command => node.Handle(new Occurrence(node, NodeInput.Command, node.Life, 0, command))));
        return _removal.Value.Its.TryPrepare(next, node.Program.File.Agreed.Number);
    }
}
