#!/usr/bin/env perl
# Mistake: It sorts a log's offsets as text, so a poll returns offset 10 before offset 9.
use strict;
use warnings;
use JSON::PP;

$| = 1;
my (%logs, %committed);

while (my $line = <STDIN>) {
    my $request = decode_json($line);
    my $body    = $request->{body};
    my $type    = $body->{type};
    my %reply   = (type => "${type}_ok", in_reply_to => $body->{msg_id});
    if ($type eq 'send') {
        my $log    = $logs{ $body->{key} } //= {};
        my $offset = keys %$log;
        $log->{$offset} = $body->{msg};
        $reply{offset} = 0 + $offset;
    }
    elsif ($type eq 'poll') {
        $reply{msgs} = {};
        while (my ($key, $from) = each %{ $body->{offsets} }) {
            my $log = $logs{$key} or next;
            $reply{msgs}{$key} = [ map { [ 0 + $_, $log->{$_} ] } grep { $_ >= $from } sort keys %$log ];
        }
    }
    elsif ($type eq 'commit_offsets') {
        while (my ($key, $offset) = each %{ $body->{offsets} }) {
            $committed{$key} = $offset if $offset > ($committed{$key} // -1);
        }
    }
    elsif ($type eq 'list_committed_offsets') {
        $reply{offsets} = { map { ($_ => 0 + $committed{$_}) } grep { exists $committed{$_} } @{ $body->{keys} } };
    }
    print encode_json({ src => $request->{dest}, dest => $request->{src}, body => \%reply }), "\n";
}
