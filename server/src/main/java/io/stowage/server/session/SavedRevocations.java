package io.stowage.server.session;

import io.stowage.codecs.RevocationKind;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The revocations at a position of the engine, which a member enforces until it has replayed that far. The file has the
 * position, then one line of kind and subject for each. It exists only while something is revoked.
 */
record SavedRevocations(long position, Set<Revocation> revocations) {
    static final SavedRevocations NONE = new SavedRevocations(0, Set.of());

    private static final Logger LOGGER = LoggerFactory.getLogger(SavedRevocations.class);

    static SavedRevocations read(final Path file) {
        if (!Files.exists(file)) {
            return NONE;
        }
        try {
            final List<String> lines = Files.readAllLines(file);
            final Set<Revocation> revocations = new HashSet<>();
            for (final String line : lines.subList(1, lines.size())) {
                final String[] parts = line.split("=", 2);
                revocations.add(new Revocation(RevocationKind.valueOf(parts[0]), parts[1]));
            }
            return new SavedRevocations(Long.parseLong(lines.getFirst()), revocations);
        } catch (final IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new ServerException(
                    file + " cannot be read (" + e + "); delete it, and the member rebuilds it from its state", e);
        }
    }

    /** A failure is only logged, because the replicated state has the revocations too. */
    void write(final Path file) {
        try {
            if (revocations.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                final StringBuilder text = new StringBuilder(position + "\n");
                revocations.forEach(each -> text.append(each.kind() + "=" + each.subject() + "\n"));
                DurableFiles.replace(file, text);
            }
        } catch (final IOException e) {
            LOGGER.warn(
                    "cannot write {}, so the next start enforces the latest revocations only after replay: {}",
                    file,
                    e.toString());
        }
    }
}
