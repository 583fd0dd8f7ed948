package dev.glomers.bench.process.volume;

import dev.glomers.bench.process.image.Container;

/** A node that runs in an image, with the name of its service. */
public record ImageNode(String id, String service, Container container) {}
