package io.stowage.sim.mutation;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.engine.state.Term;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the engine and SDK faults from the resource {@code faults.txt}, whose header describes the format. */
final class FaultTable {
    private static final String FILE = "faults.txt";
    private static final Map<String, Long> NAMED_VALUES = Map.of(
            "Term.THICK_PENDING", (long) Term.THICK_PENDING,
            "Health.HEALTHY", (long) Health.HEALTHY.value(),
            "AdminState.IN_USE", (long) AdminState.IN_USE.value(),
            "Integer.MAX_VALUE", (long) Integer.MAX_VALUE,
            "Long.MAX_VALUE", Long.MAX_VALUE);

    private FaultTable() {}

    static List<Fault> all() {
        try (InputStream in = Objects.requireNonNull(FaultTable.class.getResourceAsStream(FILE), FILE)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(FaultTable::fault)
                    .toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Parses one line of {@code faults.txt} into a bug to inject.
     *
     * @throws IllegalStateException if the line is malformed.
     */
    static Fault fault(final String line) {
        try {
            final Matcher row = parts(line, "(\\S+) \\| (\\S+) \\| (\\S+)\\.(\\S+) \\| ([^|]+) \\| ([^|]+)");
            final List<Edit> edits = Arrays.stream(row.group(5).split("; "))
                    .map(FaultTable::edit)
                    .toList();
            final ClassEdit edit = new ClassEdit(EngineFault.className(row.group(3)), row.group(4), edits);
            return new EngineFault(row.group(1), Invariant.valueOf(row.group(2)), row.group(6), edit);
        } catch (final IllegalArgumentException e) {
            throw new IllegalStateException(FILE + ": " + e.getMessage() + ", in the line: " + line, e);
        }
    }

    private static Edit edit(final String text) {
        final Matcher m;
        if (text.startsWith("return ")) {
            return new Edit.Body(value(text.substring("return ".length())));
        } else if (text.startsWith("result ")) {
            m = parts(text, "result of (.+): (.+)");
            return new Edit.Result(call(m.group(1)), change(m.group(2)));
        } else if (text.startsWith("argument ")) {
            m = parts(text, "argument (\\d+) of (.+): (.+)");
            return new Edit.Argument(call(m.group(2)), number(m.group(1)), change(m.group(3)));
        } else if (text.startsWith("redirect ")) {
            m = parts(text, "redirect (.+) to (\\w+)");
            return new Edit.Redirect(call(m.group(1)), m.group(2));
        } else if (text.contains(" where ")) {
            m = parts(text, "drop (.+) where argument (\\d+) is (\\S+)");
            return new Edit.DropWhere(call(m.group(1)), number(m.group(2)), number(m.group(3)));
        }
        return new Edit.Drop(call(parts(text, "drop (.+)").group(1)));
    }

    private static Call call(final String text) {
        final Matcher m = parts(text, "(\\w+\\.[\\w/]+)(?:\\[(\\d+) of (\\d+)]|\\[all (\\d+)])?");
        final Call call = Call.of(m.group(1));
        if (m.group(2) != null) {
            return call.only(number(m.group(2)), number(m.group(3)));
        }
        return m.group(4) == null ? call : call.all(number(m.group(4)));
    }

    private static Change change(final String text) {
        if (text.startsWith("plus ")) {
            return new Change.Plus(value(text.substring("plus ".length())));
        } else if (text.startsWith("times ")) {
            return new Change.Times(value(text.substring("times ".length())));
        } else if (text.contains(" becomes ")) {
            final Matcher m = parts(text, "(\\S+) becomes (\\S+)");
            return new Change.Replace(number(m.group(1)), number(m.group(2)));
        }
        return switch (text) {
            case "clock" -> new Change.Clock();
            case "without last" -> new Change.WithoutLast();
            default -> new Change.Constant(value(text));
        };
    }

    private static int number(final String text) {
        return Math.toIntExact(value(text));
    }

    private static long value(final String text) {
        final Long named = NAMED_VALUES.get(text);
        return named == null ? Long.parseLong(parts(text, "-?\\d+").group()) : named;
    }

    private static Matcher parts(final String text, final String form) {
        final Matcher matcher = Pattern.compile(form).matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("cannot read '" + text + "'");
        }
        return matcher;
    }
}
