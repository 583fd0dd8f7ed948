package dev.glomers.bench.cli.common;

import picocli.CommandLine.TypeConversionException;

/** A converter's refusal of the value of a flag. {@link UsageErrors} puts the message after the word "expected". */
final class UnexpectedValue extends TypeConversionException {
    private static final long serialVersionUID = 1L;

    UnexpectedValue(String expected) {
        super(expected);
    }
}
