package io.stowage.postgres;

import io.stowage.faults.PostgresServer;
import io.stowage.sqlite.SqliteExtentTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.postgresql.ds.PGSimpleDataSource;

/** Writes the dump for {@code ReleasedDumpsTest}. The script {@code client/record-release} runs it against a release's SDK. */
final class DumpRecorder {
    private DumpRecorder() {}

    /** Takes a SQLite table to import, and the file for the dump. The dump is taken while a manager owns the table. */
    public static void main(final String... args) throws IOException, InterruptedException {
        try (PostgresServer server = PostgresServer.launch();
                SqliteExtentTable source = SqliteExtentTable.open(Path.of(args[0]))) {
            final PGSimpleDataSource database = new PGSimpleDataSource();
            database.setUrl(server.url());
            final PostgresExtentTable.Context context = new PostgresExtentTable.Context(database).name("recorder");
            PostgresExtentTable.create(context);
            try (PostgresExtentTable table = PostgresExtentTable.acquire(context)) {
                table.importFrom(source);
                // Older versions of psql do not know these two commands of a newer pg_dump.
                final String dump =
                        server.program("pg_dump").runChecked().replaceAll("(?m)^\\\\(un)?restrict .*\n", "");
                Files.writeString(Path.of(args[1]), dump);
            }
        }
    }
}
