package dev.glomers.bench.process.image;

import dev.glomers.bench.support.json.Key;
import java.util.Comparator;
import java.util.List;

/** The file system in which a node runs. */
public record Container(@Key(isInline = true) Image image, List<Volume> volumes) {
    /** The name of the supervisor, which the tracer mounts here in an image. tracer/IMAGES.md describes it. */
    public static final String STARTER = "/run/glomers/start";

    /** A volume comes after the volumes in which it lies. */
    public Container {
        for (Volume volume : volumes) {
            if (!volume.target().matches("/[^:]+")) {
                throw new IllegalArgumentException(
                        "The target of a volume is an absolute path without a colon, but found " + volume.target()
                                + ".");
            }
        }
        volumes = volumes.stream().sorted(Comparator.comparing(Volume::target)).toList();
    }
}
