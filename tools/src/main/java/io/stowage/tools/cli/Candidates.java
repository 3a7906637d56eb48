package io.stowage.tools.cli;

import java.util.Iterator;
import java.util.List;

/** What the shell may complete, where all of it is known: the words of options and parameters that are no enumerations. */
public abstract class Candidates implements Iterable<String> {
    private final List<String> words;

    /** Keeps the words. */
    protected Candidates(final List<String> words) {
        this.words = List.copyOf(words);
    }

    @Override
    public final Iterator<String> iterator() {
        return words.iterator();
    }

    /** Something that can be switched. */
    public static final class Switch extends Candidates {
        /** Made by picocli. */
        public Switch() {
            super(List.of("on", "off"));
        }
    }

    /** Columns that most lists have; each list knows its own. */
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

    /** Words of the column STATE. */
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
