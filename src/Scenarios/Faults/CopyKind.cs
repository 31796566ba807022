namespace Ocf.Scenarios;

/// <summary>How a second cluster with the same name and key has come about.</summary>
internal enum CopyKind
{
    Restored,
    Cloned,
}
