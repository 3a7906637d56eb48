package io.stowage.server.encryption;

import java.util.function.Supplier;

/** Passes each message to the library that is chosen for it. All give the same bytes, so the peer notices no change. */
final class SwitchingAead implements Aead {
    private final byte[] key;
    private final Supplier<CipherLibrary> choice;
    private CipherLibrary library;
    private Aead cipher;

    SwitchingAead(final byte[] key, final Supplier<CipherLibrary> choice) {
        this.key = key.clone();
        this.choice = choice;
        library = choice.get();
        cipher = library.newCipher(key);
    }

    @Override
    public void encrypt(
            final long counter, final byte[] associated, final byte[] in, final int length, final byte[] out) {
        current().encrypt(counter, associated, in, length, out);
    }

    @Override
    public boolean decrypt(
            final long counter, final byte[] associated, final byte[] in, final int length, final byte[] out) {
        return current().decrypt(counter, associated, in, length, out);
    }

    private Aead current() {
        final CipherLibrary chosen = choice.get();
        if (chosen != library) {
            cipher = chosen.newCipher(key);
            library = chosen;
        }
        return cipher;
    }
}
