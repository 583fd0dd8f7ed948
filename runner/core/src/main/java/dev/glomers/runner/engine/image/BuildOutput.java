package dev.glomers.runner.engine.image;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.BuildResponseItem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the output of Docker's classic builder. Read the fields after its end. */
final class BuildOutput extends ResultCallback.Adapter<BuildResponseItem> {
    private static final Pattern STEP = Pattern.compile("Step (\\d+)/(\\d+) : (.*)");
    private static final Pattern LAYER = Pattern.compile(" ---> ([0-9a-f]{12})");
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m|\\p{Cntrl}");
    private static final int LAST_LINES = 20;

    /** The exit code of {@code docker/install-packages} after a failed download. */
    private static final int DOWNLOAD_FAILED = 75;

    private final ImageBuild.Watcher watcher;
    final List<String> lastLines = new ArrayList<>();
    /** The short ids of all layers of the build. */
    final Set<String> layers = new TreeSet<>();

    String lastStep = "";
    Optional<String> failure = Optional.empty();
    private boolean hasDownloadFailed;
    private String unfinished = "";

    BuildOutput(ImageBuild.Watcher watcher) {
        this.watcher = watcher;
    }

    @Override
    public void onNext(BuildResponseItem item) {
        if (item.getErrorDetail() != null) {
            String message = item.getErrorDetail().getMessage();
            failure = Optional.of(Objects.requireNonNullElse(message, "it does not say why"));
            hasDownloadFailed = Objects.equals(item.getErrorDetail().getCode(), DOWNLOAD_FAILED);
        } else if (item.getStream() != null) {
            String[] lines = (unfinished + item.getStream()).split("[\r\n]", -1);
            unfinished = lines[lines.length - 1];
            Arrays.stream(lines, 0, lines.length - 1)
                    .map(line -> COLOUR.matcher(line).replaceAll(""))
                    .forEach(this::line);
        }
    }

    /** What the failed step could not download, with the cause. Empty if it failed for another reason. */
    Optional<String> unobtainable() {
        if (lastStep.startsWith("FROM ")) {
            return failure.map(message -> "the base image: " + message.strip());
        }
        if (!hasDownloadFailed) {
            return Optional.empty();
        }
        // The other errors of apt mislead: it calls a repository whose list it could not get "not signed".
        Optional<String> cause = lastLines.stream()
                .filter(line -> line.startsWith("E: Failed to fetch "))
                .findFirst();
        return Optional.of("Debian's packages"
                + cause.map(line -> line.substring("E".length())).orElse(""));
    }

    private void line(String line) {
        Matcher begun = STEP.matcher(line);
        Matcher layer = LAYER.matcher(line);
        if (begun.matches()) {
            lastLines.clear();
            lastStep = begun.group(3);
            watcher.step(Integer.parseInt(begun.group(1)), Integer.parseInt(begun.group(2)), lastStep);
        } else if (layer.matches()) {
            layers.add(layer.group(1));
        } else if (!line.isBlank() && !line.startsWith("Removing intermediate container")) {
            lastLines.add(line);
            if (lastLines.size() > LAST_LINES) {
                lastLines.remove(0);
            }
        }
    }
}
