# LikeDockerIT runs this Compose file. Its image has a shell, Perl and getent, and resolves names only through DNS.
x-perl: &perl
  image: ${IMAGE:-perl.tar}
  entrypoint: [perl, -le]
  command: [sleep]

services:
  process-one:
    <<: *perl
    command:
      - |
        $$| = 1;
        print "pid $$$$, parent ", getppid;
        kill TERM => $$$$, 0;
        print "survived";
        if (!fork) {
          if (!fork) { sleep 1; print "orphan of ", getppid; exit 7 }
          exit 0;
        }
        sleep 2;
        print "reaped ", $$? >> 8 while wait > 0;
  with-init:
    <<: *perl
    init: true
    command: ['$$| = 1; print $$$$ == 1 ? "1" : "not 1"; sleep']
  restarting:
    <<: *perl
    restart: on-failure
    tmpfs: [/run]
    volumes: ["kept:/run/kept"]
    command:
      - |
        @files = qw(/dev/shm/file /run/deep/file /run/kept/file);
        print "pid $$$$: ", join " ", grep { -e } qw(/run/deep /run/kept), @files;
        exit 0 if -e "/run/kept/file";
        mkdir "/run/deep";
        open $$file, ">", $$_ or die for @files;
        exit 1;
  group:
    <<: *perl
    restart: always
    command: ['$$| = 1; $$SIG{TERM} = sub { print "handled" }; kill TERM => 0; sleep 1; print "went on"; sleep']
  replicas:
    <<: *perl
    deploy: {replicas: 2}
    networks: {default: {aliases: [alias]}}
  resolver:
    <<: *perl
    depends_on: [replicas, with-init]
    command: ['print "$$_: ", scalar grep /STREAM/, `getent ahostsv4 $$_` for qw(replicas ALIAS with-init unknown.invalid)']
  owners:
    <<: *perl
    command:
      - |
        $$| = 1;
        sub owner { join ":", (stat "/own")[4, 5] }
        mkdir "/own";
        chown 70, 71, "/own";
        print "owner ", owner;
        open $$handle, "<", "/own";
        chown -1, 72, $$handle;
        close $$handle;
        print "owner ", owner;
        rmdir "/own";
        mkdir "/own";
        print "new owner ", owner;
        ($$(, $$)) = (70, "70 70");
        ($$<, $$>) = (70, 70);
        exec "perl", "-le", '$$) = 0; print "group ", $$) + 0';
  hosts:
    <<: *perl
    command: ['open $$file, ">>", "/etc/hosts"; print $$file "127.0.0.9 added"; close $$file; print `getent -s files ahostsv4 added` =~ /^\S+/g']
  hanging-check:
    <<: *perl
    healthcheck:
      test: [CMD, perl, -e, 'sleep if mkdir "/checked"']
      interval: 1s
  capabilities:
    <<: *perl
    command:
      - |
        $$capset = -e "/lib64/ld-linux-x86-64.so.2" ? 126 : 91;
        ($$header, $$sets) = (pack("LL", 0x20080522, 0), pack("L6", 1, 1));
        syscall($$capset, $$header, $$sets) == 0 or die;
        exec "sh", "-c", 'read -r flags </proc/self/personality; echo $$flags';
  failing:
    <<: *perl
    restart: always
    command: [exit 3]

volumes:
  kept:
