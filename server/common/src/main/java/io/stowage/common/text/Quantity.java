package io.stowage.common.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses numbers with optional units, for all options, settings, configuration files and environment variables. It
 * accepts units in any case, with or without a space, and every format that the commands print.
 */
public enum Quantity {
    /** A whole number. */
    COUNT("", "a whole number"),

    /** A size in bytes. {@code KiB} and {@code k} mean 1024 bytes, and {@code kB} means 1000. */
    SIZE("b", "a size; write it like 256MiB or 1.5 TiB"),

    /** Parts per million. */
    SHARE("ppm", "a share; write it like 85%"),

    /** A duration in nanoseconds. A number without a unit means milliseconds. */
    TIME("ms", "a time; write it like 15s, 500ms or 5min");

    /** Matches a number, including any exponent, and the unit that follows it. */
    private static final Pattern PART =
            Pattern.compile("([-+]?[0-9.,']*[0-9](?:e[-+]?[0-9]{1,2})?)\\s*([^0-9.,'+\\s-]*)\\s*");

    private static final Pattern GROUPED =
            Pattern.compile("[-+]?[1-9][0-9]{0,2}([,.'])[0-9]{3}(?:\\1[0-9]{3})*(?:(?!\\1)[.,][0-9]+)?");

    private static final Pattern DASHES = Pattern.compile("[\\p{Pd}\u2212]");
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");

    /**
     * Matches superscripts and fraction characters, which Unicode normalisation would wrongly turn into plain digits.
     */
    private static final Pattern SUPERSCRIPT_OR_FRACTION = Pattern.compile("\\p{No}");

    /**
     * A value without a unit is suspicious if it is this many times smaller than the usual value. A unit is suggested
     * if it brings the value {@code MIN_IMPROVEMENT} times closer.
     */
    private static final double SUSPICIOUS_RATIO = 50;

    private static final double MIN_IMPROVEMENT = 5;

    /** A size of at least this many bytes is not suspected of a missing unit, because programs write sizes in bytes. */
    private static final long WRITTEN_OUT_BYTES = 4_096;

    private final String defaultUnit;
    private final String form;

    Quantity(final String defaultUnit, final String form) {
        this.defaultUnit = defaultUnit;
        this.form = form;
    }

    /**
     * Parses a value, and returns it in this quantity's base unit.
     *
     * @throws IllegalArgumentException if the text is invalid; the message is a clause that starts with "it" and
     *     explains the problem.
     */
    public long read(final String text) {
        return read(text, defaultUnit);
    }

    /**
     * Parses a value, assuming {@code unit} if the text has none, and returns it in this quantity's base unit.
     *
     * @throws IllegalArgumentException if the text is invalid; the message is a clause that starts with "it" and
     *     explains the problem.
     */
    public long read(final String text, final String unit) {
        return parse(text, unit, false);
    }

    /** Like {@link #read(String)}, but takes the ambiguous point of {@code 2.000} as a decimal point. */
    public long readWithDecimalPoint(final String text) {
        return parse(text, defaultUnit, true);
    }

    private long parse(final String text, final String unit, final boolean isPointDecimal) {
        final String plain = normalise(text);
        final Matcher part = PART.matcher(plain);
        BigDecimal sum = BigDecimal.ZERO;
        int end = 0;
        while (part.lookingAt()) {
            // Only the first number gets the default unit: after '5 min', a number without a unit is ambiguous.
            final Long size = Units.size(this, part.group(2).isEmpty() && end == 0 ? unit : part.group(2));
            if (size == null || (end > 0 && (this != TIME || !Character.isDigit(plain.charAt(end))))) {
                throw invalid();
            }
            final BigDecimal number = number(part.group(1), size, isPointDecimal);
            if (size == 1 && number.stripTrailingZeros().scale() > 0) {
                throw invalid();
            }
            sum = sum.add(number.multiply(BigDecimal.valueOf(size)));
            end = part.end();
            part.region(end, plain.length());
        }
        if (end == 0 || end < plain.length()) {
            throw invalid();
        }
        if (sum.signum() < 0) {
            throw new IllegalArgumentException("it is below 0");
        }
        return whole(sum);
    }

