package dev.glomers.bench.client.traffic;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads a connection to Redis. */
final class RedisReader implements ConnectionReader {
    private static final Pattern COMMAND = Pattern.compile("\\*\\d+\r\n");
    private static final Pattern ID = Pattern.compile("[\\w-]{16,}|\\d+");

    private static final Pattern OF_CONNECTION = Pattern.compile(
            "HELLO|AUTH|SELECT|CLIENT|PING|ECHO|INFO|COMMAND|CONFIG|CLUSTER|ROLE|READONLY|SCRIPT|QUIT|UNWATCH|[PS]?(UN)?SUBSCRIBE");

    private static final Pattern READ = Pattern.compile(
            "(H|M|HM|JSON\\.)?GET|HGETALL|GETBIT|H?EXISTS|H?KEYS|HVALS|[HSZ]?SCAN|P?TTL|TYPE|TIME|WATCH|(STR|H|L|X)LEN"
                    + "|(GET|L|X|Z)(REV)?RANGE(BY\\w+)?|LINDEX|LPOS|[SZ]CARD|SMEMBERS|SM?ISMEMBER|SINTER|SUNION|SDIFF"
                    + "|ZM?SCORE|Z(REV)?RANK|(Z|BIT|PF)COUNT|XREAD|\\w+_RO");

    private final RespStream requests = new RespStream();
    private final RespStream replies = new RespStream();
    private final Transaction transaction = new Transaction();
    private final Deque<Request> unanswered = new ArrayDeque<>();

    /** The commands whose replies come with that of EXEC. */
    private final List<Request> queued = new ArrayList<>();

    /** From then on, replies no longer correspond to commands. */
    private boolean hasSubscribed;

    /** @param target the key up to its first colon, without ids */
    private record Request(String verb, String target) {}

    static boolean isCommand(String payload) {
        return COMMAND.matcher(payload).lookingAt();
    }

    @Override
    public List<Command> sent(String payload) {
        List<Command> commands = new ArrayList<>();
        for (RespStream.Value value : requests.add(payload)) {
            List<String> words =
                    value.items().stream().map(RespStream.Value::text).toList();
            String verb = words.get(0).toUpperCase(Locale.ROOT);
            String prefix = words.size() > 1 ? words.get(1).replaceFirst("(?s)(?<=.):.*", ":*") : "";
            hasSubscribed |= verb.endsWith("SUBSCRIBE");
            unanswered.add(new Request(verb, ID.matcher(prefix).replaceAll("*")));
            commands.add(
                    OF_CONNECTION.matcher(verb).matches()
                            ? Command.HANDSHAKE
                            : new Command(String.join(" ", words), transaction.sent(access(verb))));
        }
        return commands;
    }

    private static Access access(String verb) {
        return switch (verb) {
            case "MULTI" -> Access.BEGIN;
            case "EXEC" -> Access.COMMIT;
            case "DISCARD" -> Access.ROLLBACK;
            default -> READ.matcher(verb).matches() ? Access.READ : Access.WRITE;
        };
    }

    @Override
    public List<Effect> received(String payload) {
        List<Effect> effects = new ArrayList<>();
        for (RespStream.Value reply : replies.add(payload)) {
            Request request = reply.type() == '>' ? null : unanswered.poll();
            if (request == null || hasSubscribed) {
                continue;
            }
            if (reply.type() == '+' && reply.text().equals("QUEUED")) {
                queued.add(request);
            } else if (request.verb.equals("EXEC") || request.verb.equals("DISCARD")) {
                for (int i = 0; i < Math.min(queued.size(), reply.items().size()); i++) {
                    effect(queued.get(i), reply.items().get(i)).ifPresent(effects::add);
                }
                queued.clear();
            } else {
                effect(request, reply).ifPresent(effects::add);
            }
        }
        return effects;
    }

    /** Empty also if the reply does not tell, as that of a script. */
    private static Optional<Effect> effect(Request request, RespStream.Value reply) {
        if (reply.isRefusal()) {
            return Optional.empty();
        }
        long count = reply.type() == ':' ? Long.parseLong(reply.text()) : 0;
        String target = request.target;
        return Optional.ofNullable(
                switch (request.verb) {
                    case "LPUSH", "RPUSH", "XADD" -> new Effect(Effect.Kind.INSERT, target, 1);
                    case "SADD", "ZADD", "SETNX", "HSETNX" -> new Effect(Effect.Kind.INSERT, target, count);
                    case "SET",
                            "SETEX",
                            "PSETEX",
                            "MSET",
                            "HSET",
                            "HMSET",
                            "LSET",
                            "APPEND",
                            "INCR",
                            "INCRBY",
                            "DECR",
                            "DECRBY",
                            "HINCRBY",
                            "ZINCRBY" -> new Effect(Effect.Kind.UPDATE, target, 1);
                    case "DEL", "UNLINK", "HDEL", "SREM", "ZREM", "LREM", "XDEL" ->
                        new Effect(Effect.Kind.DELETE, target, count);
                    case "GETDEL", "LPOP", "RPOP", "SPOP" ->
                        new Effect(
                                Effect.Kind.DELETE,
                                target,
                                reply.type() == '$' ? 1 : reply.items().size());
                    default -> null;
                });
    }
}
