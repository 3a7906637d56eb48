package io.stowage.probe.linux;

import java.util.Locale;

/** The combinations of operating system and architecture that this package's native calls support. */
public enum Platform {
    /** Linux on x86-64, also called amd64. */
    LINUX_X86_64,
    /** Linux on little-endian AArch64, also called arm64. */
    LINUX_AARCH64,
    /** Any other platform, on which native calls throw {@link UnsupportedSystemException}. */
    UNSUPPORTED;

    private static final String OS_NAME = System.getProperty("os.name", "an unnamed system");
    private static final String OS_ARCH = System.getProperty("os.arch", "an unnamed processor");
    private static final Platform CURRENT = of(OS_NAME, OS_ARCH);

    /** Returns the platform on which this JVM runs, or {@link #UNSUPPORTED}. */
    public static Platform current() {
        return CURRENT;
    }

    /**
     * Returns the platform for values of the system properties {@code os.name} and {@code os.arch}, or
     * {@link #UNSUPPORTED}.
     */
    public static Platform of(final String osName, final String osArch) {
        if (!osName.toLowerCase(Locale.ROOT).equals("linux")) {
            return UNSUPPORTED;
        }
        return switch (osArch.toLowerCase(Locale.ROOT)) {
            case "amd64", "x86_64" -> LINUX_X86_64;
            case "aarch64", "arm64" -> LINUX_AARCH64;
            default -> UNSUPPORTED;
        };
    }

    /** Returns whether native calls work on this platform: true for Linux on x86-64 or AArch64. */
    public boolean isSupported() {
        return this != UNSUPPORTED;
    }

    /** Returns the error message for an unsupported platform, which names the current one and the supported ones. */
    static String unsupportedReason() {
        return "not supported on " + OS_NAME + " " + OS_ARCH + "; needs Linux on x86-64 or AArch64";
    }
}
