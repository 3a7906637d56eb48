package io.stowage.server.cluster.start;

import io.stowage.codecs.wire.TextReader;
import io.stowage.server.DurableFiles;
import io.stowage.server.ServerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A file that says which member a data directory belongs to. Under another number its votes and its log could count twice, once
 * here and once where that member runs. It stands outside the folders that are copied to other members, and counts for as long as
 * one of these is there.
 */
public final class MemberNumberFile {
    private static final String NAME = "member-number";
    private static final List<String> STATE = List.of("cluster", "archive");

    private MemberNumberFile() {}

    /**
     * Refuses the directory of another member. One without a number, or without what a member remembers, is nobody's.
     *
     * @throws ServerException if it belongs to another one, or that cannot be told.
     */
    static void require(final Path directory, final int member) {
        final Path file = directory.resolve(NAME);
        if (!Files.exists(file) || STATE.stream().noneMatch(name -> Files.exists(directory.resolve(name)))) {
            return;
        }
        try {
            final String found = TextReader.read(file).strip();
            if (!found.equals(Integer.toString(member))) {
                throw new ServerException("the directory " + directory + " belongs to member " + found
                        + ", not to member "
                        + member + " (" + file + "): as another member it could vote twice; correct the number, or give"
                        + " member " + member + " a directory of its own");
            }
        } catch (final IOException e) {
            throw failed(file, e);
        }
    }

    /**
     * Makes a directory a member's.
     *
     * @throws ServerException if it cannot be written.
     */
    public static void keep(final Path directory, final int member) {
        final Path file = directory.resolve(NAME);
        try {
            final String text = member + "\n";
            if (Files.exists(file) && TextReader.read(file).equals(text)) {
                return;
            }
            DurableFiles.replace(file, text);
        } catch (final IOException e) {
            throw failed(file, e);
        }
    }

    private static ServerException failed(final Path file, final IOException e) {
        return new ServerException(
                "the file " + file + ", which says whose directory this is, can be neither read nor written ("
                        + e.getMessage() + "); check its permissions, and that the disk has room",
                e);
    }
}
