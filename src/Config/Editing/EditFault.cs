namespace Ocf.Scenarios;

/// <summary>Why a cluster file cannot be changed as ordered, and what would be right.</summary>
public sealed record EditFault(EditFaultKind Kind, string Text)
{
    internal static EditFault? Misread(string? text) =>
        text is null ? null : new EditFault(EditFaultKind.Misread, text);
}

/// <summary>What is wrong with an order.</summary>
public enum EditFaultKind
{
    /// <summary>Its words say nothing.</summary>
    Misread,

    /// <summary>What it is about does not exist.</summary>
    Unknown,

    /// <summary>What it makes exists already.</summary>
    Exists,
}
