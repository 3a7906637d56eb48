package io.stowage.scenario;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/** Reads a scenario line by line. The line length is limited, so that a file of another kind cannot exhaust memory. */
public final class BoundedLineReader implements Closeable {
    /** The maximum line length, in characters. The longest useful line, a report of 16,384 rows, has 3 million. */
    static final int MAX_LENGTH = 8 << 20;

    private final BufferedReader text;
    private boolean endedByReturn;
    private int lines;

    public BoundedLineReader(final Reader text) {
        this.text = new BufferedReader(text);
    }

    /**
     * Returns the next line without its terminator, like {@link BufferedReader#readLine}, or null at the end of the
     * input.
     *
     * @throws ScenarioException if the line is too long.
     */
    public @Nullable String next() throws IOException {
        int read = text.read();
        if (endedByReturn && read == '\n') {
            read = text.read();
        }
        if (read < 0) {
            return null;
        }
        lines++;
        final StringBuilder line = new StringBuilder();
        while (read >= 0 && read != '\n' && read != '\r') {
            if (line.length() == MAX_LENGTH) {
                throw new ScenarioException(
                        lines, "longer than " + MAX_LENGTH + " characters, the most that a line may have");
            }
            line.append((char) read);
            read = text.read();
        }
        endedByReturn = read == '\r';
        return line.toString();
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
