#!/usr/bin/env perl
# Oddity: It answers transactions locally, and from a select loop resends their Lamport-stamped writes until each peer confirms them.
use strict;
use warnings;
use IO::Select;
use JSON::PP;
use List::Util qw(max);
use Time::HiRes qw(clock_gettime CLOCK_MONOTONIC);

$| = 1;
my $json = JSON::PP->new->utf8->canonical->allow_nonref;
my ($name, %registers, %outbox);
my $clock = 0;

sub transmit {
    my ($dest, %body) = @_;
    print $json->encode({ src => $name, dest => $dest, body => \%body }), "\n";
}

sub apply {
    my ($origin, $time, $writes) = @_;
    $clock = max($clock, $time);
    for my $key (keys %$writes) {
        my $old = $registers{$key};
        next if $old && ($old->{time} <=> $time || $old->{origin} cmp $origin) >= 0;
        $registers{$key} = { time => $time, origin => $origin, value => $writes->{$key} };
    }
}

sub transact {
    my ($operations) = @_;
    my %writes;
    for my $operation (@$operations) {
        my $key = $json->encode($operation->[1]);
        if    ($operation->[0] eq 'w') { $writes{$key}   = $operation->[2] }
        elsif (exists $writes{$key})   { $operation->[2] = $writes{$key} }
        elsif ($registers{$key})       { $operation->[2] = $registers{$key}{value} }
    }
    if (%writes) {
        my $commit = [ $clock + 1, \%writes ];
        apply($name, @$commit);
        push @$_, $commit for values %outbox;
    }
    return $operations;
}

sub handle {
    my ($src, $body) = @{ $_[0] }{qw(src body)};
    my @reply = ($src, in_reply_to => $body->{msg_id});
    if ($body->{type} eq 'init') {
        $name   = $body->{node_id};
        %outbox = map { ($_ => []) } grep { $_ ne $name } @{ $body->{node_ids} };
        transmit(@reply, type => 'init_ok');
    }
    elsif ($body->{type} eq 'txn') {
        transmit(@reply, type => 'txn_ok', txn => transact($body->{txn}));
    }
    elsif ($body->{type} eq 'commits') {
        apply($src, @$_) for @{ $body->{commits} };
        transmit($src, type => 'applied', through => $body->{commits}[-1][0]);
    }
    elsif ($body->{type} eq 'applied') {
        $outbox{$src} = [ grep { $_->[0] > $body->{through} } @{ $outbox{$src} } ];
    }
    else {
        transmit(@reply, type => 'error', code => 10);
    }
}

my $input = IO::Select->new(\*STDIN);
my ($buffer, $due) = ('', 0);
while (1) {
    if (clock_gettime(CLOCK_MONOTONIC) >= $due) {
        transmit($_, type => 'commits', commits => $outbox{$_}) for grep { @{ $outbox{$_} } } sort keys %outbox;
        $due = clock_gettime(CLOCK_MONOTONIC) + 0.25;
    }
    next unless $input->can_read(max(0, $due - clock_gettime(CLOCK_MONOTONIC)));
    sysread(STDIN, $buffer, 65536, length $buffer) or last;
    while ($buffer =~ s/\A(.*)\n//) {
        my $line = $1;
        handle($json->decode($line));
    }
}
