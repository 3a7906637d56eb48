package io.stowage.common.text;

import java.util.function.Function;

/** What a command shows: the same for people and for programs. */
public interface Page {
    /** For programs: map or list, for {@link Json#page}. */
    Object json();

    /**
     * For people.
     *
     * @param look of the place where it is shown.
     */
    String text(Look look);

    /** A page of one thing. */
    static Page of(final Object json, final String text) {
        return of(json, look -> text);
    }

    /** A page of one thing, with tables. */
    static Page of(final Object json, final Function<Look, String> text) {
        return new Page() {
            @Override
            public Object json() {
                return json;
            }

            @Override
            public String text(final Look look) {
                return text.apply(look);
            }
        };
    }
}
