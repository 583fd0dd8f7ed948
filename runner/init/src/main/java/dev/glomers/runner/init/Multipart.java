package dev.glomers.runner.init;

import dev.glomers.runner.init.api.Body;
import dev.glomers.runner.init.api.Schema;

/** Writes the template of a body in {@code multipart/form-data}. */
final class Multipart {
    private static final String BOUNDARY = "glomers-boundary";
    static final String TYPE = Body.MULTIPART + "; boundary=" + BOUNDARY;

    /** A template is text, and this GIF has only bytes of ASCII. Libraries recognize an image by its content. */
    private static final String PIXEL = "GIF89a\1\0\1\0\0\0\0,\0\0\0\0\1\0\1\0\0\2\2D\1\0;";

    private Multipart() {}

    static String of(Object fields, Schema schema) {
        StringBuilder text = new StringBuilder();
        Trees.scalars(fields).forEach((pointer, value) -> {
            Schema declared = schema.property(Trees.field(pointer));
            Schema field = declared.is("array") ? declared.items() : declared;
            text.append("--%s\r\nContent-Disposition: form-data; name=\"%s\"%s\r\n"
                    .formatted(
                            BOUNDARY,
                            Templates.literal(Trees.field(pointer)),
                            field.format().equals("binary")
                                    ? file(field.contentType().orElse("text/plain"), value)
                                    : "\r\n\r\n" + value));
        });
        return text + "--" + BOUNDARY + "--\r\n";
    }

    private static String file(String type, Object text) {
        String subtype = type.substring(type.indexOf('/') + 1);
        return "; filename=\"file${unique}.%s\"\r\nContent-Type: %s\r\n\r\n%s"
                .formatted(
                        subtype.matches("\\w{3,4}") ? subtype : "txt",
                        Templates.literal(type),
                        type.startsWith("image/") ? PIXEL : text);
    }
}
