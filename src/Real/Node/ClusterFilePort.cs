using System.Net;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// Performs the parts of a configuration change that need the real machine: parsing and writing cluster files, loading
/// keys, resolving host names and binding sockets. The work runs off the node's thread.
/// </summary>
/// <remarks>
/// A component drives a change by a sequence of calls. <see cref="ParseFile"/> parses a proposed file, and
/// <see cref="TryFile"/> and <see cref="InspectChange"/> check it. Once the members have agreed on it as a revision,
/// each node handles <see cref="ParseRevision"/>, then <see cref="PrepareRevision"/>, which loads the keys and tries
/// the addresses, and then <see cref="InstallRevision"/>. A "live" revision is applied to the running node, and any
/// other ends the incarnation, so that the next one starts with it.
/// </remarks>
/// <param name="parseFile">Parses a cluster file, given its bytes and the name to use for it in remarks.</param>
/// <param name="start">The cluster file with which this incarnation started, and its parsed settings.</param>
internal sealed class ClusterFilePort(
    NodeProcessOptions options,
    Func<byte[], string, NodeSettings> parseFile,
    RealNode node,
    ConfigurationFiles files,
    HostNames hosts,
    NodeLog log,
    (byte[] File, NodeSettings Settings) start) : IClusterFile
{
    private const int MaxOutsiderAddresses = 8;

    private static readonly TimeSpan LookupInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan CompareInterval = TimeSpan.FromSeconds(2);

    // The serial queue. It runs the work that changes files or the fields below, one task at a time.
    private readonly TaskFactory _serialQueue = new(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler);
    private readonly KeyFolder _keys = new(options.ConfigPath, node.Configuration.Name);
    private readonly ClusterFileExporter _exporter = new(options.ConfigPath, files, log);

    // Caches the last file parsed, because a node usually applies a file right after checking it.
    private ParsedClusterFile? _lastParsed;

    // The key that the last PrepareRevision has loaded, for the InstallRevision that follows; null before the first.
    private ClusterKey? _preparedKey;

    // The configuration and the settings that were parsed from the running cluster file.
    private ClusterConfiguration _installed = node.Configuration;
    private NodeSettings _settings = start.Settings;

    // The highest revision number that was parsed.
    private ulong _highestParsedRevision;

    // The number of the last revision that could not be prepared or installed.
    private ulong _failedRevision;

    // The number of the last revision that RecordHistory has recorded; null before the first.
    private ulong? _lastRecordedRevision;

    // The state of the cluster file that was last reported to the node.
    private FileState? _reportedState;

    // Set when the incarnation ends. From then on the serial queue changes nothing.
    private bool _isStopped;

    /// <summary>
    /// Raised when the node has installed a revision, with that revision's rules for local client access.
    /// </summary>
    public event Action<AccessOptions>? Installed;

    /// <summary>
    /// Raised when this incarnation must end, so that the next one starts with the given configuration.
    /// </summary>
    public event Action<NextConfiguration>? RestartRequested;

    /// <summary>The cluster file that the node runs, and its revision.</summary>
    public NextConfiguration Running { get; private set; } =
        new(start.File, node.Configuration.Agreed with { IsNew = false });

    /// <summary>
    /// Whether <see cref="Running"/> has yet to be written to disk. See <see cref="InstallRevision.MayWriteLater"/>.
    /// </summary>
    public bool IsUnwritten { get; private set; }

    /// <summary>
    /// The parsed configuration of the running cluster file. The node's own thread applies it a moment later.
    /// </summary>
    public ClusterConfiguration Cluster => _installed;

    /// <summary>
    /// The configuration to report to clients. If a later revision could not be applied, this has that revision's
    /// number, an empty text and the old file. The command lines of earlier releases recognise the failure by that.
    /// </summary>
    public NextConfiguration ReportedConfiguration =>
        _failedRevision > Running.Agreed.Number
            ? Running with { Agreed = new AgreedText(_failedRevision, Text: "") }
            : Running;

    /// <summary>
    /// Whether the node runs a file that was edited by hand after its last revision. Only then does the running
    /// revision record the votes from before the edit.
    /// </summary>
    private bool IsRunningEditedFile => Running.Agreed.VotesBeforeEdit != 0;

    /// <summary>Handles a component's call in the background, and posts the reply to the node's thread.</summary>
    public void Ask(int component, ConfigurationCall call) => _ = Task.Run(async () =>
    {
        Reply? reply;
        try
        {
            reply = await DispatchAsync(call).ConfigureAwait(false);
            if (reply is FileParsed { File: { } file } parsed)
            {
                // Add what each fence device cuts (power, storage or network), as its agent's meta-data declare.
                var withDeviceScopes = await node.ApplyDeviceScopesAsync(file.Cluster).ConfigureAwait(false);
                reply = parsed with { File = file with { Cluster = withDeviceScopes } };
            }
        }
        catch (Exception fault)
        {
            // A revision reaches all nodes at once, so even a bug here must not crash the node.
            var isExpected = fault is ConfigurationFault or IOException or UnauthorizedAccessException;
            reply = CreateFailureReply(call, isExpected ? fault.Message : $"a bug of ours: {fault}");
        }

        if (reply is not null) node.Pump.PostReply(component, reply);
    });

    /// <returns>Null if the call has no reply, or the incarnation is ending.</returns>
    private async Task<Reply?> DispatchAsync(ConfigurationCall call)
    {
        if (call is PrepareRevision { File.Cluster: var nextConfiguration })
            await hosts.LookUpAsync(GetNewHostNames(nextConfiguration)).ConfigureAwait(false);
        return call switch
        {
            ReadStartFile => Pack(
                call.Id, start.File, start.Settings, $"{Accounts.CurrentUserName}@{Environment.MachineName}"),
            ParseFile parse => await ParseProposalAsync(parse).ConfigureAwait(false),
            ParseRevision parse => ParseAgreedRevision(parse),
            EditFile edit => options.Edit?.Invoke(edit)
                ?? throw new ConfigurationFault("this program cannot edit a cluster file; use 'ocf config apply'"),
            MakeKey make => _keys.GenerateKey(make),
            ReadRetiredKey retired => LoadRetiredKey(retired),
            ReachOutsiders outsiders => await ReachOutsidersAsync(outsiders).ConfigureAwait(false),
            TryFile trial => await TestFileAsync(trial).ConfigureAwait(false),
            InspectChange inspect => await InspectAsync(inspect).ConfigureAwait(false),
            _ => await _serialQueue.StartNew(() => _isStopped ? null : HandleSerialCall(call)).ConfigureAwait(false),
        };
    }

    /// <summary>Makes a revision durable. From then on the node never goes back to an earlier one.</summary>
    /// <param name="mayWriteLater">If true, a failure only logs a warning, and the write is retried later.</param>
    public void Persist(NextConfiguration next, bool mayWriteLater)
    {
        try
        {
            CommitAndExport(next);
            IsUnwritten = false;
        }
        catch (Exception fault) when (mayWriteLater && fault is IOException or UnauthorizedAccessException)
        {
            if (!IsUnwritten) log.Warning("config", $"cannot write change {next.Agreed.Number} yet: {fault.Message}");
            IsUnwritten = true;
        }
    }

    /// <summary>Commits a revision to the data directory, and then exports it to the cluster file.</summary>
    private void CommitAndExport(NextConfiguration next)
    {
        // If the disk is nearly full, this frees reserved space for the duration of the writes.
        using var borrowedDiskSpace = node.Reserve.LendForConfigurationFiles();
        var wasCommitted = files.IsCommitted(next);
        if (!wasCommitted)
        {
            var number = next.Agreed.Number;
            RecordRunningFile();
            if (files.SaveIfForked(number, next.File) is { } saved)
                log.Warning(
                    "config", $"change {number} may lack changes that only this node had; its file is in {saved}");
            files.Commit(next.Agreed, edited: IsRunningEditedFile ? Running.File : null);
        }

        // If the revision was committed earlier, it may have been exported too, and a later edit by hand must be kept.
        _exporter.Export(next, Running.File, keepsEdit: wasCommitted);
    }

    /// <summary>
    /// Periodically resolves the nodes' host names and applies changed addresses, until <see cref="StopAsync"/>.
    /// </summary>
    public async Task FollowHostNamesAsync()
    {
        var haveAddressesChanged = false;
        while (await _serialQueue.StartNew(() => ApplyHostNames(haveAddressesChanged)).ConfigureAwait(false))
        {
            // Wait for an additional token timeout, because a healthy peer may be silent for that long.
            await Task.Delay(LookupInterval + _installed.Timing.Token).ConfigureAwait(false);
            var recentSenders = node.Network.DrainRecentSenders();
            haveAddressesChanged = await hosts.RefreshAsync(_installed, node.Self, recentSenders).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Periodically reports changes that something else has made to the cluster file or a key, and retries failed
    /// writes, until <see cref="StopAsync"/>.
    /// </summary>
    public async Task WatchFileAsync()
    {
        while (!Volatile.Read(ref _isStopped))
        {
            // Read outside the serial queue, because the read may hang. Discard the result if a revision is installed
            // meanwhile.
            var running = Running;
            var state = files.Compare(running.File);
            var keyFault = FindKeyFault();
            var history = await node.AskAsync(ReadUnrecordedHistory).ConfigureAwait(false);
            await _serialQueue.StartNew(() =>
            {
                if (_isStopped || !ReferenceEquals(running, Running)) return;
                ReportFileState(state);
                if (keyFault is not null && keyFault != node.KeyFault) log.Error("config", keyFault);
                node.KeyFault = keyFault;
                if (IsUnwritten) Persist(Running, mayWriteLater: true);
                else _exporter.Retry(Running);
                if (history.Length > 0) RecordHistory(history);
            }).ConfigureAwait(false);
            await Task.Delay(CompareInterval).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Waits for the current write and prevents further ones, because the next incarnation may soon own the files.
    /// </summary>
    public Task StopAsync() => _serialQueue.StartNew(() => _isStopped = true);

    private static FileParsed CreateParseReply(long id, ConfigurationChange change, string text, NodeSettings settings)
    {
        if (settings.Cluster is not { } cluster)
        {
            var errors = settings.Remarks.Where(remark => remark.IsError).Select(remark => remark.Text);
            return new FileParsed(id, File: null, [.. errors]);
        }

        var parsed = new ParsedClusterFile(change.File, text, cluster, settings)
        {
            By = change.By,
            HasCommandedModes = settings.HasCommandedModes,
            KeyFiles = [.. KeyFilesOf(settings)],
        };
        return new FileParsed(id, parsed, Errors: []);
    }

    private static IEnumerable<string> KeyFilesOf(NodeSettings settings) =>
        new[] { settings.KeyFile, settings.FormerKeyFile }.Except([""]);

    /// <summary>Compresses a parsed file into the text that the replicated state stores.</summary>
    private static FileParsed Pack(long id, byte[] file, NodeSettings settings, string author)
    {
        // Use ASCII only, because the text is split into parts by characters while their size limit is in bytes.
        var asciiAuthor = string.Concat(author.Select(letter => letter is > ' ' and <= '~' ? letter : '_'));
        var change = new ConfigurationChange(DateTimeOffset.UtcNow, asciiAuthor == "" ? "unknown" : asciiAuthor, file);
        return CreateParseReply(id, change, change.ToString(), settings);
    }

    /// <summary>Returns the replicated revisions that <see cref="RecordHistory"/> has not recorded yet.</summary>
    private AgreedText[] ReadUnrecordedHistory(Stack stack) =>
        stack.Components.OfType<ConfigurationChanges>().FirstOrDefault()?.HistoryAfter(_lastRecordedRevision) ?? [];

    /// <summary>Parses a proposed file. A new host name in it that does not resolve is an error.</summary>
    private async Task<FileParsed> ParseProposalAsync(ParseFile call)
    {
        var file = call.Content.Bytes.ToArray();
        var reply = Pack(call.Id, file, parseFile(file, "the new configuration"), call.By);
        _lastParsed = reply.File as ParsedClusterFile;
        if (reply.File?.Cluster is not { } next) return reply;
        var names = GetNewHostNames(next);
        await hosts.LookUpAsync(names).ConfigureAwait(false);
        string[] errors = [.. names.Intersect(hosts.UnresolvedNames(next)).Select(HostNames.DescribeUnresolved)];
        return errors.Length == 0 ? reply : new FileParsed(call.Id, File: null, errors);
    }

    private FileParsed ParseAgreedRevision(ParseRevision call)
    {
        var (number, text) = call.Revision;
        _highestParsedRevision = Math.Max(_highestParsedRevision, number);
        return Unpack(call.Id, text, $"change {number}");
    }

    /// <summary>Decompresses and parses the text of a revision.</summary>
    /// <param name="name">What error messages call the file.</param>
    private FileParsed Unpack(long id, string text, string name)
    {
        if (_lastParsed is { } known && known.Text == text) return new FileParsed(id, known, Errors: []);
        var change = ConfigurationChange.Parse(text)
            ?? throw new ConfigurationFault("no cluster file was written there; apply one with 'ocf config apply'");
        return CreateParseReply(id, change, text, parseFile(change.File, name));
    }

    /// <summary>Tests whether this machine could run a proposed file. Null if the incarnation is ending.</summary>
    private async Task<FileTried?> TestFileAsync(TryFile call)
    {
        var parsed = Unpack(call.Id, call.Text, "the new configuration");
        if (parsed.File is not ParsedClusterFile file) return new FileTried(call.Id, parsed.Errors[0]);
        _lastParsed = file;
        var names = GetNewHostNames(file.Cluster);
        var machineCheck = new MachineCheck(node, hosts);
        await hosts.LookUpAsync(names).ConfigureAwait(false);
        // Problems with agents and databases do not reject the file. The first is added to the reply's warning (Doubt).
        var agentWarning = await node.ReplacedAgents.FindMissingAsync(_installed, file.Cluster).ConfigureAwait(false);
        agentWarning ??=
            await node.Parameters.FindBrokenDatabaseAsync(_installed, file.Cluster, node.Self, IsActiveAsync)
                .ConfigureAwait(false);
        var trialResult = await _serialQueue.StartNew(() =>
        {
            if (_isStopped) return null;
            var key = LoadKey(file, isCommitted: false);
            return machineCheck.Run(call.Id, key, _installed, file.Cluster, names);
        }).ConfigureAwait(false);
        if (trialResult is null || agentWarning is null) return trialResult;
        var warning = trialResult.Doubt == "" ? agentWarning : $"{agentWarning}; {trialResult.Doubt}";
        return trialResult with { Doubt = warning };
    }

    /// <summary>
    /// Resolves the addresses of nodes outside the configuration, and lets the network talk to them. The lookup is
    /// separate from the members' lookup, so that it cannot change their addresses. Packets go to every address of an
    /// outsider, because only it knows which one it has bound.
    /// </summary>
    private async Task<Reply?> ReachOutsidersAsync(ReachOutsiders call)
    {
        var resolver = new HostNames(dataDirectory: null);
        var distinctHosts = call.Nodes.SelectMany(each => each.Addresses).Distinct();
        await resolver.LookUpAsync(distinctHosts.Where(host => resolver.AddressesOf(host) is [])).ConfigureAwait(false);
        var addresses =
            from outsider in call.Nodes
            from host in outsider.Addresses.Index()
            from address in resolver.AddressesOf(host.Item).Take(MaxOutsiderAddresses)
            let port = outsider.Port > 0 ? outsider.Port : NodeConfiguration.DefaultPort
            select new OutsiderAddress(outsider.Id, host.Index, new IPEndPoint(address, port).Serialize());
        node.Network.SetOutsiders(call.Id, call.AcceptsStrangers, RetiredKeysOf(call), [.. addresses]);
        return null;
    }

    /// <summary>Imports the retired keys: old cluster keys that removed nodes may still use.</summary>
    private List<(NodeId Node, ClusterKey Key)> RetiredKeysOf(ReachOutsiders call)
    {
        List<(NodeId, ClusterKey)> keys = [];
        foreach (var (removed, exported) in call.Keys)
            if (ClusterKey.Import(exported.Bytes.Span, _installed.Name) is { } key)
                keys.Add((removed, key));
        return keys;
    }

    /// <summary>
    /// Reads a retired key. Returns no key if it is still in use under another file name, because a key in use must not
    /// enter the replicated state.
    /// </summary>
    private RetiredKeyRead LoadRetiredKey(ReadRetiredKey call)
    {
        var key = _keys.Load(call.File);
        return node.Network.SharesKeyWith(key)
            ? new RetiredKeyRead(call.Id)
            : new RetiredKeyRead(call.Id, new Payload(key.Export()), key.Digest);
    }

    private Task<bool> IsActiveAsync(Resource resource) => node.AskAsync(stack =>
    {
        var index = node.Configuration.FindResource(resource.Id);
        if (index < 0) return false;
        var state = stack.Of<IInstantiation>().StateOf(index);
        return state.IsRunning() || state.IsChanging();
    });

    /// <summary>
    /// Loads the keys that a cluster file names. If their file names are unchanged, the node already has the keys in
    /// memory, and falls back on those if the read hangs. For a committed revision, which the node has to apply, it
    /// also falls back if the read fails. For a mere proposal, a failed read throws.
    /// </summary>
    private ClusterKey LoadKey(ParsedClusterFile file, bool isCommitted)
    {
        if (file.Settings.KeyFile != _settings.KeyFile || file.Settings.FormerKeyFile != _settings.FormerKeyFile)
            return options.LoadSharedKey(file.Settings, file.Cluster);
        var loading = Task.Run(() => options.LoadSharedKey(file.Settings, file.Cluster));
        Task.WaitAny([loading], ClusterFileExporter.Timeout);
        // For a failed load, GetResult throws its exception.
        var usesResult = loading.IsCompletedSuccessfully || (loading.IsFaulted && !isCommitted);
        return usesResult ? loading.GetAwaiter().GetResult() : node.Network.Key;
    }

    /// <summary>
    /// Returns what is wrong with the key file, or null. A node keeps its key in memory, so without this check a lost
    /// file would go unnoticed until the next start.
    /// </summary>
    private string? FindKeyFault()
    {
        try
        {
            return node.Network.SharesKeyWith(options.LoadSharedKey(_settings, _installed))
                ? null
                : $"{_settings.KeyFile} is not the key that the nodes use; copy that from another node";
        }
        catch (Exception fault) when (fault is ConfigurationFault or IOException or UnauthorizedAccessException)
        {
            return fault.Message;
        }
    }

    private void ReportFileState(FileState state)
    {
        if (IsUnwritten || _exporter.IsPending) state = FileState.Unwritten;
        if (state != _reportedState)
            node.Pump.PostCommand(new FileCompared(Path.GetFullPath(options.ConfigPath), state));
        _reportedState = state;
    }

    /// <summary>
    /// Adds the running file to the earlier files, so that it is recognised as outdated if someone puts it back after
    /// its replacement. A file that was edited by hand is skipped, because it never was a revision.
    /// </summary>
    private void RecordRunningFile()
    {
        if (!IsRunningEditedFile) files.Earlier.Add(Running.File);
    }

    /// <summary>
    /// Records past revisions as earlier files. The node may have skipped them, or have run them with an older release.
    /// </summary>
    private void RecordHistory(AgreedText[] history)
    {
        try
        {
            files.Earlier.Add(history.Select(each => ConfigurationChange.Parse(each.Text)?.File).OfType<byte[]>());
            _lastRecordedRevision = history[^1].Number;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // The next round tries again, and the store reports a disk that is full or fails.
        }
    }

    private async Task<ChangeInspected> InspectAsync(InspectChange call)
    {
        var inspected = await node.Parameters.InspectAsync(call).ConfigureAwait(false);
        // The call may name a key that the peers must prove to have: 0 is the current key, and 1 the former one.
        if (call.Key is not { } keyIndex) return inspected;
        var withoutKey = await node.Network.FindWithoutKeyAsync(isPrevious: keyIndex > 0).ConfigureAwait(false);
        return inspected with { WithoutKey = withoutKey };
    }

    /// <summary>Handles the calls that change files or keys. Runs on the serial queue.</summary>
    /// <returns>Null if the call ends the incarnation.</returns>
    private Reply? HandleSerialCall(ConfigurationCall call)
    {
        switch (call)
        {
            case KeyCall rotation:
                return new KeyReply(call.Id, RunKeyStep(rotation.Step));
            case KeepEvidence evidence:
                Persist(evidence);
                if (!evidence.DropsRevision) return new EvidenceKept(call.Id);
                // The node has dropped its revision, so it restarts with the same file as one without a revision.
                _isStopped = true;
                RestartRequested?.Invoke(new NextConfiguration(Running.File, AgreedText.None));
                return null;
            case PrepareRevision { File: ParsedClusterFile file } prepare:
                return PrepareKeysAndAddresses(prepare, file);
            case InstallRevision { File: ParsedClusterFile file, IsLive: true } install:
                Install(file, install.Next, install.MayWriteLater);
                return new RevisionInstalled(call.Id);
            case InstallRevision { File: ParsedClusterFile file } restart:
                // The revision is not live. The next incarnation persists it, or falls back on the running file.
                using (node.Reserve.LendForConfigurationFiles())
                {
                    hosts.Save(restart.Next);
                    RecordRunningFile();
                }

                RestartRequested?.Invoke(
                    new NextConfiguration(file.Bytes, restart.Next.Agreed) { Fallback = Running.File });
                return null;
            default:
                throw new InvariantViolation($"the cluster file takes no {call.GetType().Name}");
        }
    }

    /// <summary>Loads the keys of a revision and tests its addresses, in preparation for installing it.</summary>
    private RevisionPrepared PrepareKeysAndAddresses(PrepareRevision call, ParsedClusterFile file)
    {
        var key = call.IsLive ? LoadKey(file, isCommitted: true) : options.LoadSharedKey(file.Settings, file.Cluster);
        hosts.InheritAddresses(_installed, file.Cluster);
        var endPoints = hosts.EndPointsOf(file.Cluster, node.Self);
        // Only test that the new addresses can be bound, and close the sockets again. The revision may wait a long time
        // to be installed, and another revision may need the same address meanwhile.
        if (call.IsLive) node.Network.PrepareFor(endPoints)?.Dispose();
        _preparedKey = key;
        // Make the network send with a key that both the running and the next revision accept. False if there is none.
        var keepsKey = call.IsLive && node.Network.PrepareFor(key);
        return new RevisionPrepared(call.Id, KeepsKey: keepsKey);
    }

    /// <summary>
    /// Stores the evidence beside the cluster file: the cluster and generation to which that file belongs. If the call
    /// asks for it, the committed revision is forgotten first, and a copy of its file is saved.
    /// </summary>
    private void Persist(KeepEvidence call)
    {
        using var borrowedDiskSpace = node.Reserve.LendForConfigurationFiles();
        var copy = call.DropsRevision ? files.DropRevision(Running.File) : null;
        new RevisionFile(options.ConfigPath).Write(call.Evidence);
        if (copy is not null) log.Notice("config", $"that file is in {copy}");
    }

    /// <summary>Runs one step of a key rotation. A deletion is given the key files that are still in use.</summary>
    private KeyResult RunKeyStep(KeyStep step)
    {
        string[] keyFilesInUse =
            step.Action == KeyAction.Delete ? [.. KeyFilesOf(parseFile(Running.File, options.ConfigPath))] : [];
        var result = _keys.Run(step, keyFilesInUse);
        return result with { Arbiters = [.. node.Witnesses.ArbitersWithCurrentKey.Take(KeyResult.MaxArbiters)] };
    }

    /// <summary>Applies a prepared revision to the running node, without a restart.</summary>
    private void Install(ParsedClusterFile file, ClusterConfiguration next, bool mayWriteLater)
    {
        Invariant.That(_preparedKey is not null);
        var revision = new NextConfiguration(file.Bytes, next.Agreed with { IsNew = false });
        var addresses = node.Network.PrepareFor(hosts.EndPointsOf(next, node.Self));
        try
        {
            using var borrowedDiskSpace = node.Reserve.LendForConfigurationFiles();
            if (!mayWriteLater) hosts.Save(next);
            Persist(revision, mayWriteLater);
        }
        catch
        {
            addresses?.Dispose();
            throw;
        }

        node.Network.ReplaceKey(_preparedKey);
        node.Witnesses.ReplaceKey(_preparedKey);
        node.ApplyConfiguration(next, addresses);
        _settings = file.Settings;
        _installed = next;
        Running = revision;
        ReportFileState(_exporter.IsPending ? FileState.Unwritten : files.Compare(revision.File));
        Installed?.Invoke(file.Settings.Access);
    }

    private Reply CreateFailureReply(ConfigurationCall call, string why)
    {
        if (call is PrepareRevision or InstallRevision) _failedRevision = _highestParsedRevision;
        return call switch
        {
            InspectChange => new ChangeInspected(call.Id, [why], NodeSet.Empty),
            TryFile => new FileTried(call.Id, why),
            KeepEvidence => new EvidenceKept(call.Id, why),
            EditFile => new FileEdited(call.Id, Content: default, why),
            ReadRetiredKey => new RetiredKeyRead(call.Id),
            MakeKey => new KeyMade(call.Id, File: "", Envelopes: [], why),
            KeyCall => new KeyReply(call.Id, new KeyResult(why, Arbiters: [])),
            PrepareRevision => new RevisionPrepared(call.Id, why),
            InstallRevision => new RevisionInstalled(call.Id, why),
            _ => new FileParsed(call.Id, File: null, [why]),
        };
    }

    /// <summary>Returns the host names that the next configuration has, and the installed one does not.</summary>
    private string[] GetNewHostNames(ClusterConfiguration next)
    {
        var installed = _installed;
        return [.. HostNames.GetHostNames(next, next.AllNodes)
            .Except(HostNames.GetHostNames(installed, installed.AllNodes))];
    }

    /// <summary>Switches to changed addresses, saves them, and logs each new problem with a host name.</summary>
    /// <returns>False once the incarnation has ended.</returns>
    private bool ApplyHostNames(bool haveAddressesChanged)
    {
        if (_isStopped) return false;
        List<string> faults = [.. hosts.UnresolvedNames(_installed).Select(HostNames.DescribeUnresolved)];
        try
        {
            if (haveAddressesChanged
                && node.Network.PrepareFor(hosts.EndPointsOf(_installed, node.Self)) is { } addresses)
            {
                var all = addresses.EndPoints.Networks.SelectMany(each => each).Where(each => each is not null);
                log.Notice("network", $"a host name has a new address; the nodes are at {string.Join(", ", all)}");
                node.ApplyAddresses(addresses);
            }

            hosts.Save(_installed);
        }
        catch (Exception fault) when (fault is ConfigurationFault or IOException or UnauthorizedAccessException)
        {
            faults.Add(fault.Message);
        }

        foreach (var fault in faults.Except(node.UnresolvedHosts)) log.Error("network", fault);
        node.UnresolvedHosts = faults;
        return true;
    }

    /// <summary>A parsed file that also carries its bytes and settings, which only this class needs.</summary>
    private sealed record ParsedClusterFile(
        byte[] Bytes, string Text, ClusterConfiguration Cluster, NodeSettings Settings)
        : ParsedFile(new Payload(Bytes), Text, Cluster);
}
