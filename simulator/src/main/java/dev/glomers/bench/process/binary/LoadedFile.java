package dev.glomers.bench.process.binary;

import java.util.Optional;

/**
 * An executable or a library in a process.
 *
 * @param path as the process sees it
 * @param bias turns an address in the file's symbols into one in the process, if it is added
 */
public record LoadedFile(String path, ElfFile elf, long bias) {
    public String fileName() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The address of a symbol in the process. */
    public Optional<Long> addressOf(String symbol) {
        return Optional.ofNullable(elf.symbolsBeginningWith(symbol).get(symbol)).map(found -> found.address() + bias);
    }
}
