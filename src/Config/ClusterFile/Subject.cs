using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>A resource in a constraint, and the word before it that says in which role or by which action.</summary>
internal sealed record Subject(string Word, string Id)
{
    private static readonly (string Word, Role Role)[] Roles =
        [("started", Role.Started), ("promoted", Role.Promoted), ("unpromoted", Role.Unpromoted)];

    public static string[] WordsOfRoles { get; } = [.. Roles.Select(role => role.Word)];

    public Role Role => Roles.FirstOrDefault(role => role.Word == Word).Role;

    public bool NeedsRoles => Word is "promoted" or "unpromoted" or "promote" or "demote";

    /// <summary>The globally unique clone for which this instance stands; null if it stands for itself.</summary>
    public string? Whole { get; init; }

    public override string ToString() => Word == "" ? Id : $"{Word} {Whole ?? Id}";
}
