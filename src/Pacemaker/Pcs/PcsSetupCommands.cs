namespace Ocf.Pacemaker;

/// <summary>Applies the pcs commands that add nodes, or configure Corosync, SBD or Booth, to a draft.</summary>
/// <remarks>
/// The "draft" is the configuration that the commands of a pcs script build up. A command is consumed word by word. A
/// "pair" is a word of the form <c>NAME=VALUE</c>. <c>word.WithText</c> makes a new word at the same position in the
/// script, so that error messages point there. The results go into the draft's <see cref="PcsSetup"/>, which collects
/// the content of corosync.conf and of the files of SBD and Booth.
/// </remarks>
internal sealed class PcsSetupCommands(CibStatement words, PcsFlags flags, PcsDraft draft)
{
    /// <summary>The keywords that begin a group of Corosync options in <c>pcs cluster setup</c>.</summary>
    private static readonly string[] Sections = ["transport", "link", "compression", "crypto", "totem", "quorum"];

    private readonly PcsSetup _setup = draft.Setup;

    /// <summary>Applies a command. <paramref name="subject"/> is the word after <c>pcs</c>.</summary>
    /// <returns>
    /// False if the command is not one that this class handles. No word has been consumed in that case.
    /// </returns>
    public bool Apply(string subject)
    {
        if (MatchCommand("cluster", "setup")) SetUpCluster(flags.Consume("--name"));
        else if (MatchCommand("cluster", "config update")) ParseSections();
        else if (MatchCommand("cluster", "node add") && _setup.Nodes.Count > 0) ParseNodes();
        else if (MatchCommand("cluster", "node add-remote")) AddRemote(words.TakeName("a node"));
        else if (MatchCommand("quorum", "update")) _setup.Set("quorum", words.TakePairs());
        else if (MatchCommand("quorum", "device add|update")) SetQuorumDevice();
        else if (MatchCommand("stonith", "sbd enable"))
            EnableSbd([.. flags.ConsumePairs("--watchdog", "--device"), .. words.TakePairs()]);
        else if (MatchCommand("booth", "setup")) SetUpBooth();
        else if (MatchCommand("booth", "ticket add")) AddTicket(words.TakeName("a ticket"));
        // Scripts often begin with 'cluster destroy', so that they can be run again.
        else if (MatchCommand("cluster", "destroy") && _setup.Nodes.Count == 0) flags.Consume("--all");
        else return false;

        return true;

        // Consumes the phrase if the command has this subject and continues with that phrase.
        bool MatchCommand(string expectedSubject, string phrase) =>
            subject == expectedSubject && words.TakePhrase(phrase);
    }

    /// <summary>Applies <c>pcs cluster setup</c>: the cluster's name, its nodes, and the Corosync options.</summary>
    /// <param name="nameOption">The cluster's name if it was given with <c>--name</c>, as in pcs 0.9.</param>
    private void SetUpCluster(CibWord? nameOption)
    {
        var name = nameOption ?? words.TakeName("the name of the cluster");
        if (_setup.Nodes.Count > 0)
            throw name.CreateFault("the script has set up a cluster already; give each its own file");
        List<CibWord> totem = [name.WithText($"cluster_name={name.Text}"), .. flags.ConsumePairs(PcsFlags.Totem)];
        if (nameOption is not null && !totem.Exists(each => each.Name == "token"))
            draft.AddAssumption(name, ImportImpact.Operation, "the token is assumed to be 3s; with pcs 0.9 it was 1s");
        _setup.Set("totem", totem);
        _setup.Set("quorum", flags.ConsumePairs(PcsFlags.Quorum));
        ParseNodes();
        ParseSections();
    }

    /// <summary>Parses <c>NAME addr=ADDRESS...</c>, or in pcs 0.9 <c>NAME,ADDRESS</c> for a second ring.</summary>
    private void ParseNodes()
    {
        while (words.TakeIf(word => !word.IsPair && !word.IsKeyword(Sections)) is { } node)
        {
            var names = node.Text.Split(',');
            var addresses = words.TakeAll(word => word is { IsPair: true, Name: "addr" });
            // Without addr=..., the names themselves serve as the addresses, one for each ring.
            _setup.Nodes[names[0]] = addresses is [] ? [.. names] : addresses.ConvertAll(each => each.Value);
            draft.GetOrAddNode(node.WithText(names[0]));
        }
    }

    private void ParseSections()
    {
        while (words.TakeKeyword(Sections) is { } section)
        {
            if (words.TakeKeyword("knet", "udp", "udpu") is { } kind)
                _setup.Set("totem", kind.WithText($"transport={kind.Text}"));
            // Each group of options belongs to a section of corosync.conf, where its keys may have a prefix.
            var (corosyncSection, prefix) = section.Text switch
            {
                "quorum" => ("quorum", ""),
                "link" => ("interface", ""),
                "crypto" => ("totem", "crypto_"),
                "compression" => ("totem", "knet_compression_"),
                _ => ("totem", ""),
            };
            _setup.Set(corosyncSection, words.TakePairs().Select(pair => pair.WithText(prefix + pair.Text)));
        }
    }

    /// <summary>Adds a remote node, which Pacemaker defines by a resource with the agent <c>remote</c>.</summary>
    private void AddRemote(CibWord name)
    {
        var address = words.TakeIf(word => !word.IsPair && !word.IsKeyword("op", "meta")) ?? name;
        var commands = new PcsResourceCommands(words, flags, draft);
        var remote = commands.Create(name, name.WithText("remote"), isDevice: false);
        remote.SetPairsIn("instance_attributes", address.WithText($"server={address.Text}"));
    }

    /// <summary>Parses <c>PAIR... model net PAIR... heuristics PAIR...</c>, in which each part is optional.</summary>
    private void SetQuorumDevice()
    {
        _setup.Set("device", words.TakePairs());
        while (words.TakeKeyword("model", "heuristics") is { } part)
        {
            if (words.TakeKeyword("net") is { } model) _setup.Set("device", model.WithText("model=net"));
            _setup.Set(part.IsKeyword("model") ? "net" : "heuristics", words.TakePairs());
        }
    }

    /// <summary>Translates the <c>device</c>, <c>watchdog</c> and other pairs into the variables of SBD.</summary>
    private void EnableSbd(List<CibWord> pairs)
    {
        var disks = pairs.FindAll(each => each.Name == "device");
        _setup.HasDisklessSbd = disks is [];
        if (disks is [var first, ..])
            _setup.Sbd.Add(first, $"SBD_DEVICE={string.Join(';', disks.Select(PathOf).Distinct())}");
        foreach (var pair in pairs.Except(disks))
            _setup.Sbd.Add(pair, pair.Name == "watchdog" ? $"SBD_WATCHDOG_DEV={PathOf(pair)}" : pair.Text);
        draft.GetOrAddDefaultSet("crm_config", words.Keyword).SetPairs(words.Keyword.WithText("have-watchdog=true"));

        // The value is PATH or PATH@NODE.
        static string PathOf(CibWord pair) => pair.Value.Split('@')[0];
    }

    private void SetUpBooth()
    {
        // Booth's keys are the singular of these keywords: site and arbitrator.
        while (words.TakeKeyword("sites", "arbitrators") is { } kind)
            foreach (var address in words.TakeAll(word => !word.IsKeyword("sites", "arbitrators")))
                _setup.Booth.Add(address, $"{kind.Text[..^1]}={address.Text}");
    }

    private void AddTicket(CibWord name)
    {
        foreach (var pair in words.TakePairs().Prepend(name.WithText($"ticket={name.Text}")))
            _setup.Booth.Add(pair, pair.Text);
    }
}
