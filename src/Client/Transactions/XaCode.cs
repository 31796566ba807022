namespace Ocf.Client;

/// <summary>What a resource manager returns, with the numbers of X/Open XA (C193, chapter 4.5).</summary>
/// <remarks>
/// A branch is one resource manager's part of a global transaction. A heuristic outcome means that the resource manager
/// has ended a branch on its own, without a decision of the transaction manager.
/// </remarks>
public enum XaCode
{
    /// <summary>XA_OK: the call has succeeded.</summary>
    Ok = 0,

    /// <summary>XA_RDONLY: the branch has changed nothing, and has ended.</summary>
    ReadOnly = 3,

    /// <summary>XA_RETRY: the call had no effect, and can be repeated.</summary>
    Retry = 4,

    /// <summary>XA_HEURMIX: the branch was partly committed and partly rolled back without a decision.</summary>
    HeuristicMixed = 5,

    /// <summary>XA_HEURRB: the branch was rolled back without a decision.</summary>
    HeuristicRollback = 6,

    /// <summary>XA_HEURCOM: the branch was committed without a decision.</summary>
    HeuristicCommit = 7,

    /// <summary>XA_HEURHAZ: the branch may have been ended without a decision.</summary>
    HeuristicHazard = 8,

    /// <summary>XA_NOMIGRATE: the branch can be resumed only where it was suspended.</summary>
    NoMigrate = 9,

    /// <summary>XA_RBROLLBACK: rolled back, for a reason that is not given.</summary>
    RolledBack = 100,

    /// <summary>XA_RBCOMMFAIL: rolled back, because communication has failed.</summary>
    RolledBackCommunication = 101,

    /// <summary>XA_RBDEADLOCK: rolled back, because of a deadlock.</summary>
    RolledBackDeadlock = 102,

    /// <summary>XA_RBINTEGRITY: rolled back, because it would violate the integrity of the data.</summary>
    RolledBackIntegrity = 103,

    /// <summary>XA_RBOTHER: rolled back, for a reason that has no code.</summary>
    RolledBackOther = 104,

    /// <summary>XA_RBPROTO: rolled back, because of a protocol error in the resource manager.</summary>
    RolledBackProtocol = 105,

    /// <summary>XA_RBTIMEOUT: rolled back, because it took too long.</summary>
    RolledBackTimeout = 106,

    /// <summary>XA_RBTRANSIENT: rolled back, and another attempt may succeed.</summary>
    RolledBackTransient = 107,

    /// <summary>XAER_ASYNC: an asynchronous call is under way.</summary>
    AsyncPending = -2,

    /// <summary>XAER_RMERR: the branch has failed. After a commit it means that the work is rolled back.</summary>
    ResourceError = -3,

    /// <summary>XAER_NOTA: there is no such branch.</summary>
    UnknownXid = -4,

    /// <summary>XAER_INVAL: the arguments make no sense.</summary>
    InvalidArgument = -5,

    /// <summary>XAER_PROTO: the call is not allowed in this state.</summary>
    ProtocolError = -6,

    /// <summary>XAER_RMFAIL: the resource manager is unavailable.</summary>
    ResourceUnavailable = -7,

    /// <summary>XAER_DUPID: the branch exists already.</summary>
    DuplicateXid = -8,

    /// <summary>XAER_OUTSIDE: the connection does work outside of a global transaction.</summary>
    Outside = -9,
}
