namespace Ocf.Scenarios;

/// <summary>What the <c>other-site</c> step does at the other sites that compete for the arbitrated tickets.</summary>
internal enum OtherSiteAction
{
    /// <summary>The other sites reach no arbiter.</summary>
    Cut,

    /// <summary>The other sites lose power.</summary>
    Crash,
    AcquireTicket,
}
