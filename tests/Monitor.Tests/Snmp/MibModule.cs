using System.Text;
using System.Text.RegularExpressions;
using Ocf.Monitor;

namespace Ocf.Tests;

/// <summary>Writes OCF-MIB from the declarations that the subagent serves.</summary>
internal sealed class MibModule
{
    private static readonly string Head = $$"""
        OCF-MIB DEFINITIONS ::= BEGIN

        IMPORTS
            MODULE-IDENTITY, OBJECT-IDENTITY, OBJECT-TYPE, NOTIFICATION-TYPE,
            Counter32, Gauge32, Unsigned32, enterprises          FROM SNMPv2-SMI
            TEXTUAL-CONVENTION, DateAndTime, TruthValue          FROM SNMPv2-TC
            MODULE-COMPLIANCE, OBJECT-GROUP, NOTIFICATION-GROUP  FROM SNMPv2-CONF;

        ocfMIB MODULE-IDENTITY
            LAST-UPDATED "202612290000Z"
            ORGANIZATION "The Ocf authors"
            CONTACT-INFO "See the README of Ocf. The licence is Apache-2.0."
            DESCRIPTION
                "A cluster of the Open Clustering Framework, as one node sees it.
                An object whose value is unknown is absent.

                Every notification carries its sender and its row of ocfLogTable.
                Node, Subject, State and Count in its description are columns of
                that row.

                The enterprise number is a placeholder, which RFC 5612 reserves
                for documentation. This file is generated from src/Monitor/Snmp."
            REVISION "202612290000Z"
            DESCRIPTION "The first version."
            ::= { ocfEnterprise {{MibTable.Root[^1]}} }

        ocfEnterprise    OBJECT IDENTIFIER ::= { enterprises {{MibTable.Root[^2]}} }
        ocfNotifications OBJECT IDENTIFIER ::= { ocfMIB 0 }
        ocfObjects       OBJECT IDENTIFIER ::= { ocfMIB 1 }
        ocfConformance   OBJECT IDENTIFIER ::= { ocfMIB 2 }
        ocfCompliances   OBJECT IDENTIFIER ::= { ocfConformance 1 }
        ocfGroups        OBJECT IDENTIFIER ::= { ocfConformance 2 }

        OcfText ::= TEXTUAL-CONVENTION
            DISPLAY-HINT "{{MibText.MaxTextBytes}}t"
            STATUS current
            DESCRIPTION
                "UTF-8, with spaces for control characters. A longer text is cut
                between two characters, and ends in three dots."
            SYNTAX OCTET STRING (SIZE (0..{{MibText.MaxTextBytes}}))

        OcfKey ::= TEXTUAL-CONVENTION
            DISPLAY-HINT "{{MibText.MaxKeyBytes}}t"
            STATUS current
            DESCRIPTION
                "A name in UTF-8. A longer name is cut between two characters, and
                ends in a tilde and the first 16 hex digits of its SHA-256."
            SYNTAX OCTET STRING (SIZE (0..{{MibText.MaxKeyBytes}}))

        """;

    private readonly StringBuilder _text = new(Head);

    public MibModule(MibTable[] tables)
    {
        foreach (var table in tables) Add(table);
        var variables = List(tables.Where(table => table.Name is "Identity" or "Log").SelectMany(Readable));
        foreach (var type in NotificationType.All)
        {
            Define($"{type.Name} NOTIFICATION-TYPE", [$"OBJECTS {variables}"], type.Description,
                $"ocfNotifications {type.Number}");
        }

        Define("ocfObjectGroup OBJECT-GROUP", [$"OBJECTS {List(tables.SelectMany(Readable))}"], "All objects.",
            "ocfGroups 1");
        Define("ocfNotificationGroup NOTIFICATION-GROUP",
            [$"NOTIFICATIONS {List(NotificationType.All.Select(type => type.Name))}"], "All notifications.",
            "ocfGroups 2");
        Define("ocfCompliance MODULE-COMPLIANCE", [], "What a monitor implements.", "ocfCompliances 1",
            "MODULE MANDATORY-GROUPS { ocfObjectGroup, ocfNotificationGroup }");
    }

    public override string ToString() => $"{_text}\nEND\n";

    private static string NameOf(MibTable table, MibObject each) =>
        $"ocf{(table.Keys.Length == 0 ? "" : table.Name)}{each.Name}";

    private static IEnumerable<string> Readable(MibTable table) =>
        table.Columns.Select(column => NameOf(table, column.Definition));

    private static string List(IEnumerable<string> items) => $"{{ {string.Join(", ", items)} }}";

    private void Add(MibTable table)
    {
        MibObject[] objects = [.. table.Keys, .. table.Columns.Select(column => column.Definition)];
        var (parent, place) = ($"ocf{table.Name}", $"ocfObjects {table.Number}");
        if (table.Keys.Length == 0)
        {
            Define($"{parent} OBJECT-IDENTITY", [], table.Description, place);
        }
        else
        {
            var (entry, hidden) = ($"Ocf{table.Name}Entry", "MAX-ACCESS not-accessible");
            Define($"{parent}Table OBJECT-TYPE", [$"SYNTAX SEQUENCE OF {entry}", hidden], table.Description, place);
            Define($"{parent}Entry OBJECT-TYPE", [$"SYNTAX {entry}", hidden], $"A row of {parent}Table.",
                $"{parent}Table 1", $"INDEX {List(table.Keys.Select(key => NameOf(table, key)))}");
            var fields = objects.Select(each => $"    {NameOf(table, each)} {each.Syntax.Split(' ')[0]}");
            _text.Append($"\n{entry} ::= SEQUENCE {{\n{string.Join(",\n", fields)}\n}}\n");
            parent += "Entry";
        }

        foreach (var (i, each) in objects.Index())
        {
            var access = i < table.Keys.Length ? "not-accessible" : "read-only";
            Define($"{NameOf(table, each)} OBJECT-TYPE", [$"SYNTAX {each.Syntax}", $"MAX-ACCESS {access}"],
                each.Description, $"{parent} {i + 1}");
        }
    }

    private void Define(string head, string[] before, string description, string place, params string[] after)
    {
        _text.Append($"\n{head}\n");
        string[] all = [.. before, "STATUS current", $"DESCRIPTION \"{description}\"", .. after, $"::= {{ {place} }}"];
        foreach (var clause in all)
            _text.Append($"    {Regex.Replace(clause, "(.{1,72})( |$)", "$1\n        ").TrimEnd()}\n");
    }
}
