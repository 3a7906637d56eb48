package io.stowage.engine.state;

import io.stowage.codecs.wire.Protocol;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Validates, compares and hashes the name fields of messages and tables, which are 64 bytes padded with zeros. */
public final class Names {
    public static final int LENGTH = Protocol.MAX_NAME_LENGTH;

    /**
     * Inclusive ranges of code points not allowed in names: control characters, invisible, joining and bidirectional
     * marks, line separators, and surrogates.
     */
    private static final int[] UNPRINTABLE = {
        0x00, 0x1F, 0x7F, 0x9F, 0xAD, 0xAD, 0x61C, 0x61C, 0x200B, 0x200F, 0x2028, 0x202E, 0x2060, 0x206F, 0xD800,
        0xDFFF, 0xFEFF, 0xFEFF, 0xFFF9, 0xFFFB, 0xE0000, 0xE007F
    };

    /** The lowest code point for each UTF-8 sequence length, used to reject overlong encodings. */
    private static final int[] MIN_CODE_POINT_BY_LENGTH = {0, 0, 0x80, 0x800, 0x1_0000};

    private Names() {}

    public static boolean isEmpty(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset) == 0;
    }

    /** Returns whether a name is empty or has only spaces. */
    public static boolean isBlank(final DirectBuffer buffer, final int offset) {
        return skipBlanks(buffer, offset, 0) == end(buffer, offset);
    }

    public static boolean equal(final DirectBuffer a, final int aOffset, final DirectBuffer b, final int bOffset) {
        for (int i = 0; i < LENGTH; i += Long.BYTES) {
            if (a.getLong(aOffset + i) != b.getLong(bOffset + i)) {
                return false;
            }
        }
        return true;
    }

    /** Returns a hash of the name's eight 64-bit words, which is the same for heap and off-heap buffers. */
    public static long hash(final long seed, final DirectBuffer buffer, final int offset) {
        long hash = seed;
        for (int i = 0; i < LENGTH; i += Long.BYTES) {
            hash = (hash ^ buffer.getLong(offset + i)) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> 32;
        }
        return hash;
    }

    /**
     * Returns whether the name has no ASCII control characters, and only zeros after its first zero, so that equal
     * names have equal bytes.
     */
    public static boolean isWellFormed(final DirectBuffer buffer, final int offset) {
        boolean ended = false;
        for (int i = 0; i < LENGTH; i++) {
            final byte b = buffer.getByte(offset + i);
            if (b == 0) {
                ended = true;
            } else if (ended || (b > 0 && b < ' ') || b == 0x7F) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether a well-formed name is valid UTF-8 without control, bidirectional, invisible or line-breaking
     * characters, which could mislead on a terminal.
     */
    public static boolean isPrintable(final DirectBuffer buffer, final int offset) {
        for (int i = 0; i < LENGTH && buffer.getByte(offset + i) != 0; ) {
            final int length = lengthOfCharacter(buffer.getByte(offset + i));
            if (length == 0 || i + length > LENGTH) {
                return false;
            }
            int codePoint = buffer.getByte(offset + i) & (length == 1 ? 0x7F : 0x7F >> length);
            for (int next = 1; next < length; next++) {
                final byte following = buffer.getByte(offset + i + next);
                if ((following & 0xC0) != 0x80) {
                    return false;
                }
                codePoint = (codePoint << 6) | (following & 0x3F);
            }
            if (codePoint < MIN_CODE_POINT_BY_LENGTH[length] || !isPrintable(codePoint)) {
                return false;
            }
            i += length;
        }
        return true;
    }

    /** Returns the length of the UTF-8 sequence that starts with this byte, or 0 if it is not a lead byte. */
    private static int lengthOfCharacter(final byte first) {
        if (first >= 0) {
            return 1;
        }
        final int ones = Integer.numberOfLeadingZeros(~(first << 24));
        return ones >= 2 && ones <= 4 ? ones : 0;
    }

    /**
     * Returns whether a code point is allowed in a name: valid, and not a control, invisible or surrogate character. It
     * avoids the JDK's Unicode tables, which differ between versions.
     */
    private static boolean isPrintable(final int codePoint) {
        if (codePoint > Character.MAX_CODE_POINT) {
            return false;
        }
        for (int i = 0; i < UNPRINTABLE.length; i += 2) {
            if (codePoint >= UNPRINTABLE[i] && codePoint <= UNPRINTABLE[i + 1]) {
                return false;
            }
        }
        return true;
    }

    /** Copies a name without surrounding spaces, which names pasted from tables often have. */
    public static void copyTrimmed(
            final DirectBuffer source, final int offset, final MutableDirectBuffer target, final int targetOffset) {
        final int begin = skipBlanks(source, offset, 0);
        target.setMemory(targetOffset, LENGTH, (byte) 0);
        target.putBytes(targetOffset, source, offset + begin, end(source, offset) - begin);
    }

    /** Returns whether two names are equal, ignoring surrounding spaces. */
    public static boolean equalTrimmed(
            final DirectBuffer a, final int aOffset, final DirectBuffer b, final int bOffset) {
        final int aBegin = skipBlanks(a, aOffset, 0);
        final int bBegin = skipBlanks(b, bOffset, 0);
        final int length = end(a, aOffset) - aBegin;
        if (length != end(b, bOffset) - bBegin) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (a.getByte(aOffset + aBegin + i) != b.getByte(bOffset + bBegin + i)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the byte index, relative to {@code offset}, just after a name's last non-space character. For a name of
     * only spaces, returns its length in bytes.
     */
    private static int end(final DirectBuffer buffer, final int offset) {
        int end = skipBlanks(buffer, offset, 0);
        for (int i = end; i < LENGTH && buffer.getByte(offset + i) != 0; ) {
            final int blank = blank(buffer, offset, i);
            i += Math.max(1, blank);
            if (blank == 0) {
                end = i;
            }
        }
        return end;
    }

    /** Returns whether two names are equal, ignoring all spaces and the case of ASCII letters. */
    public static boolean areSimilar(final DirectBuffer a, final int aOffset, final DirectBuffer b, final int bOffset) {
        int i = 0;
        int j = 0;
        while (true) {
            i = skipBlanks(a, aOffset, i);
            j = skipBlanks(b, bOffset, j);
            final int left = i == LENGTH ? 0 : lowerCase(a.getByte(aOffset + i));
            final int right = j == LENGTH ? 0 : lowerCase(b.getByte(bOffset + j));
            if (left != right) {
                return false;
            }
            if (left == 0) {
                return true;
            }
            i++;
            j++;
        }
    }

    private static int skipBlanks(final DirectBuffer buffer, final int offset, final int from) {
        int at = from;
        for (int blank = blank(buffer, offset, at); blank > 0; blank = blank(buffer, offset, at)) {
            at += blank;
        }
        return at;
    }

    /** Returns the byte length of the space or no-break space at an index, or 0 if there is none. */
    private static int blank(final DirectBuffer buffer, final int offset, final int at) {
        if (at < LENGTH && buffer.getByte(offset + at) == ' ') {
            return 1;
        }
        return at + 1 < LENGTH
                        && buffer.getByte(offset + at) == (byte) 0xC2
                        && buffer.getByte(offset + at + 1) == (byte) 0xA0
                ? 2
                : 0;
    }

    private static int lowerCase(final byte letter) {
        return letter >= 'A' && letter <= 'Z' ? letter + ('a' - 'A') : letter;
    }
}
