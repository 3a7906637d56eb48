package io.stowage.client.internal.files;

import io.stowage.client.StowageException;
import io.stowage.codecs.wire.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads the one setting that the SDK needs from a client directory. The SDK has no parser for the whole file. */
@SuppressWarnings("doclint:missing")
public final class ClientConfiguration {
    private static final Pattern CONNECT =
            Pattern.compile("(?m)^[^#/\\n]*?(?<![\\w-])connect\\s*[=:]\\s*\"(tls:[^\"]+)\"");

    private ClientConfiguration() {}

    public static String channel(final Path directory) {
        final Path file = directory.resolve("stowage.conf");
        try {
            return CONNECT.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .results()
                    .reduce((_, later) -> later)
                    .orElseThrow(() -> new StowageException(file + " has no line client.connect = \"tls:HOST:PORT\""))
                    .group(1);
        } catch (final IOException failure) {
            throw new StowageException(file + " cannot be read: " + FileErrors.describe(failure)
                    + "; name a directory that 'stowage init' has written under 'clients'");
        }
    }
}
