#!/usr/bin/env perl
# Mistake: It takes the next line of stdin for the reply of lin-kv, although a client's request can come first.
use strict;
use warnings;
use JSON::PP;

$| = 1;
my ($node_id, $calls);

sub transmit {
    my ($dest, %body) = @_;
    print encode_json({ src => $node_id, dest => $dest, body => \%body }), "\n";
}

sub call_store {
    transmit('lin-kv', @_, key => 'next', msg_id => ++$calls);
    return decode_json(scalar <STDIN>)->{body};
}

sub next_id {
    while (1) {
        my $id = call_store(type => 'read')->{value} // 0;
        my $answer = call_store(type => 'cas', from => $id, to => $id + 1, create_if_not_exists => JSON::PP::true);
        return $id if $answer->{type} eq 'cas_ok';
    }
}

while (my $line = <STDIN>) {
    my $request = decode_json($line);
    my $body = $request->{body};
    $node_id = $request->{dest};
    if ($body->{type} eq 'init') {
        transmit($request->{src}, type => 'init_ok', in_reply_to => $body->{msg_id});
    } elsif ($body->{type} eq 'generate') {
        transmit($request->{src}, type => 'generate_ok', in_reply_to => $body->{msg_id}, id => next_id());
    }
}
