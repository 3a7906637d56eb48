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
 * A figure as people write it, with a unit or without: the one reader for options, settings, configuration files and the environment.
 * It takes units in any case, with and without blanks, and whatever the commands print.
 */
public enum Quantity {
    /** A whole number. */
    COUNT("", "a whole number"),

    /** Bytes. {@code KiB} and {@code k} are 1024 of them, {@code kB} is 1000. */
    SIZE("b", "a size; write it like 256MiB or 1.5 TiB"),

    /** Parts per million. */
    SHARE("ppm", "a share; write it like 85%"),

    /** Nanoseconds; a figure without a unit counts milliseconds. */
    TIME("ms", "a time; write it like 15s, 500ms or 5min");

    /** A number, and what stands behind it up to the next one. An exponent is no unit. */
    private static final Pattern PART =
            Pattern.compile("([-+]?[0-9.,']*[0-9](?:e[-+]?[0-9]{1,2})?)\\s*([^0-9.,'+\\s-]*)\\s*");

    private static final Pattern GROUPED =
            Pattern.compile("[-+]?[1-9][0-9]{0,2}([,.'])[0-9]{3}(?:\\1[0-9]{3})*(?:(?!\\1)[.,][0-9]+)?");

    private static final Pattern DASHES = Pattern.compile("[\\p{Pd}\u2212]");
    private static final Pattern UNSEEN = Pattern.compile("\\p{Cf}");

    /** Exponents and fractions, of which a simpler form would make digits. */
    private static final Pattern RAISED = Pattern.compile("\\p{No}");

    /** How many times smaller than usual a figure without a unit must be to be doubted, and how much nearer one with a unit. */
    private static final double DOUBTFUL = 50;

    private static final double NEARER = 5;

    /** From here on nobody forgot a unit: bytes are written out by programs. */
    private static final long WRITTEN_OUT_BYTES = 4_096;

    private final String ownUnit;
    private final String form;

    Quantity(final String ownUnit, final String form) {
        this.ownUnit = ownUnit;
        this.form = form;
    }

    /**
     * Reads a figure.
     *
     * @throws IllegalArgumentException if it is none; the message is a clause that begins with 'it', and says how to write one.
     */
    public long read(final String text) {
        return read(text, ownUnit);
    }

    /**
     * Reads a figure.
     *
     * @throws IllegalArgumentException if it is none; the message is a clause that begins with 'it', and says how to write one.
     */
    public long read(final String text, final String unit) {
        final String plain = plain(text);
        final Matcher part = PART.matcher(plain);
        BigDecimal sum = BigDecimal.ZERO;
        int end = 0;
        while (part.lookingAt()) {
            // Behind '5 min' a figure without a unit could be anything.
            final Long size = Units.size(this, part.group(2).isEmpty() && end == 0 ? unit : part.group(2));
            if (size == null || (end > 0 && (this != TIME || !Character.isDigit(plain.charAt(end))))) {
                throw notOne();
            }
            final BigDecimal number = number(part.group(1), size);
            if (size == 1 && number.stripTrailingZeros().scale() > 0) {
                throw notOne();
            }
            sum = sum.add(number.multiply(BigDecimal.valueOf(size)));
            end = part.end();
            part.region(end, plain.length());
        }
        if (end == 0 || end < plain.length()) {
            throw notOne();
        }
        if (sum.signum() < 0) {
            throw new IllegalArgumentException("it is below 0");
        }
        return whole(sum);
    }

    private long whole(final BigDecimal value) {
        final BigDecimal whole = value.setScale(0, RoundingMode.DOWN);
        if (whole.signum() == 0 && value.signum() != 0) {
            throw notOne();
        }
        try {
            return whole.longValueExact();
        } catch (final ArithmeticException tooLarge) {
            throw new IllegalArgumentException("it is too large", tooLarge);
        }
    }

    /** A comma or point stands before decimals or between thousands; what may be either is refused. */
    private BigDecimal number(final String written, final long size) {
        final boolean isCounted = size <= sizeOf(ownUnit);
        final Matcher grouped = GROUPED.matcher(written);
        try {
            if (!grouped.matches()) {
                return new BigDecimal(written.replace(',', '.'));
            }
            final String separator = grouped.group(1);
            final boolean isOnlyOne = written.replaceAll("[0-9+-]", "").length() == 1;
            if (isOnlyOne && separator.equals(".")) {
                return new BigDecimal(written);
            }
            if (isOnlyOne && separator.equals(",") && !isCounted) {
                throw new IllegalArgumentException("it may mean " + written.replace(",", "") + " or "
                        + written.replace(',', '.') + "; write one of them");
            }
            return new BigDecimal(written.replace(separator, "").replace(',', '.'));
        } catch (final NumberFormatException notANumber) {
            throw notOne();
        }
    }

    /** How a person writes one: as in {@code a share; write it like 85%}. */
    public String form() {
        return form;
    }

    private IllegalArgumentException notOne() {
        return new IllegalArgumentException("it is not " + form);
    }

    /**
     * What a person may have meant who wrote a figure without a unit that is far below the usual.
     *
     * @param usual value, in the unit of the constant; 0: there is none.
     * @return the figure with the likely unit, as in {@code 85 %}; empty where nothing is to be doubted.
     */
    public String likelier(final String text, final long usual) {
        final String plain = plain(text);
        // As a double, because it may not fit a long once it is multiplied by a unit.
        final double number = plain.matches("[0-9]{1,18}") ? Double.parseDouble(plain) : 0;
        final double value = number * sizeOf(ownUnit);
        if (value == 0 || value * DOUBTFUL > usual || (this == SIZE && value >= WRITTEN_OUT_BYTES)) {
            return "";
        }
        return Units.usual(this).stream()
                .min(Comparator.comparingDouble(unit -> timesApart(number * sizeOf(unit), usual)))
                .filter(unit -> timesApart(number * sizeOf(unit), usual) * NEARER <= timesApart(value, usual))
                .map(unit -> plain + ' ' + unit)
                .orElse("");
    }

    private long sizeOf(final String unit) {
        return Objects.requireNonNull(Units.size(this, unit.toLowerCase(Locale.ROOT)));
    }

    private static double timesApart(final double one, final long other) {
        return Math.max(one / other, other / one);
    }

    /** Full-width digits, typographic dashes and blanks that do not break, as a keyboard has them. */
    private static String plain(final String text) {
        final String simple = RAISED.matcher(text).find() ? text : Normalizer.normalize(text, Normalizer.Form.NFKC);
        final String seen =
                UNSEEN.matcher(DASHES.matcher(simple).replaceAll("-")).replaceAll("");
        return Typed.value(seen).toLowerCase(Locale.ROOT);
    }
}
