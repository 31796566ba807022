using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// A resource in a constraint, with the optional word before it that names a role or an action. For example,
/// "promoted db" has the word "promoted" and the id "db". The word is empty if there is none.
/// </summary>
internal sealed record Subject(string Word, string Id)
{
    private static readonly (string Word, Role Role)[] Roles =
        [("started", Role.Started), ("promoted", Role.Promoted), ("unpromoted", Role.Unpromoted)];

    public static string[] RoleWords { get; } = [.. Roles.Select(role => role.Word)];

    /// <summary>The role that the word names; <c>Unknown</c> if the word is empty or names an action.</summary>
    public Role Role => Roles.FirstOrDefault(role => role.Word == Word).Role;

    /// <summary>Whether the word is valid only for a promotable clone.</summary>
    public bool RequiresPromotable => Word is "promoted" or "unpromoted" or "promote" or "demote";

    /// <summary>
    /// The clone's id, if the constraint names a role of a globally unique clone. Such a clone is expanded into
    /// numbered instances, and <see cref="Id"/> is then instance 0, which stands for the whole clone. Otherwise null.
    /// </summary>
    public string? RepresentedClone { get; init; }

    public override string ToString() => Word == "" ? Id : $"{Word} {RepresentedClone ?? Id}";
}
