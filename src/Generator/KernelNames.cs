namespace Ocf.Generator;

/// <summary>The names and constants of <c>Ocf.Kernel</c> that the generator relies on.</summary>
internal static class KernelNames
{
    public const string Namespace = "Ocf.Kernel";
    public const string Wire = Namespace + ".WireAttribute";
    public const string Message = "global::" + Namespace + ".Message";
    public const string Payload = "global::" + Namespace + ".Payload";
    public const string Record = "global::" + Namespace + ".Record";

    /// <summary>The number of tags in a family. A tag is <c>family * FamilySize + number</c>.</summary>
    public const int FamilySize = 64;
}
