using Ocf.Generator.Tests;
using Ocf.Tests.Operator;

namespace Ocf.Tests.Soak;

/// <summary>
/// Types the commands of the <see cref="Repertoire"/>, undoes them, and causes a fault. Whether the commands keep their
/// promises is the subject of <see cref="OperatorTests"/>.
/// </summary>
internal sealed class SoakOperator(SoakLab lab, ulong seed)
{
    private const int CommandsPerRound = 20;

    /// <summary>These could end a daemon that must last, or leave no quorum without n3.</summary>
    private static readonly string[] Excluded =
    [
        "node leave", "node lock", "node remove", "node votes", "cluster destroy", "cluster stop", "fence",
        "fence confirm",
    ];

    private static readonly string[] AllFaults =
    [
        "on_primary primary_loses_power", "on_standby standby_loses_power", "on_primary primary_is_cut",
        "on_standby standby_is_cut", "on_primary node_leaves", "on_standby node_is_fenced", "primary_is_killed",
        "standby_is_killed", "keeper_is_killed", "switchover",
    ];

    private readonly FuzzRandom _random = new(seed);
    private readonly List<Hold> _holds = [];
    private readonly List<string> _faultsLeft = [];

    public int Commands { get; private set; }

    public int SuccessfulCommands { get; private set; }

    public int Faults { get; private set; }

    /// <summary>Ends when all copies of the database stream, and each client has been served again.</summary>
    public async Task RunRoundAsync()
    {
        for (var i = 0; i < CommandsPerRound; i++)
        {
            var scene = Scene.Draw(_random, await lab.GetStatusAsync());
            Type(scene, Draw(scene));
        }

        foreach (var hold in _holds.Distinct().OrderByDescending(each => each.Freezes).ToList())
        {
            var scene = Scene.Draw(_random, await lab.GetStatusAsync());
            Type(scene, Repertoire.Undo(hold, scene));
        }

        _holds.Clear();
        if (_faultsLeft is []) _faultsLeft.AddRange(AllFaults);
        var fault = _random.Pick(_faultsLeft);
        _faultsLeft.Remove(fault);
        lab.Run($"run_fault {fault}");
        Faults++;
    }

    private Entry Draw(Scene scene)
    {
        var entry = Repertoire.Draw(scene);
        while (Excluded.Contains(entry.Command)) entry = Repertoire.Draw(scene);
        // The repertoire draws from all revisions, but a cluster keeps only the last 20.
        return entry.Command == "config rollback"
            ? entry with { Arguments = $"{(long)scene.Status.Details.Revision - _random.Below(20)}" }
            : entry;
    }

    private void Type(Scene scene, Entry entry)
    {
        var code = lab.Run($"type_at {scene.Terminal.TrimStart('n')} {entry}");
        Assert.True(code != Cli.ExitCode.InternalError, $"'{entry}' has met an internal error");
        Commands++;
        if (code == 0) SuccessfulCommands++;
        if (entry.Sets is { } hold) _holds.Add(hold);
    }
}
