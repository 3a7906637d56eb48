package io.stowage.client.internal.files;

import io.stowage.client.chunk.ChunkIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/** Checks a disk's identity file for each request. It parses the file only if its bytes have changed. Thread-safe. */
@SuppressWarnings("doclint:missing")
public final class IdentityCheck {
    private static final int MAX_BYTES = 256;
    private static final Set<OpenOption> FOR_READING = Set.of(StandardOpenOption.READ);

    /** Reads the identity, and throws unless it is the right one. */
    public interface Parse {
        void verify() throws IOException;
    }

    private final Path file;
    private final Parse parse;
    private volatile ByteBuffer provenContent = ByteBuffer.allocate(0);

    public IdentityCheck(final Path directory, final Parse parse) {
        file = directory.resolve(ChunkIdentity.FILE);
        this.parse = parse;
    }

    public void run() throws IOException {
        final ByteBuffer content = readContent();
        if (!content.hasRemaining() || !content.equals(provenContent)) {
            parse.verify();
            // The disk may have been swapped between the two reads.
            if (content.equals(readContent())) {
                provenContent = content;
            }
        }
    }

    /** Returns nothing for a file that is missing or too long, and leaves the message to the parse. */
    private ByteBuffer readContent() {
        final ByteBuffer content = ByteBuffer.allocate(MAX_BYTES);
        try (FileChannel channel = FileChannel.open(file, FOR_READING)) {
            channel.read(content, 0);
            return content.hasRemaining() ? content.flip() : content.limit(0);
        } catch (final IOException _) {
            return content.limit(0);
        }
    }
}
