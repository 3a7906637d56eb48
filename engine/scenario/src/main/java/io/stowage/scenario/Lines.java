package io.stowage.scenario;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/** Lines of a scenario, one after the other. None is longer than a frame needs, so that a file of another kind cannot fill the memory. */
final class Lines {
    /** Characters of a line. The longest that a scenario needs, a report of 16,384 rows, has 3 million. */
    static final int MAX_LENGTH = 8 << 20;

    private final BufferedReader text;
    private boolean endedByReturn;

    Lines(final Reader text) {
        this.text = new BufferedReader(text);
    }

    /** Without its end, which is as {@link BufferedReader#readLine} knows it; null behind the last one. */
    @Nullable
    String next() throws IOException {
        int read = text.read();
        if (endedByReturn && read == '\n') {
            read = text.read();
        }
        if (read < 0) {
            return null;
        }
        final StringBuilder line = new StringBuilder();
        while (read >= 0 && read != '\n' && read != '\r') {
            if (line.length() == MAX_LENGTH) {
                throw new BadLine("longer than " + MAX_LENGTH + " characters, the most that a line may have");
            }
            line.append((char) read);
            read = text.read();
        }
        endedByReturn = read == '\r';
        return line.toString();
    }
}
