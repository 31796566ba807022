namespace Ocf.Tests;

/// <summary>Applies <c>corrections.txt</c>, which describes its format, to the files of a release.</summary>
internal static class Corrections
{
    public static void Apply(string release, string tree)
    {
        foreach (var paragraph in File.ReadAllText(Beside.Me("corrections.txt")).TrimEnd().Split("\n\n"))
        {
            Assert.True(paragraph.StartsWith("# "), $"name the wrong result that this corrects:\n{paragraph}");
            var lines = paragraph.Split('\n');
            var edits = After("- ").Zip(After("+").Select(text => text.TrimStart())).ToList();
            foreach (var file in After($"{release} ")) Edit($"{tree}/{file}", edits);

            IEnumerable<string> After(string prefix) =>
                lines.Where(line => line.StartsWith(prefix)).Select(line => line[prefix.Length..]);
        }
    }

    private static void Edit(string file, List<(string Was, string Is)> edits)
    {
        var released = File.ReadAllText(file);
        var edited = edits.Aggregate(released, (text, edit) => text.Replace(edit.Was, edit.Is));
        Assert.True(edited != released, $"no edit fits {file}");
        File.WriteAllText(file, edited);
    }
}
