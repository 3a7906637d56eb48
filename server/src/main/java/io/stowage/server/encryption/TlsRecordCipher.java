package io.stowage.server.encryption;

import io.stowage.probe.linux.NativeAesGcm;
import java.nio.ByteBuffer;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;
import javax.crypto.AEADBadTagException;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.CipherSpi;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.NoSuchPaddingException;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * Passes the calls with which the JDK's TLS 1.3 encrypts or decrypts one record to OpenSSL: a nonce, a header, and the
 * whole text in a buffer. Until OpenSSL is chosen, the JDK processes these records. At any other call, the JDK's cipher takes over for good. Not thread-safe.
 */
final class TlsRecordCipher extends CipherSpi {
    private static final int HEADER_LENGTH = 5;

    /** The limit of RFC 8446, section 5.2. */
    private static final int MAX_RECORD_LENGTH = (1 << 14) + 256;

    private static final ThreadLocal<byte[]> TEXT =
            ThreadLocal.withInitial(() -> new byte[MAX_RECORD_LENGTH + NativeAesGcm.TAG_LENGTH]);

    private enum State {
        /** It has a key and a nonce. */
        INITIALISED,
        HAS_HEADER,
        /** It has encrypted, and needs a new nonce. */
        SPENT,
        /** The JDK's cipher has taken over. */
        DELEGATED
    }

    private final Supplier<CipherLibrary> ciphers;
    private final byte[] header = new byte[HEADER_LENGTH];
    private State state = State.SPENT;
    private int mode;
    private @Nullable Key key;
    private byte[] nonce = {};
    private @Nullable NativeAesGcm openSsl;
    private @Nullable Cipher interim;
    private @Nullable Cipher jdk;

    TlsRecordCipher(final Supplier<CipherLibrary> ciphers) {
        this.ciphers = ciphers;
    }

    // A record

