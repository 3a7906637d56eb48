package io.stowage.testkit;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** Damages data in the files of a storage whose format the kit does not know. */
final class BitFlips {
    /** So many random bytes do not occur twice by chance. */
    private static final int PATTERN_BYTES = 16;

    private BitFlips() {}

    /**
     * Flips a bit in every copy of the byte at an offset of some random data. The directory must not have been used since
     * the last power cut.
     *
     * @return false if no file has that data, as when the storage encrypts it.
     */
    static boolean flip(final Drive drive, final Path directory, final byte[] data, final int offset) {
        final String pattern =
                new String(data, offset, Math.min(PATTERN_BYTES, data.length - offset), StandardCharsets.ISO_8859_1);
        final Map<Path, byte[]> files = drive.backUp(directory);
        boolean isFound = false;
        for (final byte[] file : files.values()) {
            final String text = new String(file, StandardCharsets.ISO_8859_1);
            for (int at = text.indexOf(pattern); at >= 0; at = text.indexOf(pattern, at + 1)) {
                file[at] ^= 1;
                isFound = true;
            }
        }
        drive.replace(directory, files);
        return isFound;
    }
}
