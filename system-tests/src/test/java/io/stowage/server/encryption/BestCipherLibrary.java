package io.stowage.server.encryption;

/**
 * Prints the library that a busy server would encrypt with. It is OpenSSL only if that gives the same bytes as the JDK.
 * An emulated server may be too slow to count as busy.
 */
public final class BestCipherLibrary {
    private BestCipherLibrary() {}

    public static void main(final String[] args) {
        System.out.println(CipherLibrary.best());
    }
}
