namespace Ocf.Lab;

/// <summary>The cluster software that the machines of a lab run.</summary>
internal enum LabStack
{
    Ocf,
    Pacemaker,
}
