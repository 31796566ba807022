namespace Ocf.Tests.Operator;

/// <summary>What the operator enters: a command with its arguments, and what it promises.</summary>
internal sealed record Entry(string Arguments = "")
{
    /// <summary>As in <see cref="Repertoire"/>.</summary>
    public string Command { get; init; } = "";

    public Hold? Sets { get; init; }

    /// <summary>The holds that it ends.</summary>
    public Func<Hold, bool> Ends { get; init; } = _ => false;

    /// <summary>The holds that it may end.</summary>
    public Func<Hold, bool> Loosens { get; init; } = _ => false;

    /// <summary>The holds that keep it from reaching its state.</summary>
    public Func<Hold, bool> FallsShortUnder { get; init; } = _ => false;

    /// <summary>What exit code 0 means, beyond its hold and its dry run.</summary>
    public Func<Outcome, bool> Promise { get; init; } = _ => true;

    /// <summary>The node that it is meant to switch off.</summary>
    public string? Fences { get; init; }

    /// <summary>The group in which it changes an id.</summary>
    public string? Renames { get; init; }

    /// <summary>It ends only when all steps of its dry run are done.</summary>
    public bool Settles { get; init; } = true;

    /// <summary>What makes it safe may end by a command from another terminal.</summary>
    public bool IsExclusive { get; init; }

    public override string ToString() => $"{Command} {Arguments}".TrimEnd();
}

/// <summary>The agents' journal and the cluster file of the terminal's node, when a command ends.</summary>
/// <param name="Acts">Since the operator's turn began.</param>
internal sealed record Outcome(int ExitCode, Services Before, IReadOnlyList<Act> Acts, string File)
{
    public Services Now => Before.After(Acts);

    public bool IsRefused => ExitCode is Cli.ExitCode.Unsatisfied or Cli.ExitCode.NoSuchObject or Cli.ExitCode.Exists
        or Cli.ExitCode.Usage;

    public bool IsInForce => ExitCode is Cli.ExitCode.Success or Cli.ExitCode.NotReached;
}
