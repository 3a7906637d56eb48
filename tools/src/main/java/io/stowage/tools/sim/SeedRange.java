package io.stowage.tools.sim;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** An inclusive range of simulation seeds. */
record SeedRange(long from, long to) {
    long size() {
        return to - from + 1;
    }

    /** Parses a range such as {@code 1..2000}. A single number N means 1..N. */
    static final class Converter implements ITypeConverter<SeedRange> {
        private static final long LARGEST = 1_000_000_000L;

        @Override
        public SeedRange convert(final String value) {
            final String[] ends = value.split("\\.\\.", -1);
            try {
                final long last = Long.parseLong(ends[ends.length - 1]);
                final SeedRange range = new SeedRange(ends.length == 1 ? 1 : Long.parseLong(ends[0]), last);
                if (ends.length <= 2 && range.from <= range.to && range.to - range.from < LARGEST) {
                    return range;
                }
            } catch (final NumberFormatException notANumber) {
                // Reported below, like any other invalid range.
            }
            throw new TypeConversionException("it is written like 1..2000 or 2000, not '" + value + "'");
        }
    }
}
