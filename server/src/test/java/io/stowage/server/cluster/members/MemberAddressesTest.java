package io.stowage.server.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.internal.address.NameCache;
import io.stowage.server.cluster.config.ClusterMemberContext;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberAddressesTest {
    private static final InetAddress FIRST = InetAddress.ofLiteral("127.0.0.2");
    private static final InetAddress MOVED = InetAddress.ofLiteral("::1");

    @TempDir
    private Path directory;

    @Test
    void shouldStartWithTheNewestStoredAddressWhileDnsFails() throws IOException {
        Files.createDirectory(directory.resolve("cluster"));

        assertThat(startWithDnsResult(FIRST)).isEqualTo(FIRST);
        assertThat(startWithDnsResult(null)).isEqualTo(FIRST);
        assertThat(startWithDnsResult(MOVED)).isEqualTo(MOVED);
        assertThat(startWithDnsResult(null)).isEqualTo(MOVED);
    }

    @Test
    void shouldReplaceADamagedFile() throws IOException {
        Files.writeString(
                Files.createDirectory(directory.resolve("cluster")).resolve("member-addresses"), "alpha.te\0\0");

        assertThatThrownBy(() -> startWithDnsResult(null)).hasMessageContaining("alpha.test does not resolve");
        assertThat(startWithDnsResult(FIRST)).isEqualTo(FIRST);
        assertThat(startWithDnsResult(null)).isEqualTo(FIRST);
    }

    @Test
    void shouldWriteNothingToEmptyDataDirectory() {
        assertThat(startWithDnsResult(FIRST)).isEqualTo(FIRST);

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldRefuseItsOwnNameOnLoopbackOnlyIfTheOthersAreOnOtherMachines() {
        assertThatThrownBy(() -> start("127.0.1.1", "203.0.113.2", "203.0.113.3"))
                .hasMessageContainingAll("m0.test", "127.0.1.1", "/etc/hosts");
        assertThatThrownBy(() -> start("127.0.1.1", "203.0.113.2", "")).hasMessageContaining("/etc/hosts");

        start("203.0.113.1", "203.0.113.2", "203.0.113.3");
        start("127.0.1.1", "127.0.0.2", "203.0.113.3");
        start("127.0.1.1", "", "");
    }

    @Test
    void shouldNeedOnlyItsOwnAddressToStart() {
        assertThatThrownBy(() -> start("", "127.0.0.2", "127.0.0.3")).hasMessageContaining("m0.test does not resolve");

        start("127.0.0.1", "", "");
    }

    /** Resolves the names of three members to these addresses, or to none if one is empty. Nothing is sent to them. */
    private void start(final String... addresses) {
        final ClusterMemberContext ctx = new ClusterMemberContext()
                .directory(directory)
                .members("0=m0.test:5710,1=m1.test:5710,2=m2.test:5710")
                .memberId(0);
        final NameCache cache = new NameCache(
                (name, parameter, isAgain) -> {
                    final String address = addresses[name.charAt(1) - '0'];
                    return address.isEmpty() ? null : InetAddress.ofLiteral(address);
                },
                () -> 0);
        new MemberAddresses(ctx, new MemberNameResolver(ctx.members(), ListedHosts.NONE), cache).close();
    }

    private @Nullable InetAddress startWithDnsResult(final @Nullable InetAddress answer) {
        final ClusterMemberContext ctx = new ClusterMemberContext()
                .directory(directory)
                .members("0=alpha.test:5710")
                .memberId(0);
        final NameCache cache = new NameCache((name, parameter, isAgain) -> answer, () -> 0);
        // Wait for the lookup here, so that the startup timeout cannot affect the test.
        cache.address("alpha.test", TimeUnit.MINUTES.toNanos(1));
        new MemberAddresses(ctx, new MemberNameResolver(ctx.members(), ListedHosts.NONE), cache).close();
        return cache.address("alpha.test", 0);
    }
}
