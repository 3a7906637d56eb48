package io.stowage.tools.scenario;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.text.SavedText;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.Limits;
import io.stowage.scenario.EngineTarget;
import io.stowage.scenario.ScenarioException;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.scenario.ScenarioTarget;
import io.stowage.scenario.ServerTarget;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.connect.ConnectOptions;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code stowage scenario}: runs a scenario file, prints one JSON reply per line, and exits with 1 at the first failed
 * expectation.
 */
@Command(
        name = "scenario",
        description =
                "Run a scenario, a file of JSON lines (commands, ticks, expectations), on a new in-process engine, or"
                        + " with --connect on a running server. Prints one JSON reply per line; exits with 1 at the first failed 'expect'.")
public final class ScenarioCommand implements Runnable {
    private static final String STANDARD_INPUT = "-";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Parameters(
            paramLabel = "FILE",
            description = "Scenario file; '-' reads standard input and answers each line immediately.")
    private String file = STANDARD_INPUT;

    public ScenarioCommand() {}

    @Override
    public void run() {
        if (connect.isSpecified()) {
            try (ServerConnection connection = connect.open();
                    BlockingOperator operator = connect.operator(connection);
                    ScenarioTarget target = new ServerTarget(operator)) {
                run(target);
            } catch (final StowageException e) {
                throw new ToolException(String.valueOf(e.getMessage()), e);
            }
        } else {
            try (ScenarioTarget target = new EngineTarget(Limits.small(), false)) {
                run(target);
            }
        }
    }

    private void run(final ScenarioTarget target) {
        final Terminal terminal = Invocation.of(spec).terminal();
        try (Reader reader = file.equals(STANDARD_INPUT) ? terminal.in() : SavedText.open(Path.of(file))) {
            final ScenarioRunner runner = new ScenarioRunner(target);
            runner.run(reader, terminal.out());
            if (!runner.hasInput()) {
                throw new ToolException(
                        (file.equals(STANDARD_INPUT) ? "standard input" : file) + " has no lines, so nothing was run");
            }
        } catch (final ScenarioException e) {
            terminal.flush();
            throw new ToolException((file.equals(STANDARD_INPUT) ? "" : file + ": ") + e.getMessage(), e);
        } catch (final NoSuchFileException e) {
            throw new ToolException("there is no scenario file " + file + "; name one, or '-' for standard input", e);
        } catch (final AccessDeniedException e) {
            throw new ToolException("the scenario file " + file + " may not be read; check its permissions", e);
        } catch (final IOException e) {
            throw new ToolException(
                    (file.equals(STANDARD_INPUT) ? "standard input" : "the scenario file " + file) + " cannot be read: "
                            + FileErrors.describe(e),
                    e);
        }
    }
}
