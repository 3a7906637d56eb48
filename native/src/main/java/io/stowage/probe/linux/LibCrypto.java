package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.List;

/**
 * The cipher functions of the system's OpenSSL. Pointers are passed as numbers, so that a call allocates nothing. The
 * class fails to initialise if the library cannot be used.
 */
final class LibCrypto {
    /** The versions whose signatures are those below. An unversioned name could be any library. */
    private static final List<String> NAMES = List.of("libcrypto.so.4", "libcrypto.so.3", "libcrypto.so.1.1");

    /** Without this option, the library frees its state at exit, while other threads may still use it. */
    static final long OPENSSL_INIT_NO_ATEXIT = 0x0008_0000;

    static final int EVP_CTRL_AEAD_GET_TAG = 0x10;
    static final int EVP_CTRL_AEAD_SET_TAG = 0x11;

    /** All supported platforms have pointers of 64 bits. */
    private static final MemoryLayout POINTER = JAVA_LONG;

    private static final SymbolLookup LIBRARY = load();

    // int OPENSSL_init_crypto(uint64_t opts, const OPENSSL_INIT_SETTINGS *settings)
    static final MethodHandle INIT_CRYPTO =
            link("OPENSSL_init_crypto", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, POINTER));
    // const EVP_CIPHER *EVP_aes_256_gcm(void)
    static final MethodHandle AES_256_GCM = link("EVP_aes_256_gcm", FunctionDescriptor.of(POINTER));
    // EVP_CIPHER_CTX *EVP_CIPHER_CTX_new(void)
    static final MethodHandle CONTEXT_NEW = link("EVP_CIPHER_CTX_new", FunctionDescriptor.of(POINTER));
    // void EVP_CIPHER_CTX_free(EVP_CIPHER_CTX *ctx)
    static final MethodHandle CONTEXT_FREE = link("EVP_CIPHER_CTX_free", FunctionDescriptor.ofVoid(POINTER));
    // int EVP_CIPHER_CTX_ctrl(EVP_CIPHER_CTX *ctx, int type, int arg, void *ptr)
    static final MethodHandle CONTROL =
            link("EVP_CIPHER_CTX_ctrl", FunctionDescriptor.of(JAVA_INT, POINTER, JAVA_INT, JAVA_INT, POINTER));
    // int EVP_CipherInit_ex(EVP_CIPHER_CTX *ctx, const EVP_CIPHER *type, ENGINE *impl, const unsigned char *key,
    //                       const unsigned char *iv, int enc)
    static final MethodHandle INIT = link(
            "EVP_CipherInit_ex",
            FunctionDescriptor.of(JAVA_INT, POINTER, POINTER, POINTER, POINTER, POINTER, JAVA_INT));
    // int EVP_CipherUpdate(EVP_CIPHER_CTX *ctx, unsigned char *out, int *outl, const unsigned char *in, int inl)
    static final MethodHandle UPDATE =
            link("EVP_CipherUpdate", FunctionDescriptor.of(JAVA_INT, POINTER, POINTER, POINTER, POINTER, JAVA_INT));
    // int EVP_CipherFinal_ex(EVP_CIPHER_CTX *ctx, unsigned char *out, int *outl)
    static final MethodHandle FINISH =
            link("EVP_CipherFinal_ex", FunctionDescriptor.of(JAVA_INT, POINTER, POINTER, POINTER));

    private LibCrypto() {}

    @SuppressWarnings("restricted")
    private static SymbolLookup load() {
        if (!Platform.current().isSupported()) {
            throw new UnsupportedOperationException(Platform.unsupportedReason());
        }
        for (final String name : NAMES) {
            try {
                return SymbolLookup.libraryLookup(name, Arena.global());
            } catch (final IllegalArgumentException absent) {
                // Another version may be installed.
            }
        }
        throw new UnsupportedOperationException("neither " + String.join(" nor ", NAMES) + " is installed");
    }

    @SuppressWarnings("restricted")
    private static MethodHandle link(final String function, final FunctionDescriptor descriptor) {
        return Linker.nativeLinker().downcallHandle(LIBRARY.findOrThrow(function), descriptor);
    }
}
