package io.stowage.common.status;

import io.stowage.common.text.Text;
import java.util.ArrayList;
import java.util.List;

/** Builds wrapped text with a short label in the left column, in the style of {@code stowage status}. */
public final class Lines {
    private static final int WIDTH = 80;
    private static final int LABEL_WIDTH = 10;
    private static final int NAMED_MAX = 8;

    private final List<String> lines = new ArrayList<>();

    /** Joins at most eight names and counts the rest, as in {@code n1, n2 and 40 more}. */
    public static String abbreviate(final List<String> names) {
        return String.join(", ", names.subList(0, Math.min(NAMED_MAX, names.size())))
                + (names.size() > NAMED_MAX ? " and " + Text.count(names.size() - NAMED_MAX) + " more" : "");
    }

    /** Adds a labelled line, unless the text is empty. */
    public Lines add(final String label, final String text) {
        if (!text.isEmpty()) {
            lines.add(Text.wrap(label + " ".repeat(LABEL_WIDTH - label.length()), text, WIDTH));
        }
        return this;
    }

    /** Adds at most eight lines under one label, and a count of the rest. */
    public Lines add(final String label, final List<String> texts) {
        for (int i = 0; i < Math.min(NAMED_MAX, texts.size()); i++) {
            add(i == 0 ? label : "", texts.get(i));
        }
        return texts.size() > NAMED_MAX
                ? add("", "and " + Text.count(texts.size() - NAMED_MAX) + " more; --json has all")
                : this;
    }

    public Lines verbatim(final String text) {
        lines.add(text);
        return this;
    }

    /** Adds a blank line, unless no line has been added yet. */
    public Lines gap() {
        return lines.isEmpty() ? this : verbatim("");
    }

    public String text() {
        return String.join("\n", lines);
    }
}
