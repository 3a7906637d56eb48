package io.stowage.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccountsTest {
    private static final String LAPTOP = """
            # root, services, and one person
            root:x:0:0:root:/root:/bin/bash
            postgres:x:114:120::/var/lib/postgresql:/bin/bash
            nobody:x:65534:65534:nobody:/:/bin/sh
            libvirt-qemu:x:64055:108::/var/lib/libvirt:/usr/sbin/nologin
            nixbld1:x:30001:30000::/var/empty:/bin/false
            ada:x:1000:1000:Ada:/home/ada:/bin/bash
            +::::::
            """;

    @TempDir
    private Path directory;

    @Test
    void shouldCountPeopleWhoCanLogIn() throws IOException {
        final Path file = directory.resolve("passwd");
        assertThat(Accounts.countUsers(file)).isZero();
        assertThat(Accounts.countUsers(Files.writeString(file, LAPTOP))).isOne();

        Files.writeString(file, LAPTOP + "rene:x:1001:1001:René:/home/rene:\n", StandardCharsets.ISO_8859_1);
        assertThat(Accounts.countUsers(file)).isEqualTo(2);
    }
}
