#!/usr/bin/perl
# The fence agent of a lab: takes options on standard input, as the FenceAgentAPI says, and passes the order to the
# lab's power switch. In Perl, which every Debian has and which starts in milliseconds: a cluster waits for the answer.
use strict;
use warnings;
use IO::Socket::UNIX;

sub fail { print STDERR "fence_ocf_lab: $_[0]\n"; exit 1 }

my %option = (action => 'reboot', device => '-');
while (<STDIN>) {
    $option{$1} = $2 if /^\s*([^#\s][^=]*?)\s*=\s*(.*?)\s*$/;
}

if ($option{action} eq 'metadata') {
    print <<'END';
<?xml version="1.0" ?>
<resource-agent name="fence_ocf_lab" shortdesc="Power switch of a lab of network namespaces">
<longdesc>Cuts the power of a lab's node by ending its process namespace.</longdesc>
<parameters>
<parameter name="action" required="1"><content type="string" default="reboot"/></parameter>
<parameter name="plug" required="1"><content type="string"/></parameter>
</parameters>
<actions><action name="off"/><action name="on"/><action name="status"/><action name="monitor"/>
<action name="reboot"/><action name="metadata"/></actions>
</resource-agent>
END
    exit 0;
}

exit 0 if $option{action} eq 'monitor' && !defined $option{plug};
fail('no plug given') unless defined $option{plug};
open(my $name, '<', '/proc/sys/kernel/hostname') or fail("the node has no name: $!");
chomp(my $node = <$name>);
my ($folder) = $0 =~ m{^(.*)/[^/]+/[^/]+$};
my $switch = IO::Socket::UNIX->new("$folder/switch.sock") or fail("the switch cannot be reached: $!");
print $switch join(' ', $option{action}, $option{device}, $node, $option{plug}), "\n";
my $code = <$switch>;
fail('the switch did not answer') unless defined $code && $code =~ /^(\d+)$/;
exit $1;
