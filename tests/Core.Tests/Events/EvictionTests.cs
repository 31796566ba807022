using Ocf.Events;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>A full topic drops the oldest event of the lowest priority, and does not search for it each time.</summary>
public sealed class EvictionTests
{
    [Fact]
    public void The_hints_change_no_choice() => Assert.Equal(
        Kept(FeatureLevel.EvictionHints - 1, Mixed()).Keys, Kept(FeatureLevel.EvictionHints, Mixed()).Keys);

    [Fact]
    public void A_search_begins_behind_the_weightier_events()
    {
        int[] priorities = [.. Enumerable.Repeat(0, Topics.MaxEvents - 1), 3, 3, 3];
        var head = Kept(FeatureLevel.EvictionHints, priorities).Head;
        Assert.Equal(head.Last, head.Oldest.Unpack<OldestEvents>().Numbers[3]);
    }

    private static IEnumerable<int> Mixed() =>
        Enumerable.Range(0, 3 * Topics.MaxEvents).Select(i => i * i / 7 % (Topics.LowestPriority + 1));

    private static (string[] Keys, TopicHead Head) Kept(int level, IEnumerable<int> priorities)
    {
        var machine = new StateMachine([EventService.Procedure]);
        var editor = new StateEditor(machine, new ComponentContext(default, TestConfiguration.Of(1, new())));
        foreach (var priority in priorities)
        {
            var at = new LogPoint(1, machine.LastApplied.Position + 1);
            var command = new EventHeader("", "", priority, 0).ToPublishCommand("t", "text");
            machine.Apply(new LogEntry(at, new ProgramCall(default, 1, at.Position), command, level), editor);
        }

        StateEntry[] entries = [.. machine.FindEntries(Topics.KeyOf("t"), isPrefix: true)];
        return ([.. entries.Select(each => each.Key)], entries[0].Data.Unpack<TopicHead>());
    }
}
