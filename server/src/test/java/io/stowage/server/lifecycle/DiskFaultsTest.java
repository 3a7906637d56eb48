package io.stowage.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.archive.client.ArchiveException;
import io.aeron.exceptions.AeronException;
import java.io.IOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskFaultsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "Read-only file system, is read-only",
        "No space left on device, is full",
        "Input/output error, Input/output error",
        "Disk quota exceeded, Disk quota exceeded"
    })
    void shouldStopTheHostAfterAFailedWrite(final String error, final String cause) {
        assertThat(failureAfter(
                        new ArchiveException("recording failed", new IOException(error), ArchiveException.GENERIC)))
                .hasMessageContainingAll(directory.toString(), cause);
    }

    @Test
    void shouldNotStopTheHostForNetworkErrorsOrMissingLog() {
        assertThat(failureAfter(new AeronException(new UnknownHostException("beta"))))
                .isNull();
        assertThat(failureAfter(new AeronException(new SocketException("Network is unreachable"))))
                .isNull();
        assertThat(failureAfter(new AeronException(new NoSuchFileException("0-0.rec"))))
                .isNull();
    }

    private @Nullable Throwable failureAfter(final Throwable error) {
        final ErrorRelay errors = new ErrorRelay(null);
        new DiskFaults(directory).escalatingTo(errors).onError(error);
        return errors.failure();
    }
}
