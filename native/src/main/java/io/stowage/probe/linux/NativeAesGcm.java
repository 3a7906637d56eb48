package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Reference;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * AES-256-GCM with one key, from the system's OpenSSL. Unlike the JDK's cipher, it allocates nothing for a message. The
 * library sees only this class's own memory, so a wrong argument throws instead of corrupting the process. Not thread-safe.
 */
public final class NativeAesGcm {
    /** The length of a key in bytes. */
    public static final int KEY_LENGTH = 32;

    /** The length of a nonce in bytes. */
    public static final int NONCE_LENGTH = 12;

    /** The length of the authentication tag in bytes. */
    public static final int TAG_LENGTH = 16;

    /** The most bytes of plaintext in a message. */
    public static final int MAX_LENGTH = 1 << 16;

    /** The most bytes of associated data in a message. */
    public static final int MAX_ASSOCIATED_LENGTH = 64;

    // The layout of a thread's memory.
    private static final int WRITTEN = 0;
    private static final int NONCE = 16;
    private static final int ASSOCIATED = 64;
    private static final int TEXT = ASSOCIATED + MAX_ASSOCIATED_LENGTH;

    private static final long NULL = 0;
    private static final int DECRYPT = 0;
    private static final int ENCRYPT = 1;
    private static final int SUCCESS = 1;

