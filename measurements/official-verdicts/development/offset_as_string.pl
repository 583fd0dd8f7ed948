#!/usr/bin/env perl
# Mistake: It returns offsets as JSON strings in polls, because they were the keys of a hash.
use strict;
use warnings;
use JSON::PP;

$| = 1;
my (%logs, %committed);

while (my $line = <STDIN>) {
    my $request = decode_json($line);
    my $body = $request->{body};
    my %reply = (type => "$body->{type}_ok", in_reply_to => $body->{msg_id});
    if ($body->{type} eq 'send') {
        my $log = $logs{ $body->{key} } //= {};
        $reply{offset} = keys %$log;
        $log->{ 0 + $reply{offset} } = $body->{msg};
    } elsif ($body->{type} eq 'poll') {
        $reply{msgs} = {};
        while (my ($key, $start) = each %{ $body->{offsets} }) {
            my $log = $logs{$key} // {};
            my @offsets = sort { $a <=> $b } grep { $_ >= $start } keys %$log;
            $reply{msgs}{$key} = [ map { [ "$_", $log->{$_} ] } @offsets ];
        }
    } elsif ($body->{type} eq 'commit_offsets') {
        %committed = (%committed, %{ $body->{offsets} });
    } elsif ($body->{type} eq 'list_committed_offsets') {
        $reply{offsets} = { map { $_ => $committed{$_} } grep { exists $committed{$_} } @{ $body->{keys} } };
    }
    print encode_json({ src => $request->{dest}, dest => $request->{src}, body => \%reply }), "\n";
}
