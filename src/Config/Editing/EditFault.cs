namespace Ocf.Scenarios;

/// <summary>Why an edit of a cluster file failed, and how to fix it.</summary>
public sealed record EditFault(EditFaultKind Kind, string Text)
{
    /// <summary>Wraps the message about an invalid edit. Returns null if there is no message.</summary>
    internal static EditFault? Misread(string? text) =>
        text is null ? null : new EditFault(EditFaultKind.Misread, text);
}

/// <summary>The kind of error in an edit.</summary>
public enum EditFaultKind
{
    /// <summary>The edit is invalid as written.</summary>
    Misread,

    /// <summary>The object to change does not exist.</summary>
    Unknown,

    /// <summary>The object to create already exists.</summary>
    Exists,
}
