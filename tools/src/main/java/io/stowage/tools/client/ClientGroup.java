package io.stowage.tools.client;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.AccessQueries;
import io.stowage.client.blocking.internal.ClientRow;
import io.stowage.client.blocking.internal.RevocationRow;
import io.stowage.common.text.Json;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.health.Figures;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Group;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.connect.FeatureLevelChecks;
import io.stowage.tools.connect.LiveTableCommand;
import io.stowage.tools.connect.TableCommand;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code stowage client}, and its listings. */
@Command(
        name = "client",
        description = "Named clients: issue, list, revoke, reinstate, revocations.",
        subcommands = {
            IssueClient.class,
            ClientGroup.ListClients.class,
            RevokeClient.class,
            ReinstateClient.class,
            ClientGroup.ListRevocations.class
        })
public final class ClientGroup extends Group {
    public ClientGroup() {}

    @Command(
            name = "list",
            description = "List the clients that were connected to the server or leader in the last two minutes.")
    static final class ListClients extends LiveTableCommand {
        @Override
        protected Listing<?> listing(final BlockingOperator operator) {
            FeatureLevelChecks.require(operator, FeatureLevel.V0_5, "listing clients");
            final long nowMs = System.currentTimeMillis();
            return new Listing<>(
                    new AccessQueries(operator).clients(),
                    row -> Json.with("name", row.name())
                            .with("role", row.role())
                            .with("credential", row.credential())
                            .with("address", row.address())
                            .with("key", row.key())
                            .with("expiryMs", row.expiryMs())
                            .with("idleMs", row.idleMs()),
                    List.of(
                            Column.word("NAME", row -> orDash(row.name())),
                            Column.word("ROLE", ClientRow::role),
                            Column.word("CREDENTIAL", ClientRow::credential),
                            Column.word("ADDRESS", row -> orDash(row.address())),
                            Column.ago("SEEN", row -> nowMs - row.idleMs(), nowMs),
                            Column.word(
                                    "CERTIFICATE",
                                    row -> row.expiryMs() == 0 ? "-" : Figures.expiry(row.expiryMs() - nowMs))),
                    "no clients");
        }
    }

    @Command(
            name = "revocations",
            description = "List the revoked names and keys, and whether shared credentials are revoked.")
    static final class ListRevocations extends TableCommand {
        @Override
        protected Listing<?> listing(final BlockingQueries operator) {
            FeatureLevelChecks.require(operator, FeatureLevel.V0_5, "revocation");
            return new Listing<>(
                    new AccessQueries(operator).revocations(),
                    row -> Json.object("kind", row.kind(), "subject", row.subject(), "revokedAtMs", row.revokedAtMs()),
                    List.of(
                            Column.word("KIND", RevocationRow::kind),
                            Column.word("SUBJECT", row -> orDash(row.subject())),
                            Column.ago(
                                    "REVOKED",
                                    RevocationRow::revokedAtMs,
                                    operator.status().timeMs())),
                    "nothing is revoked");
        }
    }

    private static String orDash(final String text) {
        return text.isEmpty() ? "-" : text;
    }
}
