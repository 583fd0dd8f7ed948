package dev.glomers.bench.process.image;

import java.io.IOException;

/** An image cannot be used. The message is for the user. */
public final class ImageException extends IOException {
    private static final long serialVersionUID = 1;
    private final String found;
    private final String fix;

    ImageException(String found, String fix) {
        super("Found " + found + "; " + fix + ".");
        this.found = found;
        this.fix = fix;
    }

    public String found() {
        return found;
    }

    public String fix() {
        return fix;
    }
}
