namespace Ocf.Kernel;

/// <summary>
/// The protocol level that each feature needs. A cluster uses a feature only once all its nodes support that level.
/// Code compares a level only with these constants, so their uses show all that changes in a rolling upgrade.
/// This is a lookup table: docs/reference/protocol-levels.md is generated from it, with one row for each constant and
/// its trailing comment.
/// </summary>
internal static class FeatureLevel
{
    public const int ReplicatedState = 2; // The replicated state, with attributes and backups
    public const int ConfigurationChanges = 2; // Changes of the configuration while the cluster runs
    public const int VoteChanges = 2; // Votes change without a restart
    public const int Locks = 2; // The lock manager
    public const int ProcessGroups = 2; // Process groups and their quorum
    public const int Transactions = 2; // Transactions and the transactional store
    public const int StoreNumbers = 2; // A node's store can be told from those on its earlier disks
    public const int BadLinks = 2; // Heartbeats report bad links, and the oldest member leads
    public const int NetworkBeats = 2; // Each redundant network is monitored
    public const int SizeProbes = 2; // Probes find links that lose large datagrams
    public const int RemoteNodes = 2; // Remote nodes
    public const int LeaveWatches = 2; // Clients can watch and veto the leave of another member
    public const int MoreCommands = 2; // Lifetimes, and commands such as `ban`, `restart` and `maintenance`
    public const int CommandKeys = 2; // Commands have numbers and keys
    public const int LiveMigration = 2; // Live migration
    public const int FenceCommands = 2; // Fencing on an operator's command
    public const int DeviceChecks = 2; // Members share the results of their checks of fence devices
    public const int WatchdogLeases = 2; // Members grant the leases that feed watchdogs

    public const int ClientSessions = 3; // Clients retry changes within sessions
    public const int ClientLeases = 3; // A quorum renews the lease of a node's locks and elections
    public const int StateReserves = 3; // The replicated state reserves room for the cluster's own entries
    public const int CatchUpMarkers = 3; // The coordinator waits for the attributes of a returning member
    public const int ForgottenTerms = 3; // A node on an empty disk records up to which term it has forgotten
    public const int RemoteBoots = 3; // Each incarnation of a remote node renews its boot
    public const int PrimaryGuards = 3; // A process group's primary reuses no number of a lost disk
    public const int RevisionParts = 3; // A packed cluster file may exceed 32 KiB
    public const int ChangesInView = 3; // Only a change of nodes, votes or quorum options needs a new view
    public const int Definitions = 3; // A changed or deleted resource is stopped by the definition that started it
    public const int RemovalProofs = 3; // A removed node leaves, and its removal rests on proof that it is off
    public const int Generations = 3; // Recovery from the loss of a majority, and restores
    public const int Electorates = 3; // Tie-breakers, witnesses, `last-man-standing` and zones
    public const int PairTransitions = 3; // Nodes record a change from `two-node` to a majority
    public const int Confinement = 3; // A zone recovers its resources without waiting for other zones
    public const int Tickets = 3; // Tickets that arbiters grant
    public const int Alerts = 3; // Alert agents
    public const int CommandRetries = 3; // Commands can be retried
    public const int MemberCommands = 3; // `disable` takes a member of a group, and `restart` a whole group
    public const int Survival = 3; // The survival forecast
    public const int PromotionBans = 3; // Bans of a promotion, and permanent promotion scores
    public const int Detaching = 3; // A daemon can end and leave its unmanaged resources running
    public const int StorageRestarts = 3; // The restart after unfencing is announced
    public const int AbsenceReports = 3; // The wait for a watchdog continues across views