    private long whole(final BigDecimal value) {
        final BigDecimal whole = value.setScale(0, RoundingMode.DOWN);
        if (whole.signum() == 0 && value.signum() != 0) {
            throw invalid();
        }
        try {
            return whole.longValueExact();
        } catch (final ArithmeticException tooLarge) {
            throw new IllegalArgumentException("it is too large", tooLarge);
        }
    }

    /**
     * Parses a number in which a comma or point may be a decimal or a thousands separator. An ambiguous comma, as in
     * "1,500 GiB", is refused if the unit is larger than the default one. Otherwise a point is refused if
     * it is followed by three digits that end in 0, as in "30.000".
     *
     * @param size the size of the number's unit; the result is not multiplied by it.
     */
    private BigDecimal number(final String written, final long size, final boolean isPointDecimal) {
        final boolean isCounted = size <= sizeOf(defaultUnit);
        final Matcher grouped = GROUPED.matcher(written);
        try {
            if (!grouped.matches()) {
                return new BigDecimal(written.replace(',', '.'));
            }
            final String separator = grouped.group(1);
            final boolean isOnlyOne = written.replaceAll("[0-9+-]", "").length() == 1;
            if (isOnlyOne && separator.equals(".")) {
                final BigDecimal decimal = new BigDecimal(written);
                if (isCounted && !isPointDecimal && written.endsWith("0")) {
                    throw new IllegalArgumentException("it may mean " + written.replace(".", "") + " or "
                            + decimal.stripTrailingZeros().toPlainString() + "; write one of them");
                }
                return decimal;
            }
            if (isOnlyOne && separator.equals(",") && !isCounted) {
                throw new IllegalArgumentException("it may mean " + written.replace(",", "") + " or "
                        + written.replace(',', '.') + "; write one of them");
            }
            return new BigDecimal(written.replace(separator, "").replace(',', '.'));
        } catch (final NumberFormatException notANumber) {
            throw invalid();
        }
    }

    /** Describes the expected format for error messages, as in {@code a share; write it like 85%}. */
    public String form() {
        return form;
    }

    private IllegalArgumentException invalid() {
        return new IllegalArgumentException("it is not " + form);
    }

    /**
     * Guesses the intended unit of a number that has none and is far below the usual value.
     *
     * @param usual the usual value, in this quantity's base unit; 0 if there is none.
     * @return the number with the likely unit, such as {@code 85 %}; empty if the text is plausible as it is.
     */
    public String suggestUnit(final String text, final long usual) {
        final String plain = normalise(text);
        // As a double, because it may not fit a long once it is multiplied by a unit.
        final double number = plain.matches("[0-9]{1,18}") ? Double.parseDouble(plain) : 0;
        final double value = number * sizeOf(defaultUnit);
        if (value == 0 || value * SUSPICIOUS_RATIO > usual || (this == SIZE && value >= WRITTEN_OUT_BYTES)) {
            return "";
        }
        return Units.usual(this).stream()
                .min(Comparator.comparingDouble(unit -> timesApart(number * sizeOf(unit), usual)))
                .filter(unit -> timesApart(number * sizeOf(unit), usual) * MIN_IMPROVEMENT <= timesApart(value, usual))
                .map(unit -> plain + ' ' + unit)
                .orElse("");
    }

    private long sizeOf(final String unit) {
        return Objects.requireNonNull(Units.size(this, unit.toLowerCase(Locale.ROOT)));
    }

    private static double timesApart(final double one, final long other) {
        return Math.max(one / other, other / one);
    }

    /**
     * Converts full-width digits, typographic dashes and non-breaking spaces to ASCII, removes invisible characters and
     * quotes, and lower-cases the text.
     */
    private static String normalise(final String text) {
        final String simple =
                SUPERSCRIPT_OR_FRACTION.matcher(text).find() ? text : Normalizer.normalize(text, Normalizer.Form.NFKC);
        final String seen =
                INVISIBLE.matcher(DASHES.matcher(simple).replaceAll("-")).replaceAll("");
        return UserInput.value(seen).toLowerCase(Locale.ROOT);
    }
}
