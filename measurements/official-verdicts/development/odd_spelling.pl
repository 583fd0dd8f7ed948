#!/usr/bin/env perl
# Oddity: It indents its JSON with tabs, escapes every underscore, and ends lines with CR LF.
use strict;
use warnings;
use JSON::PP;

$| = 1;
my $json = JSON::PP->new->canonical->space_before->space_after;
my (%logs, %committed);

while (my $line = <STDIN>) {
    my $request = $json->decode($line);
    my $body = $request->{body};
    my %reply = (type => "$body->{type}_ok", in_reply_to => $body->{msg_id});
    if ($body->{type} eq 'send') {
        $reply{offset} = push(@{ $logs{ $body->{key} } }, $body->{msg}) - 1;
    } elsif ($body->{type} eq 'poll') {
        $reply{msgs} = {};
        while (my ($key, $start) = each %{ $body->{offsets} }) {
            my $log = $logs{$key} // [];
            $reply{msgs}{$key} = [ map { [ 0 + $_, $log->[$_] ] } $start .. $#$log ];
        }
    } elsif ($body->{type} eq 'commit_offsets') {
        while (my ($key, $offset) = each %{ $body->{offsets} }) {
            $committed{$key} = $offset if $offset >= ($committed{$key} // 0);
        }
    } elsif ($body->{type} eq 'list_committed_offsets') {
        $reply{offsets} = { map { $_ => $committed{$_} } grep { exists $committed{$_} } @{ $body->{keys} } };
    }
    my $text = $json->encode({ src => $request->{dest}, dest => $request->{src}, body => \%reply });
    print "\t", $text =~ s/_/\\u005f/gr, " \r\n";
}
