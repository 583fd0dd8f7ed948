package dev.glomers.bench.process.races;

/**
 * An instruction of a program.
 *
 * @param file the path of the executable or library, as the node sees it; empty for generated code
 * @param address the address in the file's symbols
 */
public record CodeAddress(String file, long address) {
    public String fileName() {
        return file.substring(file.lastIndexOf('/') + 1);
    }
}
