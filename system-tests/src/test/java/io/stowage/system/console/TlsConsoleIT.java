package io.stowage.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.config.Settings;
import io.stowage.engine.state.Limits;
import io.stowage.faults.Subprocess;
import io.stowage.server.admin.AdminLogin;
import io.stowage.server.session.Secrets;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.Cli;
import io.stowage.tools.settings.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Opens the console with a login, through either listener, in a real browser. */
@Tag("slow")
@Timeout(300)
class TlsConsoleIT {
    @Test
    void shouldWorkOnTheAdminListenerAtAnAddressThatIncludesTheLogin(@TempDir final Path directory) throws IOException {
        Subprocess.assumeInstalled("chromium", "chromedriver");
        final Settings settings = Settings.load(
                null, Map.of("server.endpoint", "", "admin.endpoint", "127.0.0.1:0", "media.liveness-timeout", "60s"));
        final Secrets secrets = Secrets.generate(new SecureRandom());
        try (StandaloneServer server =
                        StandaloneServer.launch(ServerSettings.context(settings, directory.resolve("data"))
                                .limits(Limits.small())
                                .secrets(secrets)
                                .needsAdminLogin(true));
                Browser browser = Objects.requireNonNull(Browser.start(directory.resolve("browser")))) {
            browser.open(AdminLogin.includedIn(Objects.requireNonNull(server.adminUrl()), secrets) + '/');

            browser.awaitText("body", "NO_CHUNKS");
            assertThat(browser.run("return import('./console/server.js').then(server => server.ask({ask: 'refusals'}))")
                            .has("answer"))
                    .isTrue();
        }
    }

    @Test
    void shouldWorkWithAPasswordThatCannotChangeAnything(@TempDir final Path directory) throws IOException {
        Subprocess.assumeInstalled("chromium", "chromedriver");
        final Path data = directory.resolve("data");
        Cli.run("init", "--tls", "--tls-name", "localhost", "--dir", data.toString())
                .text();
        final String secret = Files.readString(data.resolve("secrets")).replaceAll("(?sm).*^OPERATOR=(\\w+).*", "$1");
        final Settings settings = Settings.load(
                data.resolve(Settings.FILE),
                Map.of(
                        "tls.endpoint",
                        "localhost:0",
                        "server.endpoint",
                        "localhost:0",
                        "admin.endpoint",
                        "127.0.0.1:0",
                        "media.liveness-timeout",
                        "60s"));
        try (StandaloneServer server = StandaloneServer.launch(
                        ServerSettings.context(settings, data).limits(Limits.small()));
                Browser browser = Objects.requireNonNull(Browser.start(directory.resolve("browser")))) {
            final String console = "https://localhost:" + server.tlsPort() + '/';
            // The empty profile does not know the new CA.
            browser.devTools("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
            browser.open(console.replace("//", "//ada:" + secret + '@'));
            browser.open(console);

            ConsoleFixture.await(
                    () -> browser.run("return !document.getElementById('first')")
                            .asBoolean(),
                    () -> browser.errors().toString());
            assertThat(browser.text("body")).contains("NO_CHUNKS").doesNotContain("SECRET_REFUSED");
            assertThat(browser.run("return import('./console/server.js').then(server => server.ask({ask: 'refusals'}))")
                            .has("answer"))
                    .isTrue();

            // when: a page of another site submits a form whose body is a valid command
            browser.open(server.adminUrl() + "/livez");
            browser.run("""
          document.body.innerHTML = `<form method=post enctype=text/plain action=${arguments[0]}><input name='{"name":"a' value='b"}'></form>`;
          document.forms[0].submit();
          """, console + "v1/createPool");

            browser.awaitText("body", "web pages may not use this API");
        }
    }
}
