using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Configuration;

/// <summary>
/// One setting of a configuration: its path in the cluster file and its value. Vital settings sort first, so that the
/// first difference between two nodes is the most serious.
/// </summary>
/// <param name="IsVital">
/// Nodes that differ in a vital setting must not work together: two coordinators that count votes or resources
/// differently would each believe itself right, and data would be lost. Any other difference merely needs fixing.
/// </param>
/// <param name="Path">Such as <c>nodes.n3.address</c>.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct Setting(
    bool IsVital, [Max(Setting.MaxText)] string Path, [Max(Setting.MaxText)] string Value) : IComparable<Setting>
{
    /// <summary>The maximum length of a path or value, in bytes.</summary>
    public const int MaxText = 800;

    /// <summary>The value as shown in a log or to an administrator: a password or other secret is masked.</summary>
    public string Shown =>
        IsAlertSecret || (IsParameter && Secrets.IsSecret(LastPathSegment, Value)) ? Secrets.MaskText : Value;

    /// <summary>
    /// The value as shown in the status. Readers of the status may lack the right to read the configuration, so every
    /// parameter is masked unless it is known to be harmless.
    /// </summary>
    internal string ValueForStatus =>
        IsParameter && !Secrets.IsHarmless(LastPathSegment, Value) ? Secrets.MaskText : Shown;

    private string LastPathSegment => Path[(Path.LastIndexOf('.') + 1)..];

    private bool IsParameter =>
        Path.Contains(".params.", StringComparison.Ordinal) || Path.Contains(".exec.", StringComparison.Ordinal)
        || Path.Contains(".agent-environment.", StringComparison.Ordinal);

    /// <summary>
    /// Whether this is an alert's parameter or recipient. These are masked whatever their names, because a name does
    /// not reveal a secret: <c>trap_options</c> holds passwords, and a webhook's URL is itself a secret. The exception
    /// is a parameter that is read from a file, because its value here is only the path of that file.
    /// </summary>
    private bool IsAlertSecret =>
        Path.Split('.') is ["alerts", _, .., "params" or "recipients", var name] && !ParameterName.IsFromFile(name);

    public int CompareTo(Setting other)
    {
        if (IsVital != other.IsVital) return IsVital ? -1 : 1;
        return string.CompareOrdinal(Path, other.Path);
    }
}
