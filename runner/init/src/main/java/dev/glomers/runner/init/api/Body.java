package dev.glomers.runner.init.api;

/**
 * The body of a request.
 *
 * @param mediaType the value of the header {@code Content-Type}, without wildcards
 */
public record Body(String mediaType, Schema schema) {
    public static final String JSON = "application/json";
    public static final String FORM = "application/x-www-form-urlencoded";
    public static final String MULTIPART = "multipart/form-data";

    public boolean isMultipart() {
        return mediaType.startsWith(MULTIPART);
    }
}
