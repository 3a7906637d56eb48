package io.stowage.tools.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.stowage.server.audit.AuditLog;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * Configures logging: off for short commands, to standard error for servers, and to a file for {@code up}, which shows
 * a live view. It is registered with Logback as a service, so that no configuration file has to be parsed at startup.
 */
public final class Logs extends ContextAwareBase implements Configurator {

    private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSS} %-5level %logger{0} - %msg%n%ex{short}";

    /** Instantiated by Logback. */
    public Logs() {}

    @Override
    public ExecutionStatus configure(final LoggerContext context) {
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.OFF);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Sends log output to standard error. */
    public static void toStandardError() {
        start(System.err, ProcessOutput.blockingError());
    }

    /** Discards all further log output. */
    public static void off() {
        ((LoggerContext) LoggerFactory.getILoggerFactory())
                .getLogger(Logger.ROOT_LOGGER_NAME)
                .detachAndStopAllAppenders();
    }

    /** Sends log output to a file, so that it does not disturb a live view. */
    public static void toFile(final Path file) {
        try {
            final PrintStream stream = new PrintStream(new FileOutputStream(file.toFile(), true), true);
            start(ProcessOutput.queued(stream), stream);
        } catch (final FileNotFoundException unwritable) {
            toStandardError();
        }
    }

    /** Audit lines bypass the queue: their thread has its own, and records a line as logged once this write returns. */
    private static void start(final PrintStream lines, final PrintStream auditLines) {
        final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        final PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        final Appender<ILoggingEvent> appender = new UnsynchronizedAppenderBase<>() {
            @Override
            protected void append(final ILoggingEvent event) {
                if (event.getLoggerName().equals(AuditLog.LOGGER_NAME)) {
                    auditLines.writeBytes((event.getMessage() + '\n').getBytes(StandardCharsets.UTF_8));

                } else {
                    lines.writeBytes(encoder.encode(event));
                }
            }
        };
        encoder.setContext(context);
        encoder.setPattern(PATTERN);
        encoder.start();
        appender.setContext(context);
        appender.start();
        final Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.detachAndStopAllAppenders();
        root.addAppender(appender);
        root.setLevel(Level.WARN);
        context.getLogger("io.stowage").setLevel(Level.INFO);
        // Netty warns about every aborted connection; the listener logs a summary instead.
        context.getLogger("io.netty").setLevel(Level.ERROR);
    }
}