    @Override
    protected void engineInit(
            final int newMode, final Key newKey, final AlgorithmParameterSpec spec, final SecureRandom random)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        final byte[] newNonce = spec instanceof GCMParameterSpec gcm && gcm.getTLen() == Aead.TAG_LENGTH * Byte.SIZE
                ? gcm.getIV()
                : null;
        if (state == State.DELEGATED
                || newNonce == null
                || newNonce.length != Aead.NONCE_LENGTH
                || !adopts(newMode, newKey)) {
            jdk().init(newMode, newKey, spec, random);
        } else if (mode == Cipher.ENCRYPT_MODE && Arrays.equals(newNonce, nonce)) {
            state = State.SPENT;
            throw new InvalidAlgorithmParameterException("a nonce must not be used twice with one key");
        } else {
            nonce = newNonce;
            state = State.INITIALISED;
        }
    }

    /** Returns whether OpenSSL can serve this key and direction. TLS creates a cipher for each, so they never change. */
    @SuppressWarnings("ReferenceEquality") // Comparing the keys' bytes would copy them for each record.
    private boolean adopts(final int newMode, final Key newKey) {
        if (key != null) {
            return newKey == key && newMode == mode;
        }
        final byte[] bytes = newKey != null && "AES".equals(newKey.getAlgorithm()) ? newKey.getEncoded() : null;
        if (bytes == null
                || bytes.length != NativeAesGcm.KEY_LENGTH
                || (newMode != Cipher.ENCRYPT_MODE && newMode != Cipher.DECRYPT_MODE)) {
            return false;
        }
        Arrays.fill(bytes, (byte) 0);
        key = newKey;
        mode = newMode;
        return true;
    }

    @Override
    protected int engineGetOutputSize(final int length) {
        if (state == State.DELEGATED) {
            return jdk().getOutputSize(length);
        }
        return mode == Cipher.ENCRYPT_MODE
                ? Math.addExact(length, Aead.TAG_LENGTH)
                : Math.max(0, length - Aead.TAG_LENGTH);
    }

    @Override
    protected void engineUpdateAAD(final byte[] associated, final int offset, final int length) {
        if (state == State.INITIALISED && length == HEADER_LENGTH) {
            System.arraycopy(associated, offset, header, 0, HEADER_LENGTH);
            state = State.HAS_HEADER;
        } else {
            jdkInUse().updateAAD(associated, offset, length);
        }
    }

    @Override
    protected int engineDoFinal(final ByteBuffer in, final ByteBuffer out)
            throws ShortBufferException, IllegalBlockSizeException, BadPaddingException {
        final int length = in.remaining();
        final int outLength = engineGetOutputSize(length);
        if (state != State.HAS_HEADER || length > MAX_RECORD_LENGTH || out.remaining() < outLength) {
            return jdkInUse().doFinal(in, out);
        }
        state = mode == Cipher.ENCRYPT_MODE ? State.SPENT : State.INITIALISED;
        final NativeAesGcm cipher = openSsl();
        if (cipher == null) {
            return interim().doFinal(in, out);
        }
        final byte[] text = TEXT.get();
        in.get(text, 0, length);
        if (mode == Cipher.ENCRYPT_MODE) {
            cipher.encrypt(nonce, header, text, length, text);
        } else if (!cipher.decrypt(nonce, header, text, length, text)) {
            throw new AEADBadTagException("Tag mismatch");
        }
        out.put(text, 0, outLength);
        return outLength;
    }

    /** Returns OpenSSL's cipher for the key, or null while that library is not chosen. */
    private @Nullable NativeAesGcm openSsl() {
        if (openSsl == null && ciphers.get() == CipherLibrary.OPENSSL) {
            final byte[] bytes = Objects.requireNonNull(key).getEncoded();
            openSsl = new NativeAesGcm(bytes);
            Arrays.fill(bytes, (byte) 0);
            interim = null;
        }
        return openSsl;
    }

    /** Returns the JDK's cipher, prepared for the current record only. */
    private Cipher interim() {
        try {
            if (interim == null) {
                interim = Cipher.getInstance(TlsCiphers.TRANSFORMATION, TlsCiphers.JDK_PROVIDER);
            }
            interim.init(mode, key, new GCMParameterSpec(Aead.TAG_LENGTH * Byte.SIZE, nonce));
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        interim.updateAAD(header);
        return interim;
    }

    // Everything else

    /** Returns the JDK's cipher for a new initialisation. It learns the last nonce, so that it refuses that again. */
    private Cipher jdk() {
        if (jdk == null) {
            try {
                jdk = Cipher.getInstance(TlsCiphers.TRANSFORMATION, TlsCiphers.JDK_PROVIDER);
                if (key != null) {
                    jdk.init(mode, key, new GCMParameterSpec(Aead.TAG_LENGTH * Byte.SIZE, nonce));
                }
            } catch (final GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
            if (state == State.HAS_HEADER) {
                jdk.updateAAD(header);
            }
            state = State.DELEGATED;
        }
        return jdk;
    }

    /** Returns the JDK's cipher to go on with the current message. */
    private Cipher jdkInUse() {
        if (state == State.SPENT) {
            throw new IllegalStateException("the cipher needs a new nonce");
        }
        return jdk();
    }

    @Override
    protected void engineSetMode(final String name) throws NoSuchAlgorithmException {
        throw new NoSuchAlgorithmException("the mode is always GCM");
    }

    @Override
    protected void engineSetPadding(final String name) throws NoSuchPaddingException {
        throw new NoSuchPaddingException("GCM has no padding");
    }

    @Override
    protected int engineGetBlockSize() {
        return Aead.TAG_LENGTH;
    }

    @Override
    protected int engineGetKeySize(final Key other) {
        return other.getEncoded().length * Byte.SIZE;
    }

    @Override
    protected byte @Nullable [] engineGetIV() {
        return state == State.DELEGATED || key == null ? jdk().getIV() : nonce.clone();
    }

    @Override
    protected AlgorithmParameters engineGetParameters() {
        if (state == State.DELEGATED || key == null) {
            return jdk().getParameters();
        }
        try {
            final AlgorithmParameters parameters = AlgorithmParameters.getInstance("GCM");
            parameters.init(new GCMParameterSpec(Aead.TAG_LENGTH * Byte.SIZE, nonce));
            return parameters;
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected void engineInit(final int newMode, final Key newKey, final SecureRandom random)
            throws InvalidKeyException {
        jdk().init(newMode, newKey, random);
    }

    @Override
    protected void engineInit(
            final int newMode, final Key newKey, final AlgorithmParameters parameters, final SecureRandom random)
            throws InvalidKeyException, InvalidAlgorithmParameterException {
        jdk().init(newMode, newKey, parameters, random);
    }

    @Override
    protected void engineUpdateAAD(final ByteBuffer associated) {
        jdkInUse().updateAAD(associated);
    }

    @Override
    protected byte[] engineUpdate(final byte[] in, final int offset, final int length) {
        return jdkInUse().update(in, offset, length);
    }

    @Override
    protected int engineUpdate(
            final byte[] in, final int offset, final int length, final byte[] out, final int outOffset)
            throws ShortBufferException {
        return jdkInUse().update(in, offset, length, out, outOffset);
    }

    @Override
    protected int engineUpdate(final ByteBuffer in, final ByteBuffer out) throws ShortBufferException {
        return jdkInUse().update(in, out);
    }

    @Override
    protected byte[] engineDoFinal(final byte @Nullable [] in, final int offset, final int length)
            throws IllegalBlockSizeException, BadPaddingException {
        return in == null ? jdkInUse().doFinal() : jdkInUse().doFinal(in, offset, length);
    }

    @Override
    protected int engineDoFinal(
            final byte @Nullable [] in, final int offset, final int length, final byte[] out, final int outOffset)
            throws ShortBufferException, IllegalBlockSizeException, BadPaddingException {
        return in == null ? jdkInUse().doFinal(out, outOffset) : jdkInUse().doFinal(in, offset, length, out, outOffset);
    }

    @Override
    protected byte[] engineWrap(final Key wrapped) throws IllegalBlockSizeException, InvalidKeyException {
        return jdkInUse().wrap(wrapped);
    }

    @Override
    protected Key engineUnwrap(final byte[] wrapped, final String algorithm, final int type)
            throws InvalidKeyException, NoSuchAlgorithmException {
        return jdkInUse().unwrap(wrapped, algorithm, type);
    }
}
