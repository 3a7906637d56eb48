package io.stowage.tools.cli;

import io.stowage.common.text.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/**
 * Standard input from a file or pipe. It looks for a byte-order mark only at the first read, because a command that
 * needs no input must not wait for a silent pipe. Not thread-safe.
 */
final class RedirectedInput extends Reader {
    private final InputStream bytes;
    private @Nullable Reader text;

    RedirectedInput(final InputStream bytes) {
        this.bytes = bytes;
    }

    @Override
    public int read(final char[] target, final int offset, final int length) throws IOException {
        if (text == null) {
            text = SavedText.reader(bytes);
        }
        return text.read(target, offset, length);
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
