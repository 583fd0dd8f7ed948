package dev.glomers.bench.process.image;

import dev.glomers.bench.process.os.UserAccount;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

/** The files of the image in which a node runs. Creating this unpacks the image if necessary. */
public final class ContainerFiles {
    /** The time of files whose real time would differ between machines or tests. */
    public static final FileTime FIXED_TIME = Images.FIXED_TIME;

    private final Container container;
    private final Path root;
    private final ImageTree tree;

    public ContainerFiles(Container container) throws IOException {
        this.container = container;
        this.root = Images.rootOf(container.image());
        this.tree = new ImageTree(root);
    }

    /** Finds a user in the image's files. As in Docker, a number without an entry there has the group 0. */
    public UserAccount account(String userAndGroup) throws IOException {
        try {
            UserAccount account =
                    UserAccount.find(userAndGroup, tree.resolve("/etc/passwd"), tree.resolve("/etc/group"));
            boolean hasNoGroup = account.name().equals(userAndGroup) && userAndGroup.matches("[0-9]+");
            return hasNoGroup ? new UserAccount(account.name(), account.userId(), 0, account.home()) : account;
        } catch (UserAccount.UnknownException e) {
            throw new ImageException(
                    "no user or group " + userAndGroup + " in the image "
                            + container.image().name(),
                    "name one that it has, or give a number");
        }
    }

    /** The directory with the unpacked image. */
    public Path root() {
        return root;
    }

    /** Returns the file that a path of the image means. It need not exist. */
    public Path resolve(String path) throws IOException {
        return tree.resolve(path);
    }

    /** The directory in which Glomers keeps the unpacked images, and its other caches. */
    public static Path cacheOfUser() {
        return Images.cache().resolveSibling("");
    }
}
