package io.stowage.postgres;

import io.stowage.faults.PostgresServer;
import io.stowage.testkit.ExtentTableContract;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.postgresql.ds.PGSimpleDataSource;

@Tag("slow")
class PostgresContractTest extends ExtentTableContract<PostgresExtentTable> {
    @AutoClose
    private static PostgresServer server;

    private final String schema = UUID.randomUUID().toString();

    @BeforeAll
    static void launch() throws IOException {
        server = PostgresServer.launch();
    }

    @Override
    protected PostgresExtentTable open(final Path directory) throws IOException, InterruptedException {
        final PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(server.url());
        final PostgresExtentTable.Context context = new PostgresExtentTable.Context(source).schema(schema);
        PostgresExtentTable.create(context);
        return PostgresExtentTable.open(context);
    }
}
