package io.stowage.system.machine;

import java.nio.file.Path;
import java.util.Map;

/**
 * Delays a process's flushes with a preloaded library. A throttled or frozen device would stay that way after a killed run, because no namespace
 * contains it.
 */
final class FlushDelay {
    /**
     * The C source of the preloaded library. It delays each sync call by as many milliseconds as the control file has
     * bytes.
     */
    private static final String SOURCE = """
            #include <stdlib.h>
            #include <sys/stat.h>
            #include <sys/syscall.h>
            #include <unistd.h>
            static void delay(void) {
              struct stat control;
              if (stat(getenv("FLUSH_DELAY_FILE"), &control) == 0 && control.st_size > 0) usleep(control.st_size * 1000);
            }
            int fsync(int fd) { delay(); return syscall(SYS_fsync, fd); }
            int fdatasync(int fd) { delay(); return syscall(SYS_fdatasync, fd); }
            int msync(void *address, size_t length, int flags) { delay(); return syscall(SYS_msync, address, length, flags); }
            """;

    private final Path library;
    private final Path control;

    FlushDelay(final Path directory) {
        library = directory.resolve("flush-delay.so");
        control = directory.resolve("flush-delay");
        Shell.run("echo \"$1\" | cc -shared -fPIC -x c -o \"$2\" -", SOURCE, library);
    }

    Map<String, String> environment() {
        return Map.of("LD_PRELOAD", library.toString(), "FLUSH_DELAY_FILE", control.toString());
    }

    void set(final long delayMs) {
        Shell.run("truncate -s $1 \"$2\"", delayMs, control);
    }
}
