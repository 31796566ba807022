namespace Ocf.Scenarios;

/// <summary>What happens at the other sites of the arbitrated tickets.</summary>
internal enum RivalAct
{
    Cut,
    Crash,
    AcquireTicket,
}
