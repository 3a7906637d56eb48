package io.stowage.common.text;

import java.util.function.Function;

/** The output of a command, available both as text and as JSON. */
public interface Page {
    /** Returns the JSON form: a map or list for {@link Json#page}. */
    Object json();

    /** Returns the human-readable form, for the given colour support and width. */
    String text(OutputStyle style);

    /** Creates a page with fixed text. */
    static Page of(final Object json, final String text) {
        return of(json, style -> text);
    }

    /** Creates a page whose text depends on the output style, as tables do. */
    static Page of(final Object json, final Function<OutputStyle, String> text) {
        return new Page() {
            @Override
            public Object json() {
                return json;
            }

            @Override
            public String text(final OutputStyle style) {
                return text.apply(style);
            }
        };
    }
}
