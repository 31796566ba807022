using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Sim.Tests;

/// <summary>What a node ran must have ended there before the node gets its storage back.</summary>
public sealed class UnfencingBugTests
{
    private const string CutOff = """
        ocf: 1
        name: cut-off
        summary: A node loses its storage, is heard again, and takes long to stop what it ran.
        seeds: 1..12
        limit: 1m
        cluster:
          nodes: [n1, n2, n3]
          properties: {no-quorum-policy: freeze}
          fencing: [{id: san, agent: "sim:storage"}]
          resources: [{id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
        steps:
          - {at: 20s, fail-resource: {id: db, action: stop, how: slow, takes: 5s, node: n3}}
          - {at: 21s, partition: [[n1, n2], [n3]], for: 10s}
        expect:
          invariants: [no-split-brain, fence-before-takeover]
        """;

    [Fact]
    public void Storage_that_is_given_back_too_early_is_caught() => PlantedBugTests.AssertCaught(
        CutOff, Planting.In("unfencing", site => new Hasty(site)), "S1");

    /// <summary>The device of the database fails, so the node loses only the path of another resource.</summary>
    [Fact]
    public void A_resource_that_counts_as_stopped_although_its_path_is_open_is_caught() => PlantedBugTests.AssertCaught(
        CutOff.Replace("resources: [", """resources: [{id: other, agent: "ocf:heartbeat:Dummy"}, """)
            .Replace("steps:", "steps:\n  - {at: 15s, fail-device: {device: lun, how: error}}")
            .Replace(
                "storage\"}]",
                """
                storage", resources: [other]}, {id: lun, agent: "sim:storage", resources: [db]}]
                  fencing-topology: {all: [[san, lun]]}
                """),
        Planting.Hears<StorageChanged>("instantiation", changed => changed with
        {
            CutBy = [.. changed.CutBy.Select(device => device with { Id = device.Id == "san" ? "lun" : "san" })],
        }),
        "S1", "S2");

    /// <summary>Takes the storage back as soon as it is missed.</summary>
    private sealed class Hasty(Site site) : Kernel.IComponent
    {
        public void Step(in Kernel.Input input, Kernel.Effects effects)
        {
            site.Sound.Step(input, effects);
            if (input.Event is PowerReply { Outcome: PowerOutcome.Off })
                effects.Ask(new PowerCall(
                    -1, site.Cluster.Fencing[0], site.Self, PowerAction.On, site.Cluster.Fencing[0].Timeout));
        }
    }
}
