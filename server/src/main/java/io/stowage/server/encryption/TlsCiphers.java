package io.stowage.server.encryption;

import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * Lets the JDK's TLS encrypt its records with OpenSSL. Handshakes and certificates stay with the JDK, which accepts every
 * documented kind of key. The JDK takes its ciphers from the providers of the whole JVM, so only a process that is nothing
 * but a server installs this one.
 */
public final class TlsCiphers {
    static final String TRANSFORMATION = "AES/GCM/NoPadding";
    static final String JDK_PROVIDER = "SunJCE";

    private TlsCiphers() {}

    /** Installs the provider without delaying the caller. Connections that open before that keep the JDK's cipher. */
    public static void installInBackground() {
        Thread.ofPlatform().daemon().name("stowage-cipher-preload").start(() -> install(CipherChoice.OF_PROCESS));
    }

    /** Installs the provider, unless the operator has configured another one. */
    static synchronized void install(final Supplier<CipherLibrary> ciphers) {
        if (isJdkPreferred()) {
            Security.insertProviderAt(new OpenSslProvider(ciphers), 1);
        }
    }

    private static boolean isJdkPreferred() {
        try {
            return Cipher.getInstance(TRANSFORMATION).getProvider().getName().equals(JDK_PROVIDER);
        } catch (final GeneralSecurityException absent) {
            return false;
        }
    }

    /** Offers one transformation. A JVM that demands signed providers skips it. */
    static final class OpenSslProvider extends Provider {
        static final String NAME = "StowageOpenSSL";

        private static final long serialVersionUID = 1;

        OpenSslProvider(final Supplier<CipherLibrary> ciphers) {
            super(NAME, "1", "AES-256-GCM from the system's OpenSSL, for TLS records");
            putService(
                    new Service(this, "Cipher", TRANSFORMATION, TlsRecordCipher.class.getName(), List.of(), Map.of()) {
                        @Override
                        public Object newInstance(final @Nullable Object parameter) {
                            return new TlsRecordCipher(ciphers);
                        }
                    });
        }
    }
}
