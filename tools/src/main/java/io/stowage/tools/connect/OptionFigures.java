package io.stowage.tools.connect;

import io.stowage.common.text.Quantity;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads the figures of all options and parameters as those of the configuration are read. What is below 0 is handed on: each option says
 * for itself what it wants. Decimal numbers are times, in seconds unless they have a unit.
 */
public final class OptionFigures {
    private OptionFigures() {}

    public static void addTo(final CommandLine line) {
        line.registerConverter(Named.class, Named::read)
                .registerConverter(Integer.class, OptionFigures::whole)
                .registerConverter(int.class, OptionFigures::whole)
                .registerConverter(Long.class, OptionFigures::wholeLong)
                .registerConverter(long.class, OptionFigures::wholeLong)
                .registerConverter(Double.class, text -> time(text, TimeUnit.SECONDS))
                .registerConverter(double.class, text -> time(text, TimeUnit.SECONDS));
    }

    /** For options that count in whole seconds; a part of one counts as one. */
    public static final class WholeSeconds implements ITypeConverter<Integer> {
        /** Made by picocli. */
        public WholeSeconds() {}

        @Override
        public Integer convert(final String text) {
            return (int) Math.ceil(time(text, TimeUnit.SECONDS));
        }
    }

    /** For options that count in minutes. */
    public static final class Minutes implements ITypeConverter<Double> {
        /** Made by picocli. */
        public Minutes() {}

        @Override
        public Double convert(final String text) {
            return time(text, TimeUnit.MINUTES);
        }
    }

    private static int whole(final String text) {
        final long value = wholeLong(text);
        if (value != (int) value) {
            throw new TypeConversionException("'" + text + "' is too large");
        }
        return (int) value;
    }

    private static long wholeLong(final String text) {
        try {
            return text.matches("-[0-9]+") ? Long.parseLong(text) : Quantity.COUNT.read(text);
        } catch (final NumberFormatException tooLarge) {
            throw new TypeConversionException("'" + text + "' is too large");
        } catch (final IllegalArgumentException notANumber) {
            throw new TypeConversionException("'" + text + "' cannot be used: " + notANumber.getMessage()
                    + (text.matches("[0-9]+([;|/\\s]+[0-9]+)+") ? "; write several with commas, like 1,2" : ""));
        }
    }

    private static double time(final String text, final TimeUnit unit) {
        try {
            return text.matches("-[0-9.]+")
                    ? Double.parseDouble(text)
                    : Quantity.TIME.read(text, unit == TimeUnit.SECONDS ? "s" : "min") / (double) unit.toNanos(1);
        } catch (final IllegalArgumentException notATime) {
            throw new TypeConversionException("'" + text + "' cannot be used: " + notATime.getMessage());
        }
    }
}
