package io.stowage.common.status;

import io.stowage.common.text.Text;
import java.util.ArrayList;
import java.util.List;

/** Lines under short heads, as {@code status} has them. */
public final class Lines {
    private static final int WIDTH = 80;
    private static final int HEAD = 10;
    private static final int NAMED_MAX = 8;

    private final List<String> lines = new ArrayList<>();

    /** As in {@code n1, n2 and 40 more}. */
    public static String some(final List<String> names) {
        return String.join(", ", names.subList(0, Math.min(NAMED_MAX, names.size())))
                + (names.size() > NAMED_MAX ? " and " + Text.count(names.size() - NAMED_MAX) + " more" : "");
    }

    /** Nothing where the text is empty. */
    public Lines add(final String head, final String text) {
        if (!text.isEmpty()) {
            lines.add(Text.wrap(head + " ".repeat(HEAD - head.length()), text, WIDTH));
        }
        return this;
    }

    /** The first few, under one head. */
    public Lines add(final String head, final List<String> texts) {
        for (int i = 0; i < Math.min(NAMED_MAX, texts.size()); i++) {
            add(i == 0 ? head : "", texts.get(i));
        }
        return texts.size() > NAMED_MAX
                ? add("", "and " + Text.count(texts.size() - NAMED_MAX) + " more; --json has all")
                : this;
    }

    public Lines verbatim(final String text) {
        lines.add(text);
        return this;
    }

    /** An empty line between two blocks. */
    public Lines gap() {
        return lines.isEmpty() ? this : verbatim("");
    }

    public String text() {
        return String.join("\n", lines);
    }
}
