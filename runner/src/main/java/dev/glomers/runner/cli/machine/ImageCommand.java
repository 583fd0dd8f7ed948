package dev.glomers.runner.cli.machine;

import static dev.glomers.runner.support.TextTable.figure;
import static dev.glomers.runner.support.TextTable.text;

import dev.glomers.runner.cli.common.Amounts;
import dev.glomers.runner.cli.common.ExitCode;
import dev.glomers.runner.cli.common.GlomersCommand;
import dev.glomers.runner.cli.common.Home;
import dev.glomers.runner.cli.common.Terminal;
import dev.glomers.runner.engine.Docker;
import dev.glomers.runner.engine.GlomersImage;
import dev.glomers.runner.engine.NodeJarImage;
import dev.glomers.runner.engine.image.Checkout;
import dev.glomers.runner.support.TextTable;
import dev.glomers.runner.support.UserError;
import java.util.List;
import java.util.SortedMap;
import picocli.CommandLine.Command;

@Command(
        name = "image",
        description = """
                List or build the images of the docker engine.

                Without a subcommand, the command lists the images of Glomers that the Docker daemon has. See
                docs/experiments.md.
                """,
        subcommands = ImageBuildCommand.class,
        customSynopsis = "glomers image [build] [OPTIONS]")
public final class ImageCommand extends GlomersCommand {
    @Override
    protected ExitCode run() {
        Docker.problem().ifPresent(why -> {
            throw UserError.ofMachine(why);
        });
        List<GlomersImage> images = Docker.images();
        if (images.isEmpty()) {
            out().println("No Glomers image on this machine yet. Build one with " + imageBuild("") + ".");
            return ExitCode.MET;
        }
        Checkout checkout = Home.find().checkout();
        SortedMap<String, String> jars = checkout.jars();
        new TextTable<GlomersImage>(
                        text("image", image -> Terminal.printable(String.join(", ", image.names()))),
                        text(
                                "harness",
                                image -> Terminal.printable(checkout.harness(image))
                                        + (image.hasLanguages() ? ", languages" : "")),
                        text("id", GlomersImage::shortId),
                        figure("size", image -> Amounts.bytes(image.bytes())),
                        text("built", image -> Amounts.ago(image.created())),
                        text("", image -> remark(image, image.otherJars(jars))))
                .lines(images)
                .forEach(out()::println);
        return ExitCode.MET;
    }

    private static String remark(GlomersImage image, List<String> others) {
        if (image.labels().containsKey(NodeJarImage.BASE_LABEL)) {
            return others.contains("node-jar")
                    ? "made by a run, with another node.jar"
                    : "made by a run, with the node.jar of this checkout";
        }
        if (!image.knowsItsJars()) {
            return "built with docker build, so its jars are unknown";
        }
        return others.isEmpty() ? "the jars of this checkout" : "other jars: " + String.join(", ", others);
    }

    static String imageBuild(String tag) {
        boolean isDefault = tag.isEmpty() || tag.equals(EngineChoice.DEFAULT_IMAGE);
        return "./glomers image build" + (isDefault ? "" : " --tag " + tag);
    }
}