    private static final ThreadLocal<MemorySegment> MEMORY =
            ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(TEXT + MAX_LENGTH + TAG_LENGTH, Long.BYTES));

    private static final @Nullable String OBSTACLE = initialiseLibrary();

    private final long context;

    /** Frees the context once this object is unreachable. Its owners drop a key in many ways, and never close it. */
    private final Arena lifetime = Arena.ofAuto();

    /**
     * Creates a cipher.
     *
     * @param key {@link #KEY_LENGTH} bytes
     * @throws IllegalStateException if there is an {@link #obstacle}, or the library refuses the cipher
     */
    public NativeAesGcm(final byte[] key) {
        if (OBSTACLE != null) {
            throw new IllegalStateException(OBSTACLE);
        }
        requireLength(key, KEY_LENGTH);
        final MemorySegment memory = MEMORY.get();
        try {
            final long created = (long) LibCrypto.CONTEXT_NEW.invokeExact();
            require(created != NULL, "create a cipher");
            freeWith(lifetime, created);
            context = created;
            MemorySegment.copy(key, 0, memory, JAVA_BYTE, TEXT, KEY_LENGTH);
            final long type = (long) LibCrypto.AES_256_GCM.invokeExact();
            final int result =
                    (int) LibCrypto.INIT.invokeExact(context, type, NULL, memory.address() + TEXT, NULL, ENCRYPT);
            require(result == SUCCESS, "set the key");
        } catch (final Throwable e) {
            throw unchecked(e);
        } finally {
            memory.asSlice(TEXT, KEY_LENGTH).fill((byte) 0);
            Reference.reachabilityFence(lifetime);
        }
    }

    /** {@return why the library cannot be used, or null if it can} */
    public static @Nullable String obstacle() {
        return OBSTACLE;
    }

    private static @Nullable String initialiseLibrary() {
        try {
            final int result = (int) LibCrypto.INIT_CRYPTO.invokeExact(LibCrypto.OPENSSL_INIT_NO_ATEXIT, NULL);
            return result == SUCCESS ? null : "OpenSSL cannot be initialised";
        } catch (final LinkageError unusable) {
            return String.valueOf(
                    Objects.requireNonNullElse(unusable.getCause(), unusable).getMessage());
        } catch (final Throwable e) {
            throw unchecked(e);
        }
    }

    /**
     * Encrypts a message.
     *
     * @param nonce {@link #NONCE_LENGTH} bytes, which must never be repeated with this key
     * @param out receives the ciphertext and the tag
     */
    public void encrypt(
            final byte[] nonce, final byte[] associated, final byte[] in, final int length, final byte[] out) {
        final MemorySegment memory = MEMORY.get();
        try {
            transform(memory, ENCRYPT, nonce, associated, in, length);
            require(finish(memory), "encrypt");
            controlTag(LibCrypto.EVP_CTRL_AEAD_GET_TAG, memory.address() + TEXT + length);
            MemorySegment.copy(memory, JAVA_BYTE, TEXT, out, 0, length + TAG_LENGTH);
        } catch (final Throwable e) {
            throw unchecked(e);
        } finally {
            Reference.reachabilityFence(lifetime);
        }
    }

    /**
     * Decrypts a message.
     *
     * @param length the length of the ciphertext, including the tag
     * @param out receives the plaintext, but only if it is authentic
     * @return whether the message is authentic
     */
    public boolean decrypt(
            final byte[] nonce, final byte[] associated, final byte[] in, final int length, final byte[] out) {
        if (length < TAG_LENGTH) {
            return false;
        }
        final int textLength = length - TAG_LENGTH;
        final MemorySegment memory = MEMORY.get();
        try {
            transform(memory, DECRYPT, nonce, associated, in, textLength);
            MemorySegment.copy(in, textLength, memory, JAVA_BYTE, (long) TEXT + textLength, TAG_LENGTH);
            controlTag(LibCrypto.EVP_CTRL_AEAD_SET_TAG, memory.address() + TEXT + textLength);
            final boolean isAuthentic = finish(memory);
            if (isAuthentic) {
                MemorySegment.copy(memory, JAVA_BYTE, TEXT, out, 0, textLength);
            }
            return isAuthentic;
        } catch (final Throwable e) {
            throw unchecked(e);
        } finally {
            Reference.reachabilityFence(lifetime);
        }
    }

    /** Copies a message to the thread's memory, and encrypts or decrypts it there. */
    private void transform(
            final MemorySegment memory,
            final int direction,
            final byte[] nonce,
            final byte[] associated,
            final byte[] in,
            final int length)
            throws Throwable {
        requireLength(nonce, NONCE_LENGTH);
        Objects.checkIndex(associated.length, MAX_ASSOCIATED_LENGTH + 1);
        Objects.checkIndex(length, MAX_LENGTH + 1);
        MemorySegment.copy(nonce, 0, memory, JAVA_BYTE, NONCE, NONCE_LENGTH);
        MemorySegment.copy(associated, 0, memory, JAVA_BYTE, ASSOCIATED, associated.length);
        MemorySegment.copy(in, 0, memory, JAVA_BYTE, TEXT, length);

        final long base = memory.address();
        final int result = (int) LibCrypto.INIT.invokeExact(context, NULL, NULL, NULL, base + NONCE, direction);
        require(result == SUCCESS, "set the nonce");
        update(NULL, base + WRITTEN, base + ASSOCIATED, associated.length);
        update(base + TEXT, base + WRITTEN, base + TEXT, length);
    }

    private void update(final long out, final long written, final long in, final int length) throws Throwable {
        if (length > 0) {
            require((int) LibCrypto.UPDATE.invokeExact(context, out, written, in, length) == SUCCESS, "process data");
        }
    }

    /** GCM writes nothing at its end. */
    private boolean finish(final MemorySegment memory) throws Throwable {
        final long base = memory.address();
        return (int) LibCrypto.FINISH.invokeExact(context, base + ASSOCIATED, base + WRITTEN) == SUCCESS;
    }

    private void controlTag(final int command, final long tag) throws Throwable {
        require((int) LibCrypto.CONTROL.invokeExact(context, command, TAG_LENGTH, tag) == SUCCESS, "pass the tag");
    }

    @SuppressWarnings("restricted")
    private static void freeWith(final Arena arena, final long context) {
        MemorySegment.ofAddress(context).reinterpret(arena, _ -> free(context));
    }

    /** Also erases the key. */
    private static void free(final long context) {
        try {
            LibCrypto.CONTEXT_FREE.invokeExact(context);
        } catch (final Throwable e) {
            throw unchecked(e);
        }
    }

    private static void requireLength(final byte[] bytes, final int length) {
        if (bytes.length != length) {
            throw new IllegalArgumentException("expected " + length + " bytes, but got " + bytes.length);
        }
    }

    private static void require(final boolean hasSucceeded, final String action) {
        if (!hasSucceeded) {
            throw new IllegalStateException("OpenSSL has failed to " + action);
        }
    }

    private static RuntimeException unchecked(final Throwable thrown) {
        return new IllegalStateException(Libc.failure(thrown));
    }
}
