package dev.glomers.runner.programs.build;

import dev.glomers.bench.support.PrivatePaths;
import dev.glomers.checkers.text.Secrets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Writes the output of a program without secrets and private paths. It holds back each line until that is complete. */
final class MaskedLines extends OutputStream {
    private final OutputStream out;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    MaskedLines(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(int next) throws IOException {
        line.write(next);
        if (next == '\n') {
            writeLine();
        }
    }

    private void writeLine() throws IOException {
        String masked = Secrets.maskOutput(line.toString(StandardCharsets.UTF_8));
        out.write(PrivatePaths.here().shorten(masked).getBytes(StandardCharsets.UTF_8));
        line.reset();
    }

    @Override
    public void close() throws IOException {
        try (out) {
            writeLine();
        }
    }
}
