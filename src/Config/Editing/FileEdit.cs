namespace Ocf.Scenarios;

/// <summary>
/// An edit of a cluster file that an administrator requests in the syntax of <c>pcs</c>. The resulting file is
/// validated like any other, so an edit checks only what the file's reader could not know.
/// </summary>
public abstract record FileEdit
{
    /// <summary>
    /// Returns the text of the changed file, or null with the reason in <paramref name="fault"/>. If the edit changes
    /// nothing, it returns the original text.
    /// </summary>
    /// <param name="text">A file without errors.</param>
    public string? Change(string text, out EditFault? fault)
    {
        var source = new SourceText(fileName: "", text);
        if (YamlTree.Read(source, new Diagnostics(source)) is not YamlMapping file)
        {
            fault = EditFault.Misread("this is no cluster file");
            return null;
        }

        var changed = file;
        fault = Change(ref changed);
        if (fault is not null) return null;
        return ReferenceEquals(changed, file) ? text : FormatPreservingWriter.Write(text, file, changed);
    }

    /// <summary>
    /// Notes for the administrator about the last application of this edit, such as that the changed timeout is shared.
    /// </summary>
    internal virtual IReadOnlyList<string> Notes => [];

    /// <summary>Applies the edit to the YAML tree. Returns the error, or null on success.</summary>
    internal abstract EditFault? Change(ref YamlMapping file);
}
