using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Sim.Tests;

/// <summary>Bugs in how nodes agree on their view.</summary>
internal static class MembershipBugs
{
    public static IEnumerable<PlantedBug> All =>
    [
        Bug("a-promise-is-not-written", "The epoch that was promised is kept in memory.",
            Planting.Does<PromiseRecord>("membership", _ => null)),
        Bug("lives-are-left-out-of-the-view", "Each node keeps to itself in which life it last saw the others.",
            Planting.Does<ViewInstalled>("membership", installed => new ViewInstalled(
                installed.View with { LastSeen = [] }))),
        Bug("a-promise-is-not-read-back", "The record is written, and the next start reads an empty list.",
            Planting.Hears<Started>("membership", started => started with { Records = [] })),
        Bug("two-founders-give-one-number", "A view is known by its epoch alone.",
            Planting.Does<ViewInstalled>("membership", installed => new ViewInstalled(
                installed.View with { Id = new ViewId(installed.View.Id.Epoch, default) }))),
        Bug("an-answer-of-another-life-counts", "A member may start again between a proposal and its answer.",
            Planting.In("membership", site => new TakesAnyIncarnation(site.Sound))) with { Swarm = MuseumSwarm.Moves },
    ];

    private static PlantedBug Bug(string id, string story, RunOptions options) => new(id, "membership", story, options);

    /// <summary>Completes a proposal with whatever incarnation of a member answers it.</summary>
    private sealed class TakesAnyIncarnation(IComponent sound) : IComponent
    {
        private readonly Effects _own = new();
        private readonly Dictionary<NodeId, ulong> _answered = [];
        private Propose? _proposed;

        public void Step(in Input input, Effects effects)
        {
            var heard = input.Event;
            if (heard is Accept accept && accept.Epoch == _proposed?.Epoch
                && _answered.TryAdd(input.From, accept.Incarnation))
                heard = accept with { Incarnation = _proposed.LifeOf(input.From) };
            sound.Step(input with { Event = heard }, _own);
            for (var i = 0; i < _own.Count; i++)
            {
                if (_own[i].Event is Propose propose && propose.Epoch != _proposed?.Epoch)
                {
                    _proposed = propose;
                    _answered.Clear();
                }

                var effect = _own[i];
                if (effect.Event is Install install)
                    effect = effect with { Event = new Install(Answered(install.View)) };
                Altered.Repeat(effect, effects);
            }

            _own.Clear();
        }

        private View Answered(View view) => view with
        {
            Members =
            [
                .. view.Members.Select(member => member with
                {
                    Incarnation = _answered.GetValueOrDefault(member.Node, member.Incarnation),
                }),
            ],
        };
    }
}
