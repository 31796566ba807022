using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>A resource in a constraint, with the optional word before it that names a role or an action.</summary>
internal sealed record Subject(string Word, string Id)
{
    private static readonly (string Word, Role Role)[] Roles =
        [("started", Role.Started), ("promoted", Role.Promoted), ("unpromoted", Role.Unpromoted)];

    public static string[] RoleWords { get; } = [.. Roles.Select(role => role.Word)];

    public Role Role => Roles.FirstOrDefault(role => role.Word == Word).Role;

    /// <summary>Whether the word is valid only for a promotable clone.</summary>
    public bool RequiresPromotable => Word is "promoted" or "unpromoted" or "promote" or "demote";

    /// <summary>
    /// The id of the globally unique clone for which this instance stands as a whole, or null if the subject means only
    /// the resource <see cref="Id"/>.
    /// </summary>
    public string? RepresentedClone { get; init; }

    public override string ToString() => Word == "" ? Id : $"{Word} {RepresentedClone ?? Id}";
}
