package io.stowage.server.host;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.lifecycle.ResourceStack;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostDirectoryTest {
    @TempDir
    private Path directory;

    @Test
    void shouldRefuseDirectoryOfAnotherMember() throws IOException {
        Files.createDirectory(directory.resolve("cluster"));
        HostDirectory.writeMemberNumber(directory, 1);

        assertThatCode(() -> openAsMember(1)).doesNotThrowAnyException();
        assertThatThrownBy(() -> openAsMember(2))
                .isInstanceOf(ServerException.class)
                .hasMessageContaining("belongs to member 1, not to member 2")
                .hasMessageContaining("give member 2 a directory of its own");
    }

    @Test
    void shouldAcceptEmptiedDirectory() throws IOException {
        HostDirectory.writeMemberNumber(directory, 1);

        assertThatCode(() -> openAsMember(2)).doesNotThrowAnyException();
        HostDirectory.writeMemberNumber(directory, 2);

        Files.createDirectory(directory.resolve("archive"));
        assertThatThrownBy(() -> openAsMember(1))
                .isInstanceOf(ServerException.class)
                .hasMessageContaining("belongs to member 2, not to member 1");
    }

    @Test
    void shouldAcceptDirectoryOfEarlierVersion() throws IOException {
        Files.createDirectory(directory.resolve("cluster"));

        assertThatCode(() -> openAsMember(2)).doesNotThrowAnyException();
    }

    private void openAsMember(final int member) {
        final ResourceStack opened = new ResourceStack();
        try {
            HostDirectory.open(
                    new ClusterMemberContext()
                            .directory(directory)
                            .clusterId(new UUID(1, 2))
                            .memberId(member),
                    opened);
        } finally {
            opened.closeAll(null);
        }
    }
}
