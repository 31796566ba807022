namespace Ocf.Scenarios;

/// <summary>A verb that cuts a machine's power like <see cref="Crash"/>, but leaves the machine off.</summary>
public sealed record PowerOff(NodeSelector Nodes) : DirectVerb
{
    /// <summary>Declares the verb for scenario files: its name, its schema and manual entry, and its parser.</summary>
    internal static VerbKind Definition { get; } = new(
        "power-off", VerbFamily.Machines,
        """
        description: >-
          The machine loses its power and stays off until a power-on step, or until the step's 'for' time ends. A
          fence device with the action reboot also switches it on.
        $ref: "#/definitions/nodes"
        examples:
          - n1
        """,
        (reading, value) => reading.ReadNodes(value) is { } nodes ? new PowerOff(nodes) : null)
    {
        // The step may have the key 'for', which limits how long the machine stays off.
        For = UseOfFor.Allowed,
        Cures = ["restart", "power-on"],

        // How a swarm draws this fault: on a random node, for a random duration.
        Faults =
        [
            new("power-off", "A machine has no power for a while.", Weight: 4, ChaosNeeds.Nodes, IsSafe: true,
                verb => verb is PowerOff,
                draw => new(new PowerOff(draw.Node), draw.Lasts(leastMs: 500, mostMs: 20_000))),
        ],
    };

    public override VerbKind Kind => Definition;

    public override Lasting Lasts => Lasting.UntilBoot;

    internal override FailureDomain Domain => FailureDomain.ForNodes(Nodes);

    internal override IReadOnlyList<Act> RequiredOperations => [Act.SwitchPower];

    internal override YamlNode Write(StepWriter steps) => steps.Nodes.Write(Nodes);

    internal override IReadOnlyList<Verb> Resolve(NodeSelectorResolver resolver) =>
        [new PowerOff(resolver.ResolvePowered(Nodes))];

    /// <summary>Cuts the power, and returns the action that restores it when the step's 'for' time ends.</summary>
    internal override Action Execute(IScenarioHost host)
    {
        foreach (var node in Nodes.Named) host.Injector.CutPower(node, "has its power cord pulled");
        return () =>
        {
            foreach (var node in Nodes.Named) host.Injector.PowerOn(node);
        };
    }
}
