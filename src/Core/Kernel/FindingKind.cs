using System.Text;

namespace Ocf.Kernel;

/// <summary>
/// The declaration of a <see cref="Finding"/>: a static field beside the code that detects the finding. There is no
/// central list. Every output of the status shows what an <see cref="IFindingSource"/> component yields, and the
/// manual's table is generated from these fields.
/// </summary>
/// <param name="code">
/// The stable identifier. Alert rules and scripts use it, so it never changes once it is released.
/// </param>
/// <param name="template">
/// The template of the text. Each <c>{name}</c> stands for an argument, and <c>{remedy}</c> for the remedy.
/// </param>
/// <param name="remedy">How to fix the problem, or where to look. It may have arguments too.</param>
internal sealed class FindingKind(string code, string template, string remedy)
{
    public string Code => code;

    public string Template { get; } = template.Replace("{remedy}", remedy, StringComparison.Ordinal);

    public HealthLevel Level { get; init; } = HealthLevel.Warning;

    /// <summary>How the text is worded. By default it is a predicate, such as "has a slow disk".</summary>
    public FindingForm Form { get; init; } = FindingForm.Predicate;

    /// <summary>The names of the <c>{name}</c> placeholders, in their order in the template and the remedy.</summary>
    public string[] ParameterNames =>
        field ??= [.. FindPlaceholderNames($"{Template} {remedy}").Distinct()];

    /// <summary>Creates a finding of this kind, with any passwords in its arguments masked.</summary>
    /// <param name="values">The arguments, one for each of the <see cref="ParameterNames"/> and in that order.</param>
    public Finding Of(params string[] values)
    {
        // Errors of agents and libraries may quote a password, and every reader of the status can see a finding.
        FindingArgument[] arguments =
            [.. ParameterNames.Zip(values, (name, value) => new FindingArgument(name, Secrets.Mask(value)))];
        return new(code, Level, Form, Node: "", Subject: "", arguments, FillTemplate(Template, arguments),
            FillTemplate(remedy, arguments));
    }

    /// <summary>Creates a finding whose subject is the first argument.</summary>
    public Finding About(params string[] values) => Of(values) with { Subject = values[0] };

    private static IEnumerable<string> FindPlaceholderNames(string text) =>
        text.Split('{').Skip(1).Select(part => part.Split('}')[0]);

    private static string FillTemplate(string template, FindingArgument[] arguments)
    {
        var text = new StringBuilder();
        // After the split, every second part is a placeholder's name. Values are not scanned, so they may have braces.
        foreach (var (index, part) in template.Split('{', '}').Index())
            text.Append(index % 2 == 0 ? part : Array.Find(arguments, argument => argument.Name == part).Value);
        return text.ToString();
    }
}