    public const int Identity = 4; // A cluster has an identity, and keeps the nodes of others out
    public const int Ancestry = 4; // Recoveries are ordered by ancestry, not by their numbers
    public const int NewDisks = 4; // A node on an empty or rolled-back disk votes only once it has caught up
    public const int IncarnationFloors = 4; // Peers correct an incarnation that is too low
    public const int FoundingZones = 4; // Zones bind a cluster from its first view
    public const int PairProofs = 4; // A former pair can prove that neither half counts by `two-node` any more
    public const int WitnessAddress = 4; // A view can claim the vote of a witness that the file no longer names
    public const int Handovers = 4; // A node that leaves passes the deciding vote on
    public const int ServiceWeights = 4; // A witness prefers the half that runs the services
    public const int Provenance = 4; // Witnesses tell a cluster from its copies
    public const int TicketLessees = 4; // Arbiters of tickets tell a site from its copies
    public const int KeyRotation = 4; // `ocf cluster rotate-key` takes a new key to all nodes
    public const int AuditedEdits = 4; // The audit trail names the command that has changed the configuration
    public const int TicketHandovers = 4; // A site that cannot use a ticket, or shuts down, hands it over
    public const int TicketRelays = 4; // A member reaches the arbiters of a ticket through another one
    public const int MemberWarnings = 4; // The status and the forecast count the warnings of every member
    public const int MemberTrials = 4; // All members check a change first, and one that cannot follow hands over
    public const int TimesToLive = 4; // Entries with a time to live
    public const int Semaphores = 4; // Nodes take requests for semaphores
    public const int RemovalMarks = 4; // A snapshot can prove that a watch has missed nothing
    public const int FailedMessages = 4; // Queues limit attempts, and a message can be listed, removed and retried
    public const int KeepAlives = 4; // Keep-alives, and `fast-detection`
    public const int CheckedMoves = 4; // A move that does not happen is refused or withdrawn
    public const int Switchovers = 4; // `switchover`, `force-promote`, and the copies of a database in the status
    public const int Countdowns = 4; // Lifetimes need no wall clock, and members compare their clocks
    public const int SharedClaimants = 4; // A dry run on any member knows which members reach the witness
    public const int Complaints = 4; // A node that sends invalid messages is excluded
    public const int ArmedWatchdogs = 4; // Nodes report the watchdogs that they have armed
    public const int Disarming = 4; // `ocf fence disarm`
    public const int RebootLimits = 4; // A node that is fenced again within the `fence-loop-window` stays off
    public const int UnfencingAgents = 4; // Members share which fence agents ask for unfencing
    public const int RememberedNodes = 4; // Without startup fencing, a restart forgets no node that was seen
    public const int Databases = 4; // The agent `ocf:ocf:postgresql`

    public const int CopyConditions = 5; // A copy of a database reports that it is incomplete, unreachable or replaying
    public const int PairBoots = 5; // One node of a pair stores in which boot it has learnt that its peer is off
    public const int Admission = 5; // A node gets resources only once it can be fenced, and not while on probation
    public const int AwaitedReturns = 5; // A leave waits for the nodes that restart for their watchdogs
    public const int Stages = 5; // Learners, removed nodes that stand down, and procedures that outlive their node
    public const int QueueRetries = 5; // A message that fails keeps its place at first, and is then retried with pauses
    public const int UnseenMessages = 5; // A message that has not reached its worker goes back without an attempt
    public const int FailedPrimaries = 5; // A failed primary keeps its role until its users have stopped
    public const int OverdueScores = 5; // A promotion score that is not committed yet moves no primary
    public const int OrderedShutdown = 5; // At a stop of the cluster, replicas wait for the node of their primary
    public const int Reprobes = 5; // What is managed again waits for its probes on all nodes
    public const int Renames = 5; // Commands and promotion scores follow a rename or a regrouping
    public const int Addresses = 5; // `libcfg` gives the addresses that the node uses, and resolves no host name
    public const int Findings = 5; // Members report findings with codes, and the gauges that conditions ask for
    public const int DatabaseProcedures = 5; // `ocf database`, and the settings, slots and archive of each copy
    public const int AuditRecords = 5; // Commands, changes by administrators and other changes are audited apart
    public const int EvictionHints = 5; // A full topic remembers where the oldest event of each priority is
    public const int CommitNotices = 5; // A follower learns of a commit by a message that needs no answer

    public const int PlugChecks = 6; // The test of a fence device has another member ask for the node's own plug
    public const int Notices = 6; // Members report notices, which do not lower the health
    public const int UnknownAttributes = 6; // A node tells agents that it has not received the attributes yet
    public const int VerifiedRestores = 6; // A restore has more kinds of target, shows its end, and can be undone
    public const int FullDatabaseDisks = 6; // A primary whose disk is full gives way to a standby with room
    public const int DisplacedCopies = 6; // A report keeps the position of a needed copy while its node runs another
    public const int OrphanUsers = 6; // An orphan names the resources that must stop before it does
    public const int RemoteWatchdogs = 6; // A member that hears a remote node vouches for the watchdog in its file
    public const int Tombstones = 6; // A removed node keeps its number until it has stood down, or is wiped
    public const int Cancellations = 6; // `ocf cluster cancel`
    public const int RefusedRotations = 6; // A key rotation that is refused or cancelled deletes its new key
    public const int DeferredVotes = 6; // A node that makes the votes even gets its vote once it has caught up
    public const int VotelessSurvivors = 6; // A recovery gives a vote to a survivor if none has one
    public const int SlowBoots = 6; // A node that stays slow does not arm its watchdog in every boot
    public const int RelayedRestarts = 6; // A member passes an announced restart on to the nodes that join
    public const int Strangers = 6; // A node without quorum fetches a revision from a node that its file lacks
    public const int IdleHolders = 6; // An arbiter says when the holder of a ticket cannot run its resources
}
