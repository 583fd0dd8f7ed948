package dev.glomers.bench.process.os;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A user of this machine and a group, as which a node can run. */
public record UserAccount(String name, long userId, long groupId, String home) {
    /** The forms of Docker's option {@code --user}: a name or a number, optionally with a colon and a group. */
    public static final String SYNTAX = "[A-Za-z0-9_][A-Za-z0-9_.-]*(:[A-Za-z0-9_][A-Za-z0-9_.-]*)?";

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    // These are the indexes of the fields in passwd(5) and group(5).
    private static final int NAME = 0;
    private static final int ID = 2;
    private static final int GROUP_OF_USER = 3;
    private static final int HOME = 5;

    /** No such user or group exists. The message names the fix. */
    public static final class UnknownException extends Exception {
        private static final long serialVersionUID = 1;

        private UnknownException(String kind, String name, Path file) {
            super("there is no " + kind + " " + name + " in " + file + "; create that " + kind
                    + ", or give its number, such as 65534");
        }
    }

    /** Finds an account of this machine. A number needs no entry there. */
    public static UserAccount find(String userAndGroup) throws UnknownException {
        return find(userAndGroup, Path.of("/etc"));
    }

    /** @param directory has the files {@code passwd} and {@code group} */
    static UserAccount find(String userAndGroup, Path directory) throws UnknownException {
        return find(userAndGroup, directory.resolve("passwd"), directory.resolve("group"));
    }

    /** Finds an account in these two files, which need not exist. */
    public static UserAccount find(String userAndGroup, Path passwd, Path group) throws UnknownException {
        String[] parts = userAndGroup.split(":", 2);
        UserAccount user = user(parts[0], passwd);
        if (parts.length == 1) {
            return user;
        }
        return new UserAccount(user.name, user.userId, groupId(parts[1], group), user.home);
    }

    private static UserAccount user(String user, Path file) throws UnknownException {
        boolean isNumber = NUMBER.matcher(user).matches();
        Optional<List<String>> entry = entry(file, isNumber ? ID : NAME, user).filter(fields -> fields.size() > HOME);
        if (entry.isPresent()) {
            List<String> fields = entry.get();
            long userId = Long.parseLong(fields.get(ID));
            long groupId = Long.parseLong(fields.get(GROUP_OF_USER));
            return new UserAccount(fields.get(NAME), userId, groupId, fields.get(HOME));
        }
        if (!isNumber) {
            throw new UnknownException("user", user, file);
        }
        return new UserAccount(user, Long.parseLong(user), Long.parseLong(user), "/");
    }

    private static long groupId(String group, Path file) throws UnknownException {
        if (NUMBER.matcher(group).matches()) {
            return Long.parseLong(group);
        }
        List<String> fields = entry(file, NAME, group).orElseThrow(() -> new UnknownException("group", group, file));
        return Long.parseLong(fields.get(ID));
    }

    private static Optional<List<String>> entry(Path file, int field, String value) {
        try {
            return Files.readAllLines(file, ISO_8859_1).stream()
                    .map(line -> List.of(line.split(":", -1)))
                    .filter(fields -> fields.size() > ID && fields.get(field).equals(value))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Makes this account the owner of a file, if this JVM runs as root. */
    public void takeOver(Path file) {
        try {
            Files.setAttribute(file, "unix:gid", (int) groupId);
            Files.setAttribute(file, "unix:uid", (int) userId);
        } catch (IOException e) {
            // The tracer cannot switch users either. It maps the current user to this one, who then owns the file.
        }
    }

    /** Sets the variables that a login would set. */
    public void addTo(Map<String, String> environment) {
        environment.put("HOME", home);
        environment.put("USER", name);
        environment.put("LOGNAME", name);
    }
}
