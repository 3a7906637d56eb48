package io.stowage.tools.connect;

import io.stowage.common.text.Quantity;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Picocli converters that parse numeric arguments with the same syntax as the configuration file. Negative numbers are
 * passed through, because each option validates its own range. Arguments of type {@code double} are durations, in
 * seconds unless they have a unit.
 */
public final class OptionConverters {
    private OptionConverters() {}

    public static void addTo(final CommandLine line) {
        line.registerConverter(IdOrName.class, IdOrName::parse)
                .registerConverter(Integer.class, OptionConverters::whole)
                .registerConverter(int.class, OptionConverters::whole)
                .registerConverter(Long.class, OptionConverters::wholeLong)
                .registerConverter(long.class, OptionConverters::wholeLong)
                .registerConverter(Double.class, text -> time(text, TimeUnit.SECONDS))
                .registerConverter(double.class, text -> time(text, TimeUnit.SECONDS));
    }

    /** Parses a duration into whole seconds, rounding up. */
    public static final class WholeSeconds implements ITypeConverter<Integer> {
        public WholeSeconds() {}

        @Override
        public Integer convert(final String text) {
            return (int) Math.ceil(time(text, TimeUnit.SECONDS));
        }
    }

    /** Parses a duration into minutes, which is also the default unit. */
    public static final class Minutes implements ITypeConverter<Double> {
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
