using System.Runtime.CompilerServices;
using Ocf.Configuration;
using Ocf.Kernel;

// Ocf.Sim.Coyote needs to recognise the random streams of a fault budget.
[assembly: InternalsVisibleTo("Ocf.Sim.Coyote")]

namespace Ocf.Scenarios;

/// <summary>
/// A verb that injects a fixed number of faults, leaving their order, targets and timing open. Unlike
/// <see cref="Chaos"/>, which picks times from a continuum, every choice here is among a handful of options, so that a
/// search can steer or enumerate them.
/// </summary>
/// <param name="Transitions">
/// The moments of the protocol, such as a vote, after which a move (a fault or a repair) may be made. If none is made
/// there, a move is made once the cluster is calm.
/// </param>
/// <param name="CalmTime">
/// The time without a transition, a fault or a boot after which the cluster counts as calm.
/// </param>
internal sealed record FaultBudget(
    int FaultCount, IReadOnlyList<BudgetMove> Mix, IReadOnlyList<Transition> Transitions, TimeSpan CalmTime) : Verb
{
    /// <summary>
    /// The random stream that decides at each transition whether a move follows. Its highest choice means yes.
    /// </summary>
    public const string TimingStreamName = "budget-moment";

    /// <summary>The stream that picks the kind of each move, and then its nodes.</summary>
    public const string MoveStreamName = "budget-move";

    private const int MaxFaults = 100;

    private static readonly TimeSpan DefaultCalm = TimeSpan.FromSeconds(5);

    private static readonly Transition[] DefaultTransitions = [Transition.Vote, Transition.View, Transition.Fencing];

    internal static VerbKind Definition { get; } = new(
        "fault-budget", VerbFamily.Course,
        $$$"""
        description: >-
          A fixed number of faults, whose kinds, nodes and moments the seed or a search chooses. Faults and repairs come
          at a transition of the cluster, or when the cluster is calm. Repairs do not count against the number. In the
          end everything is repaired.
        type: object
        required: [faults, mix]
        additionalProperties: false
        properties:
          faults: {type: integer, minimum: 1, maximum: {{{MaxFaults}}}, description: How many faults a run has.}
          mix:
            description: The kinds of fault to choose from.
            type: array
            minItems: 1
            items:
              enum: [{{{string.Join(", ", BudgetMove.Faults.Select(each => each.Name))}}}]
              enumDescriptions: [{{{string.Join(", ", BudgetMove.Faults.Select(each => $"\"{each.Description}\""))}}}]
          transitions:
            description: >-
              The transitions at which a fault may come. The default is vote, view and fencing. With an empty list, and
              on real nodes, faults come only when the cluster is calm.
            type: array
            items:
              enum: [{{{string.Join(", ", Transition.All.Select(GetShortName))}}}]
              enumDescriptions: [{{{TransitionDescriptions}}}]
          calm:
            $ref: "#/definitions/duration"
            description: The cluster is calm after this time without such a transition, a fault or a boot.
            default: 5s
        examples:
          - {faults: 3, mix: [crash, partition, replaced-disk]}
        """,
        Read)
    {
        Role = VerbRole.Course, // The verb controls the flow of the run, and executes other verbs.
        HoldsUp = true, // The scenario's next step waits until this verb has ended.
    };

    public override VerbKind Kind => Definition;

    internal override IReadOnlyList<Act> RequiredOperations => [Act.CutLinks, Act.SwitchPower, Act.KillProcess];

    private static string TransitionDescriptions =>
        string.Join(", ", Transition.All.Select(each => $"\"A node {each.Description}.\""));

    /// <summary>
    /// Returns this verb and one sample of each kind of move, so that their capabilities can be checked.
    /// </summary>
    internal override IEnumerable<Verb> GetParts(ClusterConfiguration cluster) =>
        [this, .. Mix.Select(kind => kind.CreateVerb(cluster, NodeSet.Of(cluster.MemberNodes.Lowest)))];

    internal override YamlNode Write(StepWriter steps) => new MappingBuilder()
        .Add("faults", $"{FaultCount}")
        .Add("mix", MappingBuilder.CreateSequence(Mix.Select(kind => kind.Name)))
        .Add("transitions", Transitions.SequenceEqual(DefaultTransitions)
            ? null
            : MappingBuilder.CreateSequence(Transitions.Select(GetShortName)))
        .AddTime("calm", CalmTime, DefaultCalm)
        .Mapping;

    internal override void Run(StepExecution run, Action onDone) => new FaultBudgetRun(run, this, onDone).Begin();

    /// <summary>Returns a transition's name without its prefix, such as <c>vote</c> for <c>at_vote</c>.</summary>
    private static string GetShortName(Transition transition) => transition.Name["at_".Length..];

    private static FaultBudget? Read(VerbParseContext reading, YamlNode value)
    {
        if (reading.InRolling)
            reading.ReportError(value.Place, Codes.Contradiction, "'fault-budget' cannot stand inside 'rolling'");
        if (reading.ReadMapping(value) is not { } budget) return null;
        var faults = reading.Values.Number(budget.Require("faults"), "'faults'", otherwise: 1, min: 1, MaxFaults);
        var mixNode = budget.Require("mix");
        var mix = ReadChoices(reading, mixNode, "'mix'", BudgetMove.Faults, kind => kind.Name);
        var transitions = budget.Get("transitions") is { } transitionsNode
            ? ReadChoices(reading, transitionsNode, "'transitions'", Transition.All, GetShortName)
            : DefaultTransitions;
        var calm = reading.Values.Time(budget.Get("calm"), "'calm'", DefaultCalm);
        budget.Finish();
        if (mixNode is YamlSequence { Items.Count: 0 })
            reading.ReportError(mixNode.Place, Codes.MissingKey, "'mix' is empty: name a kind of fault, such as crash");
        foreach (var kind in mix)
            if (kind.FindObstacle(reading.Cluster) is { } obstacle)
                reading.ReportError(
                    (mixNode ?? value).Place, Codes.Contradiction,
                    $"'{kind.Name}' cannot happen here: the cluster has {obstacle}");
        return new FaultBudget(faults, mix, transitions, calm);
    }

    /// <summary>Reads a list of names, and returns the distinct choices that they name.</summary>
    private static T[] ReadChoices<T>(
        VerbParseContext reading, YamlNode? list, string keyName, IReadOnlyList<T> choices, Func<T, string> nameOf)
        where T : class
    {
        (string, T?)[] words = [.. choices.Select(each => (nameOf(each), (T?)each))];
        var selected =
            reading.Values.List(list, keyName).Select(item => reading.Values.Word(item, keyName, null, words));
        return [.. selected.OfType<T>().Distinct()];
    }
}
