package io.stowage.tools.cli;

import java.util.Iterator;
import java.util.List;

/** A fixed list of shell completion values for an option or parameter whose type is not an enum. */
public abstract class Candidates implements Iterable<String> {
    private final List<String> words;

    /** Creates the list from a copy of {@code words}. */
    protected Candidates(final List<String> words) {
        this.words = List.copyOf(words);
    }

    @Override
    public final Iterator<String> iterator() {
        return words.iterator();
    }

    /** Completes {@code on} and {@code off}. */
    public static final class Switch extends Candidates {
        public Switch() {
            super(List.of("on", "off"));
        }
    }

    /** Completes the column names that most listings have. */
    static final class Columns extends Candidates {
        Columns() {
            super(List.of(
                    "chunk",
                    "node",
                    "name",
                    "address",
                    "pool",
                    "state",
                    "heard",
                    "chunks",
                    "capacity",
                    "allocated",
                    "full",
                    "zone",
                    "rack",
                    "brick"));
        }
    }

    /** Completes the values of the STATE column. */
    static final class States extends Candidates {
        States() {
            super(List.of(
                    "HEALTHY",
                    "INITIALIZING",
                    "WARNING",
                    "DISCONNECTED",
                    "LOST",
                    "REMOVING",
                    "MAINTENANCE",
                    "SUBHEALTH"));
        }
    }
}
