# Gives the tests of a release today's names of the internal types and members that they use.
s/\bGroupLine\b/GroupConnection/g
s/\bGroupLines\b/GroupConnectionPool/g
s/\bGroupPlace\b/GroupMembership/g
s/\.TryAskAsync(/.TrySendRequestAsync(/g
s/\bLaunch\.Find(/Launch.FindExecutable(/g
s/\.PostAsked(/.PostClientRequest(/g
s/\.ReturnUnseen(/.ReturnUndeliveredMessage(/g
s/Order: WatchedStore\.Commit/Operation: WatchedStore.Commit/g
s/\bconnection\.AskAsync(/connection.SendAsync(/g
