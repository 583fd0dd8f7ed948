package dev.glomers.runner.cli.machine;

import dev.glomers.bench.support.ShellWords;
import dev.glomers.bench.support.Version;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.support.UserError;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "install", description = """
                Install or upgrade Glomers.

                The command copies Glomers to `lib/glomers` under the prefix, and puts the commands `glomers` and
                `bench` into `bin`. See docs/README.md.
                """)
public final class InstallCommand extends GlomersCommand {
    @Mixin
    private PrefixOption prefix = new PrefixOption();

    private static final class PrefixOption {
        @Option(
                names = "--prefix",
                paramLabel = "DIR",
                description = "Use the directories `bin` and `lib` under this directory. For all users of the"
                        + " machine, choose `/usr/local`. Default: `~/.local`.")
        private Path prefix = Path.of(ShellWords.withHome("~/.local"));

        private Installation installation() {
            return new Installation(prefix.toAbsolutePath().normalize());
        }

        private static UserError cannotWrite(IOException failure) {
            return new UserError(
                    "can't write " + failure.getMessage() + "; run this as its owner, or use another --prefix");
        }
    }

    @Override
    protected ExitCode run() {
        Installation installation = prefix.installation();
        Path unpacked = Home.find().unpackedPackage();
        if (unpacked.equals(installation.folder())) {
            throw new UserError("this Glomers is already installed in " + unpacked
                    + "\n    to upgrade it, run install from a newer package or clone; to copy it, use another"
                    + " --prefix");
        }
        if (!Files.isDirectory(unpacked)) {
            throw new UserError("found no " + unpacked + " to install; build it with: ./mvnw -DskipTests package");
        }
        try {
            installation.obstacles(unpacked).stream().findFirst().ifPresent(file -> {
                throw new UserError(file + " exists, and is not from Glomers; move it away, or use another --prefix");
            });
            installation.install(unpacked);
        } catch (IOException e) {
            throw PrefixOption.cannotWrite(e);
        }
        out().println("Installed Glomers " + Version.number() + " in " + installation.folder());
        out().println("Its manual starts at " + installation.folder().resolve("docs/README.md"));
        String bin = installation.prefix().resolve("bin").toString();
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
        if (!List.of(path.split(File.pathSeparator, -1)).contains(bin)) {
            ShellProfile profile = ShellProfile.of(System.getenv(), Path.of(ShellWords.withHome("~/")));
            out().println("The commands are not on your PATH. Add this line to " + profile.file()
                    + ", and run it here, too:");
            out().println("    " + profile.lineToPrepend(bin));
        }
        return ExitCode.MET;
    }

    @Command(name = "uninstall", description = """
                    Remove an installed Glomers.

                    The command removes only the files that `glomers install` created. Your results stay.
                    """)
    public static final class UninstallCommand extends GlomersCommand {
        @Mixin
        private PrefixOption prefix = new PrefixOption();

        @Override
        protected ExitCode run() {
            Installation installation = prefix.installation();
            if (!installation.isThere()) {
                throw new UserError("found no Glomers in " + installation.folder()
                        + "; if you installed it elsewhere, use the same --prefix again");
            }
            try {
                installation.remove();
            } catch (IOException e) {
                throw PrefixOption.cannotWrite(e);
            }
            out().println("Removed Glomers from " + installation.prefix());
            if (Files.exists(installation.folder())) {
                out().println("Kept your own files in " + installation.folder());
            }
            return ExitCode.MET;
        }
    }
}
