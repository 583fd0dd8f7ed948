#!/usr/bin/env perl
# Mistake: It puts its own message counter into in_reply_to, which happens to be right for init.
use strict;
use warnings;
use IO::Handle;
use JSON::PP;

STDOUT->autoflush(1);
my $name;
my $msg_id = 0;

sub reply {
    my ($request, %body) = @_;
    $body{msg_id}      = ++$msg_id;
    $body{in_reply_to} = $msg_id;
    print encode_json({ src => $name, dest => $request->{src}, body => \%body }), "\n";
}

while (<STDIN>) {
    my $request = decode_json($_);
    my $body    = $request->{body};
    if ($body->{type} eq 'init') {
        $name = $body->{node_id};
        reply($request, type => 'init_ok');
    }
    else {
        reply($request, type => 'echo_ok', echo => $body->{echo});
    }
}
