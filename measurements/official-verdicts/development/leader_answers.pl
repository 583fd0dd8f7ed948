#!/usr/bin/env perl
# Oddity: It forwards each transaction to the first node, which answers the client directly.
use strict;
use warnings;
use JSON::PP;

$| = 1;
my ($node_id, $leader, %registers);

sub transmit {
    my ($dest, %body) = @_;
    print encode_json({ src => $node_id, dest => $dest, body => \%body }), "\n";
}

sub execute {
    my ($client, $request) = @_;
    for my $operation (@{ $request->{txn} }) {
        my ($kind, $key, $value) = @$operation;
        $registers{$key} = $value if $kind eq 'w';
        $operation->[2] = $registers{$key};
    }
    transmit($client, type => 'txn_ok', in_reply_to => $request->{msg_id}, txn => $request->{txn});
}

while (my $line = <STDIN>) {
    my $message = decode_json($line);
    my $body = $message->{body};
    if ($body->{type} eq 'init') {
        ($node_id, $leader) = ($body->{node_id}, $body->{node_ids}[0]);
        transmit($message->{src}, type => 'init_ok', in_reply_to => $body->{msg_id});
    } elsif ($body->{type} eq 'forward') {
        execute($body->{client}, $body->{request});
    } elsif ($node_id eq $leader) {
        execute($message->{src}, $body);
    } else {
        transmit($leader, type => 'forward', client => $message->{src}, request => $body);
    }
}
