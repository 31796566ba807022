namespace Ocf.Tests;

/// <summary>Each case is a method of the <see cref="ConsumerProject"/>, which reaches all nodes' sockets.</summary>
[ReleaseOnly]
public sealed class DotnetClientTests
{
    [Theory]
    [InlineData(0, "Outages.EveryCallNamesAMissingSocket")]
    [InlineData(0, "Hosting.OptionsAreCheckedAndNullIsStillASocket")]
    [InlineData(0, "Hosting.AMockServesAHostDownToItsHolds")]
    [InlineData(0, "Holds.ATryNamesAMistypedSocket")]
    [InlineData(1, "Outages.EveryCallNamesAFrozenNode")]
    [InlineData(1, "Outages.HoldsEndWithAFrozenNodeAndCandidatesOutlastIt")]
    [InlineData(1, "Holds.LostIsCancelledAfterDisposal")]
    [InlineData(1, "Holds.CandidatesShareSockets")]
    [InlineData(1, "Senders.AMemberSendsFirstAndReadsLater")]
    [InlineData(1, "Senders.AMemberThatNeverReadsGoesOnSending")]
    [InlineData(1, "Outages.ACancelledSendKeepsItsContent")]
    [InlineData(3, "Holds.ATrySucceedsAfterEveryKindOfRelease")]
    [InlineData(2, "Provider.LocksExcludeAcrossNodes")]
    public void A_program_built_from_the_packages_passes(int nodes, string name)
    {
        using var cluster = new Cluster(Math.Max(1, nodes), start: false);
        var command = ConsumerProject.Command;
        var numbers = Enumerable.Range(1, nodes).ToList();
        foreach (var number in numbers) cluster.StartNode(number, $"--socket {cluster.Folder}/n{number}.sock");
        var formed = $"members == [{string.Join(", ", numbers.Select(number => $"n{number}"))}]";
        foreach (var number in numbers) cluster[1].Await($"ocf query --socket n{number}.sock '{formed}'");
        cluster[1].Run($"{command} {name} {(nodes > 0 ? cluster.Node(1).Id : "")}");
    }
}
