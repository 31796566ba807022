using Ocf.Client;
using Ocf.Generator.Tests;

namespace Ocf.Tests.Operator;

/// <summary>The status before a command, and the terminal, node and subject that the seed has chosen.</summary>
internal sealed record Scene(FuzzRandom FuzzRandom, ClusterStatus Status, string Terminal, string Node, string Subject)
{
    /// <summary>The groups in which an old file may have other ids.</summary>
    public IReadOnlyCollection<string> Renamed { get; init; } = [];

    public string Id => IdOf(Subject);

    public string Group => Services.GroupOf(Subject);

    public string GroupId => IdOf(Group);

    /// <summary>The id of a subject that has an agent.</summary>
    public string Primitive => IdOf(Subject == Services.Group ? "disk" : Subject);

    public string NewId => Id == Subject ? $"{Subject}2" : Subject;

    public bool AreAllUp => Status.Nodes.All(each => each.IsMember);

    public static Scene Draw(FuzzRandom dice, ClusterStatus status) => new(
        dice, status, dice.Pick([.. status.Nodes.Where(each => each.IsMember)]).Name, dice.Pick(status.Nodes).Name,
        dice.Pick(Services.Subjects));

    /// <summary>With the subject and the node of the hold, as far as it names them.</summary>
    public Scene About(Hold hold) =>
        this with { Subject = hold.Subject == "" ? Subject : hold.Subject, Node = hold.Node == "" ? Node : hold.Node };

    public string IdOf(string subject) => Status.Resources.SelectMany(each => (string[])[each.Id, each.Group])
        .FirstOrDefault(id => Services.SubjectOf(id) == subject) ?? subject;

    public string OneOf(params string[] words) => FuzzRandom.Pick(words);
}

internal static class Choices
{
    public static T Pick<T>(this FuzzRandom dice, IReadOnlyList<T> all) => all[dice.Below(all.Count)];

    public static bool Chance(this FuzzRandom dice, int percent) => dice.Below(100) < percent;
}
