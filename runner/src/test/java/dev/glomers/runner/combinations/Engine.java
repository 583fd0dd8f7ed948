package dev.glomers.runner.combinations;

import java.util.List;

/** What runs the tests. */
public enum Engine {
    SIMULATOR {
        @Override
        List<String> flags(String image) {
            return List.of("--engine", "simulator");
        }
    },
    /** Maelstrom in Docker, or whatever stands in for it in the image. */
    MAELSTROM {
        @Override
        List<String> flags(String image) {
            return List.of("--engine", "maelstrom", "--image", image);
        }
    };

    abstract List<String> flags(String image);
}
