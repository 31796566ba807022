using Ocf.Real;

namespace Ocf.Cli;

/// <summary>Formats the descriptions of resource agents as text for the terminal.</summary>
internal static class AgentText
{
    private const int Width = 100;

    public static void WriteList(IReadOnlyList<DescribedAgent> agents, TextWriter output)
    {
        var width = agents.Select(each => each.Agent.ToString().Length).DefaultIfEmpty().Max();
        foreach (var agent in agents)
        {
            var text = agent.Description?.ShortText ?? $"(cannot be read: {agent.Faults[0]})";
            output.WriteLine($"{agent.Agent.ToString().PadRight(width)}  {text}".TrimEnd());
        }
    }

    /// <param name="full">Whether to include the long description of every parameter.</param>
    public static void Write(DescribedAgent agent, bool full, TextWriter output)
    {
        if (agent.Description is not { } description) return;
        output.WriteLine($"{agent.Agent}: {description.ShortText}".TrimEnd(' ', ':'));
        output.WriteLine();
        WriteWrapped(description.LongText, indent: "", output);
        output.WriteLine();
        output.WriteLine("Parameters");
        var nameWidth = description.Parameters.Select(each => each.Name.Length).DefaultIfEmpty().Max();
        foreach (var parameter in description.Parameters)
        {
            var nameAndType = $"  {parameter.Name.PadRight(nameWidth)}  {parameter.Type,-7}";
            output.WriteLine($"{nameAndType}  {FormatTraits(parameter)}{parameter.ShortText}".TrimEnd());
            if (full && parameter.LongText != "")
                WriteWrapped(parameter.LongText, new string(' ', nameWidth + 4), output);
        }

        output.WriteLine();
        output.WriteLine("Actions");
        foreach (var action in description.Actions)
            output.WriteLine($"  {action.Name,-14}  {FormatHints(action)}".TrimEnd());
    }

    private static string FormatTraits(AgentParameter parameter)
    {
        var traits = new List<string>();
        if (parameter.IsRequired) traits.Add("required");
        if (parameter.UniqueGroup == parameter.Name) traits.Add("unique");
        else if (parameter.UniqueGroup != "") traits.Add($"unique in {parameter.UniqueGroup}");
        if (parameter.IsReloadable) traits.Add("reloadable");
        if (parameter.IsDeprecated) traits.Add("deprecated");
        if (parameter.Choices.Count > 0) traits.Add($"one of {string.Join(", ", parameter.Choices)}");
        if (parameter.Default is { Length: > 0 } value) traits.Add($"default {value}");
        return traits.Count == 0 ? "" : $"({string.Join(", ", traits)}) ";
    }

    private static string FormatHints(AdvertisedAction action)
    {
        var hints = new List<string>();
        if (action.Timeout is { } timeout) hints.Add($"timeout {HumanFormat.ExactDuration(timeout)}");
        if (action.Interval is { } interval) hints.Add($"every {HumanFormat.ExactDuration(interval)}");
        if (action.Depth > 0) hints.Add($"depth {action.Depth}");
        if (action.Role != "") hints.Add($"role {action.Role}");
        return string.Join(", ", hints);
    }

    private static void WriteWrapped(string text, string indent, TextWriter output)
    {
        foreach (var paragraph in text.Split('\n'))
        {
            var line = "";
            foreach (var word in paragraph.Split(' '))
            {
                if (line.Length > 0 && indent.Length + line.Length + 1 + word.Length > Width)
                {
                    output.WriteLine(indent + line);
                    line = "";
                }

                line += line.Length == 0 ? word : " " + word;
            }

            output.WriteLine((indent + line).TrimEnd());
        }
    }
}
