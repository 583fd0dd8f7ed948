package dev.glomers.runner.programs.files;

/** A path gives no node. For one's own node, that is a wrong input, but in a class it fails only that submission. */
public final class UnusableNodeException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String found;
    private final String fix;

    public UnusableNodeException(String found, String fix) {
        super("found " + found + "; " + fix);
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
